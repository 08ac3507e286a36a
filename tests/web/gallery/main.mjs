// Every component of ui/components.mjs, to look at and to copy from. For developers: it is not served with the pages.

import { ask, button, choice, dialog, field, notice, progress, steps, table } from "/ui/components.mjs";
import { html, openPage } from "/ui/page.mjs";

const state = { name: "", place: 1, fruit: "pear", busy: false };

const part = (title, body) => html`<section class="card"><h2>${title}</h2>${body}</section>`;

const buttons = () => html`<div class="actions">
  ${button("Save", { kind: "main", busy: state.busy, onClick: () => change({ busy: true }) })}
  ${button("Back", { onClick: () => change({ busy: false }) })} ${button("Send it again", { kind: "quiet" })}
  ${button("Delete the draft", { kind: "danger", onClick: () => ask("sure") })}
</div>`;

const fields = () => html`
  ${field({ name: "name", label: "Name", hint: "As people know it.", value: state.name, onInput: (name) => change({ name }) })}
  ${field({ name: "email", label: "E-mail address", type: "email", value: "secretary@", error: "This does not look like an e-mail address. Check it, for example name@example.org." })}
  ${field({ name: "about", label: "Description", lines: true })}
  ${field({
    name: "zone",
    label: "Time zone",
    options: [
      ["utc", "UTC"],
      ["oslo", "Oslo"],
    ],
  })}
`;

const choices = () => html`<fieldset>
  <legend>Which fruit?</legend>
  ${["apple", "pear", "quince"].map((value) =>
    choice({
      name: "fruit",
      value,
      label: value,
      checked: value === state.fruit,
      onChange: () => change({ fruit: value }),
    }),
  )}
</fieldset>`;

const notices = () => html`
  ${notice({ title: "Results come on Friday evening.", text: "You need not do anything until then." })}
  ${notice({ kind: "good", title: "Your vote is recorded.", text: "Thank you for voting." })}
  ${notice({ kind: "warn", title: "Two trustees are missing.", text: "The vote can open once they have made their keys." })}
  ${notice({ kind: "bad", title: "No connection.", text: "Check your connection, then try again." })}
  <p><span class="tag">Draft</span> <span class="tag good">Verified</span> <span class="tag warn">Needs you</span>
    <span class="tag bad">Refused</span></p>
`;

const view = () => html`
  <h1>Components</h1>
  <p class="soft">What pages are made of. Type, press, change the language and the size of the window.</p>
  ${steps(["Questions", "Review", "Cast"], state.place)}
  ${part("Buttons", buttons())} ${part("Fields", fields())} ${part("Choices", choices())} ${part("Notices", notices())}
  ${part("Progress", progress({ label: "Checking 12,000 of 20,000 ballots", value: 0.6 }))}
  ${part(
    "Table",
    table({
      caption: "Round 1",
      columns: [{ label: "Name" }, { label: "Votes", number: true }, { label: "Share", number: true }],
      rows: [
        ["Ada Lovelace", "1,204", "54 %"],
        ["Grace Hopper", "1,011", "46 %"],
      ],
    }),
  )}
  ${dialog({ id: "sure", title: "Delete this draft?", text: "It cannot be brought back.", yes: "Delete it", no: "Keep it", kind: "danger", onYes: () => change({ place: 0 }) })}
`;

const page = await openPage({ areas: [], view });
page.help = { name: "Nurses’ Union West", contact: "vote@example.org" };
page.update();

function change(news) {
  Object.assign(state, news);
  page.update();
}

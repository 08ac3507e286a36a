// A new draft from an election: a copy of it, or its second round.

import { timeLimit } from "../lib/client/nodes.mjs";
import { api } from "../ui/api.mjs";
import { button, choice, field } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { inAWeek } from "./clock.mjs";
import { address } from "./route.mjs";
import { mayDraft } from "./stages.mjs";

/** A long roll takes a while. */
const COPYING_MS = 300_000;

/** Makes the draft, and goes to this screen of it. One whose deadline has passed gets the usual week. */
function draftFrom(desk, what, fields, screen) {
  const { closes_at: closes } = desk.election;
  const dates = closes && Date.parse(closes) <= Date.now() ? { closes_at: inAWeek() } : {};
  return desk.try(async () => {
    const patiently = { signal: timeLimit(COPYING_MS) };
    const reply = await api.ask("POST", `${desk.path}/${what}`, { ...fields, ...dates }, {}, patiently);
    location.hash = address((await reply.json()).id, screen);
  });
}

export class Screen {
  #hasVoters = true;

  constructor(desk) {
    this.desk = desk;
    this.title = desk.election.title;
  }

  view() {
    const { desk } = this;
    const { roll_size: count, trustees } = desk.election;
    const title = field({
      ...{ name: "copy-title", label: t("copy.title"), value: this.title, maxlength: 200 },
      ...{ error: desk.errorAt("copy-title"), onInput: (value) => (this.title = value) },
    });
    const voters = choice({
      ...{ name: "copy-voters", value: "yes", type: "checkbox", label: t("copy.voters", { count }) },
      ...{ checked: this.#hasVoters, onChange: (checked) => (this.#hasVoters = checked) },
    });
    return html`
      <h1>${t("stage.copy")}</h1>
      <p class="lead">${t("copy.text")}</p>
      <form novalidate @submit=${(event) => this.#copy(event)}>
        ${title} ${count ? voters : nothing}
        ${trustees.some(({ node }) => !node) ? html`<p>${t("copy.trustees")}</p>` : nothing} ${desk.problems()}
        <div class="actions">${button(t("copy.go"), { kind: "main", type: "submit", busy: desk.busy })}</div>
      </form>
    `;
  }

  #copy(event) {
    event.preventDefault();
    const title = this.title.trim();
    if (!title) return this.desk.refuse("copy-title", t("copy.title.missing"));
    return draftFrom(this.desk, "copy", { title, voters: this.#hasVoters }, "about");
  }
}

export const leavesSeatOpen = ({ outcome }) => outcome.some(({ verdict }) => ["no_majority", "tied"].includes(verdict));

/** The offer of a second round, if the result leaves something for it to decide. */
export function secondRound(desk, results) {
  if (desk.isObserver || !leavesSeatOpen(results) || results.annulled) return nothing;
  const draft = () => draftFrom(desk, "second-round", {}, "open");
  return html`
    <section class="card no-print"><h2>${t("second.title")}</h2>
      <p>${t("second.text")}</p>
      ${desk.election.meeting || mayDraft() ? button(t("second.go"), { busy: desk.busy, onClick: draft }) : html`<p>${t("second.ask")}</p>`}
    </section>
  `;
}

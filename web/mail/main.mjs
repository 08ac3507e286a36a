// The mailbox of a cluster that `ballot up` started: what would have gone out as mail.

import { api, explain, NoAnswer } from "../ui/api.mjs";
import { notice } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";

const AGAIN_MS = 2000;
const CODE = /^\D*?(?:: |：)(\d{6}|\d{12})$/m;

const state = { messages: null, open: new Set(), problem: "" };

async function look() {
  try {
    Object.assign(state, { messages: (await api.get("/api/local/mail")).messages, problem: "" });
  } catch (error) {
    state.problem = error instanceof NoAnswer ? explain(error).text : t("mail.none");
    if (!(error instanceof NoAnswer)) return page.update();
  }
  page.update();
  setTimeout(look, AGAIN_MS);
}

function view() {
  return html`
    <h1>${t("mail.title")}</h1>
    ${state.problem ? notice({ kind: "warn", text: state.problem }) : html`<p>${t("mail.about")}</p>`}
    ${state.messages?.length === 0 ? html`<p class="empty">${t("mail.empty")}</p>` : nothing}
    ${state.messages?.length ? html`<div class="mails">${state.messages.map(mail)}</div>` : nothing}
  `;
}

function mail({ to, subject, at, text }) {
  const code = text.match(CODE)?.[1];
  const when = new Date(at).toLocaleTimeString(locale(), { hour: "2-digit", minute: "2-digit" });
  const name = `${at} ${to}`;
  return html`
    <details class="mail" ?open=${state.open.has(name)} @toggle=${({ target }) => keep(name, target.open)}>
      <summary>
        <span class="to">${to}</span><span class="when">${when}</span>
        <strong>${subject}</strong>${code ? html`<code class="code">${code}</code>` : nothing}
      </summary>
      <div class="letter">${linked(text)}</div>
    </details>
  `;
}

/** Which letters are open, by more than their place: new mail comes in above them. */
function keep(name, isOpen) {
  if (isOpen) state.open.add(name);
  else state.open.delete(name);
  page.update();
}

/** The letter with links that can be pressed, nothing else in it being more than text. */
const linked = (text) =>
  text.split(/(https?:\/\/\S+)/).map((part, at) => (at % 2 ? html`<a href=${part}>${part}</a>` : part));

const page = await openConsolePage({ readsOnly: true, areas: ["ops"], view });
await look();

// What can be corrected while the vote is scheduled or open: its start, its deadline, and a notice on the ballot.

import { ask, button, choice, dialog, field, notice } from "../../ui/components.mjs";
import { currentLanguage, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { fromField, isSkipped, toField, zone } from "../clock.mjs";
import { act } from "../codes/acts.mjs";
import { action, isRunning } from "./action.mjs";

const DAY_MS = 86_400_000;
const MOST_LETTERS = 1000;

export class Corrections {
  #deadline = "";
  #text = "";
  #mails = { start: true, deadline: true, notice: true };
  /** Which correction was made last. */
  #done = "";

  /** @param {() => void} onMailed */
  constructor(desk, onMailed) {
    const { closes_at: closes, notice: text } = desk.election;
    this.desk = desk;
    this.onMailed = onMailed;
    this.#deadline = closes ? toField(Date.parse(closes) + DAY_MS) : "";
    this.#text = text;
  }

  view() {
    const { closes_at: closes } = this.desk.election;
    if (this.desk.isObserver || !isRunning(this.desk.election)) return nothing;
    return html`${closes ? this.#moving() : nothing} ${this.#noticing()}`;
  }

  beforeTheStart() {
    if (this.desk.isObserver || this.desk.election.status !== "scheduled") return nothing;
    const question = (what, text, onYes) =>
      dialog({
        id: `ask-${what}`,
        title: t(`correct.${what}.title`),
        text,
        yes: t(`correct.${what}`),
        no: t("live.keep"),
        onYes,
      });
    const start = () => this.#send("start", { mail: this.#mails.start });
    const back = async () => (await this.#send("back-to-draft", {})) && this.desk.go("questions");
    return html`
      <section class="card"><h2>${t("correct.before")}</h2><p>${t("correct.before.text")}</p>
        <div class="actions">${button(t("correct.start"), { onClick: () => ask("ask-start") })}
          ${button(t("correct.back"), { onClick: () => ask("ask-back") })}</div>
      </section>
      ${question("start", html`<p>${t("correct.start.text")}</p>${this.#mailing("start")}`, start)}
      ${question("back", t("correct.back.text"), back)}
    `;
  }

  #moving() {
    const time = fromField(this.#deadline);
    const typed = field({
      ...{ name: "deadline", label: t("correct.deadline.label"), type: "datetime-local", value: this.#deadline },
      ...{ hint: t("correct.deadline.hint", { zone: zone(currentLanguage()) }), error: this.desk.errorAt("deadline") },
      onInput: (value) => (this.#deadline = value),
    });
    const move = () => this.#send("deadline", { closes_at: time, mail: this.#mails.deadline });
    const question = dialog({
      ...{ id: "later", title: t("correct.deadline.title", { time: time ? moment(time) : "" }), onYes: move },
      ...{ text: t("correct.deadline.text"), yes: t("correct.deadline"), no: t("live.keep") },
    });
    return html`${this.#form("deadline", typed, () => this.#askToMove())} ${question}`;
  }

  #askToMove() {
    if (isSkipped(this.#deadline)) return this.desk.refuse("deadline", t("dates.skipped"));
    const [time, closes] = [fromField(this.#deadline), this.desk.election.closes_at];
    if (!time || Date.parse(time) <= Date.parse(closes)) {
      return this.desk.refuse("deadline", t("correct.deadline.early", { time: moment(closes) }));
    }
    this.desk.problem = null;
    this.desk.page.update();
    ask("later");
  }

  #noticing() {
    const typed = field({
      ...{ name: "notice", label: t("correct.notice.label"), hint: t("correct.notice.hint"), lines: true },
      ...{ value: this.#text, error: this.desk.errorAt("notice"), onInput: (value) => (this.#text = value) },
    });
    const takeOff = () => this.#send("notice", { text: "" });
    const off = this.desk.election.notice
      ? button(t("correct.notice.off"), { kind: "quiet", onClick: takeOff })
      : nothing;
    return this.#form("notice", typed, () => this.#show(), off);
  }

  #show() {
    const text = this.#text.trim();
    if (!text) return this.desk.refuse("notice", t("correct.empty"));
    if ([...text].length > MOST_LETTERS) return this.desk.refuse("notice", t("correct.long", { count: MOST_LETTERS }));
    return this.#send("notice", { text, mail: this.#mails.notice });
  }

  /** @param {unknown} more Further buttons. */
  #form(what, typed, onSubmit, more = nothing) {
    const submit = (event) => {
      event.preventDefault();
      onSubmit();
    };
    return action(
      `correct-${what}`,
      t(`correct.${what}`),
      html`<form novalidate @submit=${submit}>
          ${this.#done === what ? notice({ kind: "good", text: t("correct.done") }) : nothing}
          ${typed} ${this.#mailing(what)}
          <div class="actions">${button(t(`correct.${what}`), { type: "submit", busy: this.desk.busy })} ${more}</div>
      </form>`,
    );
  }

  #mailing(what) {
    if (!this.desk.mails) return nothing;
    return choice({
      ...{ name: `mail-${what}`, value: "yes", type: "checkbox", checked: this.#mails[what] },
      ...{ label: t("correct.mail"), onChange: (checked) => (this.#mails[what] = checked) },
    });
  }

  /** A refusal stands at the field that has the name of the route. */
  #send(what, body) {
    const { desk } = this;
    this.#done = "";
    return desk.tryAt(what, async () => {
      desk.take(await act(desk, what, body));
      this.#done = what;
      if (body.mail) this.onMailed();
    });
  }
}

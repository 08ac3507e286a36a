// @ts-check
// "Correct and send again": the texts of a vote that was sent, to be mended and sent in one step.

import { timeLimit } from "../lib/client/nodes.mjs";
import { api, Refused } from "../ui/api.mjs";
import { button, field, notice } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { fromField, inAWeek, toField } from "./clock.mjs";
import { loadCodeTools } from "./codes/loading.mjs";
import { aboutOf, tidyQuestion, tidyText, typedQuestion } from "./methods.mjs";
import { optionLines } from "./options.mjs";
import { questionFault } from "./question-checks.mjs";
import { address } from "./route.mjs";
import { proposedTitle } from "./simple/starting-points.mjs";

/** @import { Schemas } from "#api" */

/** A long roll takes a while to copy and to open. */
const PATIENCE_MS = 600_000;

/** The questions as they are typed, with the statements that were added later. @param {Schemas["ElectionView"]} election */
function typedQuestions({ questions, statements = [] }) {
  return questions.map((question, number) => {
    const about = question.options.map((_, option) => {
      const late = statements.find((statement) => statement.question === number && statement.option === option);
      return { ...aboutOf({ about: question.about ?? [] }, option), ...(late && { text: late.text }) };
    });
    return typedQuestion({ ...question, about });
  });
}

export class Screen {
  isAlone = true;
  #reason = "";
  /** After a lost answer, the same request goes on where it stopped. */
  #key = crypto.randomUUID();

  /** @param {import("./desk.mjs").Desk} desk */
  constructor(desk) {
    const { election } = desk;
    const { title, description, closes_at: closes } = election;
    this.desk = desk;
    this.questions = typedQuestions(election);
    this.isOwnTitle = this.questions.length === 1 && title === proposedTitle(election);
    const deadline = closes && toField(Date.parse(closes) > Date.now() ? closes : inAWeek());
    this.typed = { title, description, closes_at: deadline ?? "" };
  }

  /** Trustees must make new keys, and a code file must sign the opening. */
  get #needsMoreSteps() {
    const { trustees, way } = this.desk.election;
    return way !== "mail" || trustees.some(({ node }) => !node);
  }

  view() {
    const { desk } = this;
    const { id, description, closes_at: closes } = desk.election;
    const reason = field({
      name: "reason",
      label: t("reissue.reason"),
      value: this.#reason,
      maxlength: 1000,
      onInput: (value) => (this.#reason = value),
    });
    const send = t(this.#needsMoreSteps ? "reissue.continue" : "reissue.send");
    return html`<div class="narrow reissue">
      <h1>${t("live.again")}</h1>
      <form class="card" novalidate @submit=${(/** @type {Event} */ event) => this.#submit(event)}>
        ${this.isOwnTitle ? nothing : this.#field("title", t("about.title"), { maxlength: 200 })}
        ${description ? this.#field("description", t("about.description"), { lines: true, maxlength: 5000 }) : nothing}
        ${this.questions.map((question, number) => this.#question(question, number))}
        ${closes ? this.#field("closes_at", t("dates.closes_at"), { type: "datetime-local" }) : nothing}
        ${desk.mails ? reason : nothing} ${this.#consequences()} ${desk.problems()}
        <div class="actions">
          ${button(send, { kind: "main", type: "submit", busy: desk.busy })}
          ${desk.busy ? nothing : html`<a class="button quiet" href=${address(id, "live")}>${t("simple.back")}</a>`}
        </div>
      </form>
    </div>`;
  }

  /** @param {"title" | "description" | "closes_at"} name @param {string} label @param {object} options */
  #field(name, label, options) {
    const [value, error] = [this.typed[name], this.desk.errorAt(name)];
    return field({ name, label, value, error, onInput: (typed) => (this.typed[name] = typed), ...options });
  }

  /** @param {import("./methods.mjs").TypedQuestion} question @param {number} number */
  #question(question, number) {
    const { desk } = this;
    /** @param {object} changes */
    const change = (changes) => {
      Object.assign(question, changes);
      desk.page.update();
    };
    const text = field({
      name: `text-${number}`,
      label: this.questions.length > 1 ? t("questions.number", { number: number + 1 }) : t("simple.question"),
      value: question.text,
      maxlength: 2000,
      error: desk.errorAt(`text-${number}`),
      onInput: (value) => change({ text: value }),
    });
    const wording = field({
      name: `wording-${number}`,
      label: t("reissue.wording"),
      value: question.full_text,
      lines: true,
      onInput: (value) => change({ full_text: value }),
    });
    return html`${text} ${desk.election.questions[number].full_text ? wording : nothing}
      ${question.kind === "yesno" ? nothing : optionLines(question, number, change, desk)}`;
  }

  #consequences() {
    const { issued, on_paper: onPaper, proxies_given: proxies, withdrawn } = this.desk.election;
    const count = issued + onPaper;
    const sentences = [
      t(this.#needsMoreSteps ? "reissue.later" : "reissue.links"),
      withdrawn.flat().length > 0 && t("reissue.withdrawn"),
      proxies && t("reissue.proxies"),
    ];
    const title = count ? t("reissue.voted", { count }) : t("reissue.nobody");
    return notice({ kind: count ? "warn" : "info", title, text: sentences.filter(Boolean).join(" ") });
  }

  /** @param {Event} event */
  #submit(event) {
    event.preventDefault();
    const { desk, questions, typed } = this;
    const title = this.isOwnTitle ? proposedTitle({ title: "", questions }) : tidyText(typed.title);
    const closes = desk.election.closes_at && fromField(typed.closes_at);
    const isPast = desk.election.closes_at && !(Date.parse(closes ?? "") > Date.now());
    const fault = [
      ...questions.map(questionFault),
      !title && { field: "title", text: t("about.title.missing") },
      isPast && { field: "closes_at", text: t("simple.until.past") },
    ].find(Boolean);
    if (fault) return desk.refuse(fault.field, fault.text);
    const texts = { title, description: tidyText(typed.description), reason: this.#reason };
    return desk.try(() => this.#send({ ...texts, questions: questions.map(tidyQuestion), closes_at: closes }));
  }

  /** Throws Stopped, Refused, NoAnswer. @param {object} body */
  async #send(body) {
    const { desk } = this;
    const { election } = desk;
    const isSigned = election.way !== "mail" && election.status !== "cancelled";
    const query = isSigned ? `?order=${await (await loadCodeTools()).orderFor(desk, election, "cancel", {})}` : "";
    const [headers, options] = [{ "Idempotency-Key": this.#key }, { signal: timeLimit(PATIENCE_MS) }];
    try {
      const reply = await api.ask("POST", `${desk.path}/reissue${query}`, body, headers, options);
      const { id, status } = await reply.json();
      location.hash = address(id, status === "open" ? "sent" : "next");
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      this.#key = crypto.randomUUID();
      await desk.reload();
      // If only the opening failed, the corrected draft shows what it lacks.
      if (!desk.election.replaced_by || error.refusal === "CannotReissue") throw error;
      location.hash = address(desk.election.replaced_by, "next");
    }
  }
}

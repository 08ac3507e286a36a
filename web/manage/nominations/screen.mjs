// @ts-check
// Nominations for a draft: their state, the next step, and one form at a time.

import { api, causeText, Refused } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { linkButton, menuButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { copyText, html, nothing } from "../../ui/page.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { Component } from "../parts/component.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { Report } from "../parts/mail.mjs";
import { lacksCandidates, needsNoVote } from "../parts/next.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { address } from "../parts/route.mjs";
import { WithoutVote } from "../result/without-vote.mjs";
import { callForm, mailForm } from "./call-form.mjs";
import { departuresNotice } from "./departures.mjs";
import { oneOfficeForm } from "./one-office-form.mjs";
import { doubleCandidates, nominationsTable, positionSummary, waiting } from "./overview.mjs";
import { paperForm } from "./paper-form.mjs";
import { verdictForm } from "./verdict-form.mjs";

/**
 * `title`, `label` and `done` name messages. An action `opens` a form, or has work to `run`, which may return the next
 * `Opener`. If it mails the roll, `mails` returns the kind of that mail.
 * @typedef {import("#api").Schemas["NominationList"]} List
 * @typedef {{label: string, opens?: Opener, run?: () => Promise<unknown>, done?: string, mails?: () => string, isSecondary?: boolean}} Action
 * @typedef {{title: string, form: import("../parts/form.mjs").Form<any>, view: () => unknown, actions: Action[]}} Step
 * @typedef {(desk: import("../desk.mjs").Desk, list: List) => Step | null | Promise<Step | null>} Opener
 */

export class Screen extends Component {
  /** @type {List | null} */
  #list = null;
  /** The form that is open. @type {(Step & {opener: Opener}) | null} */
  #step = null;
  #done = "";
  /** The kind of mail that the last action has ordered. */
  #mailed = "";
  #mail = new Report(this.desk);
  #hasPositions = false;
  /** What became of copying the link. */
  #copyStatus = "";
  /** Only where nobody is left to vote on. @type {Minutes | null} */
  #minutes = null;
  withoutVote = new WithoutVote(this.desk, () => this.#minutes?.refreshSoon());
  /** @type {`/api/nominations/${string}`} */
  path = `/api/nominations/${this.desk.election.id}`;

  async load() {
    const page = /** @type {{learn: (area: string) => Promise<void>}} */ (/** @type {unknown} */ (this.desk.page));
    await page.learn("nominate");
    await page.learn("nominations");
    await this.#read();
    // Only while nothing waits for a decision: rows must not move under the reader's finger.
    const look = async () => (this.#list && !waiting(this.#list).length ? api.get(this.path) : null);
    const lookAtMail = async () => this.#mailed && this.#mail.isStale && this.#mail.load().then(() => true);
    const ends = [
      this.desk.watch(look, (/** @type {List} */ list) => (this.#list = list)),
      this.desk.watch(lookAtMail),
    ];
    this.end = () => ends.forEach((end) => void end());
  }

  /** @param {Opener} [opener] */
  async #read(opener) {
    const { election, meeting } = this.desk;
    this.#list = election.nominations ? /** @type {List} */ (await api.get(this.path)) : null;
    await this.withoutVote.load(lacksCandidates(election) ? [] : [election]);
    this.#minutes = this.withoutVote.results.size ? new Minutes(this.desk) : null;
    await this.#minutes?.load();
    const drafts = (this.#list ? [] : (meeting?.votes ?? [election])).filter(({ status }) => status === "draft");
    const planned = await Promise.all(drafts.map(({ id }) => api.get(`/api/elections/${id}/contests`)));
    const isPlanned = planned.some(({ contests }) => contests.some((contest) => contest.nominations));
    this.#hasPositions = isPlanned || Boolean(this.#list?.call.order.length);
    const needsCall = this.#mayChange && this.#hasPositions && !this.#list?.call.closes_at;
    await this.#open(needsCall ? callForm : opener);
  }

  /** @param {Opener} [opener] */
  async #open(opener) {
    const step = await opener?.(this.desk, /** @type {List} */ (this.#list));
    this.#step = opener && step ? { ...step, opener } : null;
  }

  get #mayChange() {
    const { id, status } = this.desk.election;
    return !this.desk.isObserver && status === "draft" && !this.withoutVote.results.get(id)?.rulings?.length;
  }

  /** @param {Action} action */
  async #act({ opens, run, mails, done = "saved" }) {
    const isDone = await this.desk.try(async () => {
      this.#done = "";
      this.#mailed = "";
      if (!run) return this.#open(opens);
      const kind = mails?.() ?? "";
      const next = await run().catch((error) => this.#refused(error));
      this.#step?.form.clear();
      await this.desk.reload();
      await this.#read(typeof next === "function" ? /** @type {Opener} */ (next) : undefined);
      if (kind) await this.#mail.load();
      this.#mailed = kind;
      this.#done = done;
    });
    if (isDone) this.desk.page.turn();
  }

  /** After somebody else's change, the form shows the newer state with what was typed. @param {unknown} error */
  async #refused(error) {
    const refusal = (error instanceof Refused && error.refusal) || "";
    if (refusal.endsWith("Changed")) await this.desk.reload().then(() => this.#read(this.#step?.opener));
    if (!(error instanceof Refused && /^Bad|Voter|Member|Pending/.test(refusal))) throw error;
    throw new Stopped(causeText(error) || t("nominations.refused", { detail: error.message }));
  }

  /** @param {Action} action @param {"main" | "plain"} [kind] */
  #button = (action, kind = "plain") =>
    button(t(`nominations.${action.label}`), { kind, onClick: () => this.#act(action) });

  /** @param {string} screen @param {string} label */
  #link = (screen, label, kind = "main") =>
    html`<a class="button ${kind}" href=${address(this.desk.election.id, screen)}>${t(`nominations.${label}`)}</a>`;

  view() {
    const [list, { election, meeting }] = [this.#list, this.desk];
    const done = this.#outcome();
    if (this.#step) return this.#stepView(this.#step, done);
    const open = (/** @type {string} */ id) => this.#act({ label: "", opens: verdictForm(id, this.#mayChange) });
    const mayConclude =
      needsNoVote(election) && !lacksCandidates(election) && !election.concluded && !this.desk.isObserver;
    const [text, actions] = this.#state(list, meeting ? "agenda" : "questions");
    return html`<div class="no-print">
        ${screenTitle(this.desk, t("stage.nominations"))}
        ${done} ${this.desk.problems()} ${this.#mayChange ? departuresNotice(list) : nothing}
        <p class="lead">${text}</p>
        ${list && this.#hasPositions && list.call.period !== "closed" ? this.#running(list) : nothing}
        <div class="actions field">${this.#minutes?.buttons("main") ?? (this.#mayChange ? actions : nothing)}
          ${mayConclude ? button(t("conclude.link"), { onClick: () => this.desk.go("results") }) : nothing}</div>
        ${this.#minutes ? this.withoutVote.view(election) : list || lacksCandidates(election) ? nothing : unopposedView(election)}
        ${list ? [nominationsTable(list, open), list.call.order.map((number) => positionSummary(list, number))] : nothing}
        ${list && !this.desk.isObserver ? this.#settings(list) : nothing}
      </div>
      ${this.#minutes?.view() ?? nothing}`;
  }

  /** Says what the last action has done. */
  #outcome() {
    if (this.#mailed) return this.#mail.outcomeNotice(this.#mailed);
    return this.#done ? notice({ kind: "good", text: t(`nominations.${this.#done}`) }) : nothing;
  }

  /** @param {Step} step @param {unknown} done */
  #stepView({ title, form, view, actions }, done) {
    const main = actions.find(({ isSecondary }) => !isSecondary);
    const others = actions.filter((action) => action !== main).map((action) => this.#button(action));
    const content = html`${view()} ${this.desk.problems()}
      <div class="actions">
        ${main ? button(t(`nominations.${main.label}`), { kind: "main", type: "submit" }) : nothing}
        ${others} ${this.#list?.call.closes_at ? this.#button({ label: "back" }) : nothing}
      </div>`;
    return html`${screenTitle(this.desk, t(`nominations.${title}`))}${done}${form.view(content, () => main && this.#act(main))}`;
  }

  /** A sentence about where things stand, and the buttons for the next step. @param {List | null} list @param {string} editor */
  #state(list, editor) {
    if (this.#mayChange && !this.#hasPositions && !this.#minutes)
      return [t("nominations.no_positions"), this.#link(editor, "set_up")];
    if (!list?.call.closes_at) return [t("nominations.none")];
    const { period, opens_at: opens, closes_at: closes } = list.call;
    const count = this.#mayChange && waiting(list).length;
    const state = t(`nominate.period.${period}`, { time: moment(period === "open" ? closes : opens, list.call) });
    const text = count ? `${state} ${t("nominations.waiting", { count })}` : state;
    const decide = count
      ? this.#button({ label: "decide", opens: verdictForm(waiting(list)[0].id, true) }, "main")
      : nothing;
    if (period === "closed") return count || !this.#mayChange ? [text, decide] : this.#closed(list);
    const { roll_size: hasRoll, organised_by: sender, organiser_key: hasCodes } = this.desk.election;
    if (!hasRoll) return [text, [decide, this.#link("voters", "voters", count ? "plain" : "main")]];
    const kind = list.nominations.length ? "plain" : "main";
    const mail = this.#button({ label: "mail", opens: sender ? mailForm : callForm }, kind);
    return [
      text,
      [decide, this.desk.mails ? mail : nothing, hasCodes ? this.#link("letters", "letters", "plain") : nothing],
    ];
  }

  /** The same, once every nomination is decided. @param {List} list */
  #closed(list) {
    const { meeting, question_ids: isDerived } = this.desk.election;
    const confirm = { run: () => api.post(`${this.path}/ballot`, {}), done: "filled" };
    const fill = { label: "fill", ...(doubleCandidates(list).length ? { opens: oneOfficeForm } : confirm) };
    if (!list.on_ballot)
      return [`${t("nominate.period.closed")} ${t("nominations.fill.text")}`, this.#button(fill, "main")];
    const outcome = this.#minutes ? "no_vote" : "on_ballot";
    const text = t(`nominations.${list.nominations.some(({ state }) => state === "accepted") ? outcome : "nobody"}`);
    const again = isDerived || meeting ? nothing : this.#button(fill); // The copy that version 0.4 made may be stale.
    return [text, [this.#link(meeting ? "agenda" : "questions", "questions"), again]];
  }

  /** @param {List} list */
  #running({ call }) {
    const { id, closes_at: voteCloses } = this.desk.election;
    const link = new URL(`/nominate/#${id}`, document.baseURI).href;
    const warning = notice({ kind: "warn", text: html`<a href=${address(id, "dates")}>${t("nominations.dates")}</a>` });
    return html`${Date.parse(voteCloses ?? "") <= Date.parse(call.closes_at ?? "") ? warning : nothing}
      <p><a href=${link} target="_blank">${t("nominations.link")}</a> ·
        ${linkButton(t("dashboard.copy"), () => this.#copy(link))} <span class="soft lines" aria-live="polite">${this.#copyStatus}</span></p>`;
  }

  /** Copies the link, or shows it if the browser refuses. @param {string} link */
  async #copy(link) {
    this.#copyStatus = (await copyText(link)) ? t("dashboard.copied") : `${t("dashboard.copy.refused")} ${link}`;
    this.desk.page.update();
  }

  /** @param {List} list */
  #settings({ call }) {
    const { supporters, unopposed, instructions, version } = call;
    const same = { supporters, unopposed, instructions, version, opens_at: call.opens_at };
    // A little earlier, in case this computer's clock is ahead.
    const end = () => api.put(this.path, { ...same, closes_at: new Date(Date.now() - 1000).toISOString() });
    const question = (/** @type {string} */ label, /** @type {Action["run"]} */ run) => {
      const [yes, text] = [t(`nominations.${label}`), t(`nominations.${label}.text`)];
      const step = { yes, text, onYes: () => this.#act({ label, run }) };
      return { label: yes, onClick: () => confirmStep(this.desk, step) };
    };
    const mayEdit = this.#mayChange && this.#hasPositions;
    const items = [
      mayEdit && { label: t("nominations.edit"), onClick: () => this.#act({ label: "edit", opens: callForm }) },
      call.period === "open" && question("end", end),
      question("erase_all", () => api.delete(this.path)),
    ];
    return html`<div class="actions position">${mayEdit ? this.#button({ label: "paper", opens: paperForm }) : nothing}
      ${menuButton({ id: "more", label: t("menu.more"), groups: [items] })}</div>`;
  }
}

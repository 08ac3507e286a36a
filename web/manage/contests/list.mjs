// @ts-check
// What is voted on: a summary of each contest, of which one part is edited at a time.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { api } from "../../ui/api.mjs";
import { ask, asWritten, button, dialog } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { fullText } from "../../ui/motion.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { submitting } from "../parts/form.mjs";
import { Example } from "../questions/example.mjs";
import { outvotedWarning } from "../questions/groups.mjs";
import { Quorums } from "../roll/quorum.mjs";
import { faultsOf, isUncontested } from "./checks.mjs";
import {
  emptyLines,
  hasLists,
  isBegun,
  kindOf,
  MOST_CONTESTS,
  newElection,
  newId,
  quorumRules,
  savedContest,
  seatsOf,
  standing,
  withRules,
} from "./contest.mjs";
import { ContestForm, NO_ROLL, numbers } from "./form.mjs";
import { oneOfficeFields } from "./one-office.mjs";
import { candidateFields, commonParts, questionFields, textField, wordingField } from "./parts.mjs";
import { listFields, listsPart } from "./party-lists.mjs";
import { Preview } from "./preview.mjs";
import { ruleParts, rulesToAdd, withNone } from "./rules.mjs";
import { proposedTitle } from "./starting-points.mjs";
import { questionOf, tidyContest } from "./tidy.mjs";

/**
 * @import { Contest } from "./contest.mjs"
 * @import { Part } from "./form.mjs"
 */

/** Besides the parts of the summary: the question with its candidates, and the choice of a rule. */
const [NEW_CONTEST, NEW_RULE] = ["new", "add"];

/** A meeting's agenda has it too, with its own `draft`, `typed`, `actions` and `save`. */
export class Screen extends Component {
  /** The contest's id, and the name of the part that is being edited. */
  #editing = { id: "", part: "" };
  #roll = NO_ROLL;
  /** @type {import("#api").Schemas["CallView"] | null} */
  #call = null;
  /** @type {Example[]} */
  #examples = [];
  #preview = new Preview(this.desk);
  /** Whether the list shows questions and names as fields. */
  isUnfolded = false;

  async load() {
    const { election, path, meeting } = this.desk;
    if (election.roll_size) this.#roll = { ...(await api.get(`${path}/registrars`)), voters: election.roll_size };
    const { nominations } = meeting ? await api.get(path) : election; // A meeting's own answer leaves that out.
    if (nominations && !this.desk.isCorrecting) this.#call = (await api.get(`/api/nominations/${election.id}`)).call;
  }

  /** @returns {{contests: Contest[], one_office: boolean, title?: string}} */
  get draft() {
    return this.desk.draft;
  }

  /** The saved state of what is edited. */
  get election() {
    return this.desk.election;
  }

  typed() {
    this.desk.typed();
  }

  /** A vote that is named after its questions stays so. A meeting's vote is named after one at most. @param {() => unknown} apply */
  #change = (apply) => {
    const { draft } = this;
    const isProposed = draft.title === proposedTitle(draft.contests);
    apply();
    if (isProposed && (draft.contests.length === 1 || !this.desk.meeting)) draft.title = proposedTitle(draft.contests);
    this.desk.problem = null;
    this.typed();
  };

  /** What stands above the list. @returns {unknown} */
  introduction() {
    return nothing;
  }

  /** What stands below the list. @returns {unknown} */
  settings() {
    return nothing;
  }

  actions() {
    return html`${button(t("save"), { kind: "main", type: "submit" })}`;
  }

  /** The buttons below the question's own fields. @param {() => void} _done @returns {unknown} */
  questionActions(_done) {
    return nothing;
  }

  view() {
    return html`<h1>${t("questions")}</h1>${this.form()}`;
  }

  /** Shows this contest's question and candidates first. @param {Contest} contest */
  begin(contest) {
    this.#editing = { id: contest.id, part: NEW_CONTEST };
  }

  form() {
    const { contests } = this.draft;
    if (!contests.length) contests.push(newElection());
    const isBlank = contests.length === 1 && !isBegun(contests[0]);
    if (isBlank && !this.isUnfolded && this.#editing.id !== contests[0].id) this.begin(contests[0]);
    const forms = contests.map(
      (contest, number) =>
        new ContestForm(this.desk, contest, number, this.#change, this.#roll, this.draft, this.election),
    );
    const edited = forms.find(({ contest }) => contest.id === this.#editing.id);
    if (edited) return this.#editor(edited);
    const mayAdd = contests.length < MOST_CONTESTS && !this.election.first_round;
    const isAcrossMeeting = Boolean(this.desk.meeting && this.desk.election.one_office);
    return html`<form novalidate @submit=${submitting(() => this.#submit())}>
      ${this.introduction()}
      ${forms.map((form) => this.#summary(form))} ${oneOfficeFields(this.draft, this.#change, isAcrossMeeting, Boolean(this.election.first_round))} ${this.settings()}
      ${this.desk.problems()}
      <div class="actions">${this.actions()} ${mayAdd ? button(t("questions.more"), { onClick: () => this.#add() }) : nothing}</div>
    </form>`;
  }

  /** @param {ContestForm} form */
  #parts(form) {
    const parts = [...commonParts(form, this.#call), ...ruleParts(form)];
    return parts.map((part) => (part.name === "candidates" && hasLists(form.contest) ? listsPart(form) : part));
  }

  /** @param {ContestForm} form */
  #summary(form) {
    const { contest, number } = form;
    const faults = faultsOf(contest, number);
    /** @param {string} part @param {string} label @param {string} name */
    const link = (part, label, name) =>
      linkButton(label, () => this.#edit(contest, part), { id: `${contest.id}-${part}`, name: `${label}: ${name}` });
    /** @param {Part} part */
    const row = ({ name, kind, summary, fields }) => {
      const [title, fault] = [t(`part.${kind}`), faults.find(({ part }) => part === name)];
      return html`<div><dt>${title}</dt><dd>${fault ? html`<span class="error">${fault.text}</span>` : summary()}</dd>
        <dd>${fields ? link(name, t("open.change"), title) : nothing}</dd></div>`;
    };
    const count = seatsOf(contest);
    const parts = this.#parts(form);
    const candidates = this.isUnfolded ? parts.find(({ name }) => name === "candidates") : undefined;
    const heading = this.isUnfolded ? t("questions.number", { number: number + 1 }) : asWritten(contest.text || "…");
    return html`<section class="card contest" aria-label=${t("questions.number", { number: number + 1 })}>
      <div class="contest-head"><h2>${heading}</h2>
        ${count > 1 ? html`<span class="soft">${t(`kind.${kindOf(contest)}.count`, { count })}</span>` : nothing}
        ${link("question", t("open.change"), t("part.question"))}</div>
      ${this.isUnfolded ? this.#wordFields(form) : fullText(contest.full_text)} ${candidates?.fields?.() ?? nothing}
      <dl>${parts.filter((part) => part !== candidates).map(row)}</dl>
      ${faults.length ? nothing : outvotedWarning(questionOf(contest), form.groups)}
      ${contest.unopposed ? nothing : html`<p class="contest-foot">${link(NEW_RULE, t("part.add"), contest.text)}</p>`}
    </section>`;
  }

  /** @param {ContestForm} form */
  #wordFields(form) {
    const saved = this.election.contests?.find(({ id }) => id === form.contest.id);
    return [
      textField(form, t("questions.text")),
      form.contest.full_text || saved?.full_text ? wordingField(form) : nothing,
    ];
  }

  /** @param {ContestForm} form */
  #editor(form) {
    const { contest, number } = form;
    const name = this.#editing.part;
    const part = this.#parts(form).find((own) => own.name === name);
    const isQuestion = !part && name !== NEW_RULE;
    const done = () => this.#done(form);
    const ownActions = isQuestion ? this.questionActions(done) : nothing;
    const submit = submitting(() => (ownActions === nothing ? done() : this.#submit()));
    const remove = () => {
      part?.remove?.();
      this.#close();
    };
    const hasExample =
      name !== NEW_RULE && !(part?.remove && faultsOf(contest, number).some((own) => own.part === name));
    const examples = (hasExample ? this.#questionsOf(contest) : []).map((question, at) => {
      this.#examples[at] ??= new Example(this.desk);
      return this.#examples[at].view(question, number + at);
    });
    const example = html`<aside class="example" aria-label=${t("questions.example")}>
      <p class="example-title">${t("questions.example")}</p>${examples}</aside>`;
    const title = isQuestion
      ? t("questions.number", { number: number + 1 })
      : html`${t(`part.${part?.kind ?? "add"}`)}: ${asWritten(contest.text)}`;
    return html`<div class="pair"><form novalidate @submit=${submit}>
        <h2 id="part" tabindex="-1">${title}</h2>
        ${part?.fields?.() ?? (isQuestion ? this.#questionFields(form) : this.#offers(form))} ${this.desk.problems()}
        <div class="actions">
          ${ownActions === nothing ? button(t(name === NEW_RULE ? "cancel" : "part.done"), { kind: name === NEW_RULE ? "plain" : "main", type: "submit" }) : ownActions}
          ${name === "quorum" ? this.#quorumForAll(form) : nothing}
          ${part?.remove ? button(t("part.remove"), { onClick: remove }) : nothing}
          ${name === "voters" ? this.#repeating(form) : nothing} ${isQuestion ? this.#removing(contest) : nothing}
        </div>
      </form>${name === NEW_RULE || contest.unopposed ? nothing : example}</div>`;
  }

  /**
   * What voters are asked about it. If there are seats for all, only a node can tell, and for nominees only once it is saved.
   * @param {Contest} contest
   */
  #questionsOf(contest) {
    const count = standing(contest).length;
    const isSample = !count && this.#call?.period !== "closed";
    const hasFewCandidates = contest.if_unopposed && count > 0 && isUncontested(contest) && !this.election.first_round;
    if (hasFewCandidates) return this.#preview.questionsOf(contest);
    if (!contest.nominations || isSample || count > seatsOf(contest)) return [questionOf(contest)];
    const { contests, questions, question_ids: ids } = this.election;
    const saved = contests?.find(({ id }) => id === contest.id);
    const isSaved = saved && JSON.stringify(tidyContest(savedContest(saved))) === JSON.stringify(tidyContest(contest));
    return isSaved ? questions.filter((_, at) => ids?.[at].contest === contest.id) : [];
  }

  /** @param {ContestForm} form */
  #questionFields(form) {
    const { contests } = this.draft;
    const move = (/** @type {string} */ place) =>
      this.#change(() => contests.splice(Number(place) - 1, 0, ...contests.splice(form.number, 1)));
    if (this.#editing.part === NEW_CONTEST) {
      if (traitsOf(form.contest.method).isMotion) return questionFields(form);
      return html`${questionFields(form)} ${hasLists(form.contest) ? listFields(form) : candidateFields(form, true)}`;
    }
    const place = form.select("place", t("questions.place"), form.number + 1, numbers(1, contests.length), move);
    return html`${questionFields(form)} ${contests.length > 1 && !form.isFurtherRound ? place : nothing}`;
  }

  /** @param {ContestForm} form */
  #offers(form) {
    /** @param {ReturnType<typeof rulesToAdd>[number]} rule */
    const offer = ({ name, add }) => {
      const onClick = () => {
        const part = add();
        return part ? this.#edit(form.contest, part) : this.#close();
      };
      return html`<li>${linkButton(t(`part.${name}`), onClick)}<span class="hint">${t(`part.${name}.offer`)}</span></li>`;
    };
    return html`<ul class="panel offers">${rulesToAdd(form).map(offer)}</ul><p class="hint under">${t("part.add.hint")}</p>`;
  }

  /** @param {Contest} contest */
  #removing(contest) {
    const { contests } = this.draft;
    const remove = () => {
      this.#change(() => contests.splice(contests.indexOf(contest), 1));
      this.#close();
    };
    if (contests.length < 2 && this.#editing.part === NEW_CONTEST) return nothing;
    return html`${button(t("questions.remove"), { onClick: () => (isBegun(contest) ? ask("removing") : remove()) })}
      ${dialog({ id: "removing", title: t("questions.remove"), text: asWritten(contest.text), yes: t("remove"), no: t("cancel"), onYes: remove })}`;
  }

  /** Offers to give this contest's quorum to all that are voted on. @param {ContestForm} form */
  #quorumForAll(form) {
    const contests = this.draft.contests.filter(({ unopposed }) => !unopposed);
    if (contests.length < 2) return nothing;
    const copyQuorum = () => {
      for (const contest of contests) contest.rules = withRules(contest.rules, quorumRules(form.contest));
    };
    const onClick = () => {
      if (!faultsOf(form.contest, form.number).some(({ part }) => part === "quorum")) this.#change(copyQuorum);
      this.#done(form);
    };
    return button(t("part.quorum.all"), { onClick });
  }

  /** One contest for each group that is ticked, or else for all. The first keeps the candidates. @param {ContestForm} form */
  #repeating({ contest, number, groups: onRoll }) {
    const { contests } = this.draft;
    const groups = contest.groups.length ? contest.groups : onRoll;
    if (groups.length < 2 || contests.length + groups.length > MOST_CONTESTS + 1 || this.election.first_round)
      return nothing;
    const answers = contest.candidates.filter(({ id }) => id === contest.rules.none_of_these);
    /** @param {string} group @param {number} at */
    const copy = (group, at) => {
      const own = { ...structuredClone(contest), text: `${contest.text.trim()} (${group})`, groups: [group] };
      const candidates =
        kindOf(contest) === "people"
          ? [...(contest.nominations ? [] : emptyLines()), ...structuredClone(answers)]
          : own.candidates;
      return at ? { ...own, id: newId(), candidates } : own;
    };
    const onClick = () => {
      this.#change(() => contests.splice(number, 1, ...groups.map(copy)));
      this.#close();
    };
    return button(t("groups.repeat", { count: groups.length }), { onClick });
  }

  /** @param {Contest} contest @param {string} part */
  #edit({ id }, part) {
    this.#editing = { id, part };
    this.desk.problem = null;
    this.desk.page.update();
    document.getElementById("part")?.focus();
  }

  /** Back to the list, and to the link that led away from it. */
  #close() {
    const { id, part } = this.#editing;
    this.#editing = { id: "", part: "" };
    this.desk.problem = null;
    this.desk.page.update();
    (document.getElementById(`${id}-${part}`) ?? document.getElementById(`${id}-question`))?.focus();
  }

  /** Candidates may be left for later: the summary shows what they lack. @param {ContestForm} form */
  #done({ contest, number }) {
    const name = this.#editing.part.replace(NEW_CONTEST, "question");
    const fault = faultsOf(contest, number).find(({ part }) => part === name && part !== "candidates");
    return fault ? this.desk.refuse(fault.field, fault.text) : this.#close();
  }

  /** What statutes say of "none of these" and of the order of names usually holds for every office, as does a shared quorum. */
  #add() {
    const { contests } = this.draft;
    const last = contests.filter((contest) => kindOf(contest) === "people").at(-1);
    const none = last?.candidates.find(({ id }) => id === last.rules.none_of_these);
    const contest = { ...(none ? withNone(newElection(), none.name) : newElection()), shuffle: last?.shuffle ?? false };
    const quorums = contests.filter(({ unopposed }) => !unopposed).map(quorumRules);
    const isShared = quorums.length > 1 && new Set(quorums.map((rules) => Object.values(rules).join())).size === 1;
    if (isShared) contest.rules = withRules(contest.rules, quorums[0]);
    this.#change(() => contests.push(contest));
    this.#edit(contest, NEW_CONTEST);
    document.getElementById(`text-${contests.length - 1}`)?.focus();
  }

  /** @param {Contest} contest @param {{part: string, field: string, text: string}} fault */
  #refuse(contest, { part, field, text }) {
    if (!document.getElementById(field)) this.#edit(contest, part);
    this.desk.refuse(field, text);
  }

  #submit() {
    for (const [number, contest] of this.draft.contests.entries()) {
      const [fault] = faultsOf(contest, number);
      if (fault) return this.#refuse(contest, fault);
    }
    return this.save();
  }

  async save() {
    const { desk } = this;
    if (!desk.draft.title.trim()) return desk.go("about");
    const quorums = new Quorums(desk);
    if (!(await desk.try(() => desk.save().then(() => quorums.load())))) return;
    const { contests } = this.draft;
    const { fault } = quorums;
    if (!fault) return desk.go("summary");
    const id = desk.election.question_ids?.[fault.question].contest;
    const number = id ? contests.findIndex((contest) => contest.id === id) : fault.question;
    this.#refuse(contests[number], { part: "quorum", field: `quorum-${number}`, text: fault.text });
  }
}

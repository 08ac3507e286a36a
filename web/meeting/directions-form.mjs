// @ts-check
// The form on which a member answers a meeting's motions and elections for the holder of her proxy. An organiser uses it
// for a paper one.

import { answerState, answersOn, CHOICES, hasSameSubject, itemId, itemsOf, maxPoints } from "../lib/answer-state.mjs";
import { normalForm } from "../lib/definitions/names.mjs";
import { marksOf as namedMarks } from "../lib/format/proxy.mjs";
import { api } from "../ui/api.mjs";
import { attachmentList } from "../ui/attachments.mjs";
import { asWritten, choice, field, notice } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { keyed } from "../ui/keyed.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { answerOf, emptyMarks, hasValidPoints, isAnswered, marksOf, withWrittenName } from "../vote/answers.mjs";
import { orderSeedOf } from "../vote/choices.mjs";
import { loadForms, questionView } from "../vote/question.mjs";
import { answerLine, choiceLabel } from "./answer-words.mjs";

/**
 * @import { Answer, Choice, Contest, ContestAnswer, Item, Motion } from "../lib/answer-state.mjs"
 * @import { Marks } from "../vote/answers.mjs"
 * @typedef {{member: {id: string, group?: string | null}, holder: {id: string, name: string}, onPaper?: boolean}} Parties
 * @typedef {{item: Item, answer: Answer | null, marks?: Marks}} Change Without an answer, it is left to the holder.
 */

/** Reads a meeting's motions and contests, and loads what draws their ballots. Throws Refused, NoAnswer. @param {string} meeting */
export async function loadItems(meeting) {
  const items = itemsOf(await api.get(`/api/meetings/${meeting}/motions`));
  await loadForms(items.flatMap(({ ballot }) => ballot ?? []));
  return items;
}

/**
 * Lists the items that this member can still answer, each once. A paper form has those that were held too, because it
 * replaces all answers, and a vote may be repeated.
 * @param {Item[]} items @param {Parties} parties
 */
export function answerable(items, { member, onPaper }) {
  const asked = items.filter(({ ballot, groups }) => ballot && (!groups.length || groups.includes(member.group ?? "")));
  const pending = asked.filter(({ state }) => onPaper || state !== "held");
  return [...new Map(pending.map((item) => [item.id, item])).values()];
}

/** Says why nobody would vote for the member on this item, if so. @param {Item} item @param {Parties} parties */
export function exclusionNotice({ excluded }, { member, holder }) {
  if (excluded.includes(member.id)) return notice({ kind: "warn", text: t("directions.excluded") });
  const text = parts("directions.excluded.holder", { name: asWritten(holder.name) });
  return excluded.includes(holder.id) ? notice({ kind: "warn", text }) : nothing;
}

/** Returns what a member's answers put on her ballot, if they apply. @param {Item} item @param {Answer[]} answers Those on it. */
export function applyingAnswer(item, answers) {
  if (!answers.length) return null;
  const { state, onBallot } = answerState(answers, item);
  return state === "applies" ? onBallot : null;
}

/** Says that a member's answers have become advice, if so. @param {Item} item @param {Answer[]} answers Those on it. */
export function adviceNotice(item, answers) {
  if (applyingAnswer(item, answers)) return nothing;
  return answers.map((answer) => {
    const values = { answer: asWritten(answerLine(answer, item.ballot)), wording: asWritten(answer.subject) };
    const key = hasSameSubject(answer, item.text) ? "directions.changed" : "directions.reworded";
    return notice({ kind: "warn", text: parts(key, values) });
  });
}

/** Returns the answer that these marks give, as the servers will show it. @param {Contest} contest @param {Marks} marks @returns {ContestAnswer} */
const contestAnswer = ({ id, wording, ballot, candidates, round }, marks) => ({
  contest: id,
  wording: wording ?? "",
  marks: namedMarks(ballot, candidates, answerOf(ballot, marks, normalForm)),
  subject: ballot.text,
  method: ballot.method,
  grades: ballot.grades,
  max_points: maxPoints(ballot),
  seats: ballot.rules.seats ?? 1,
  round,
  candidates,
});

/** Keeps Enter after one candidate's points from sending the whole form. @param {KeyboardEvent} event */
function stayOnEnter(event) {
  if (event.key === "Enter" && event.target instanceof HTMLInputElement) event.preventDefault();
}

export class DirectionsForm {
  /** What the holder has now. @type {{answers: Answer[], text: string}} */
  stored = { answers: [], text: "" };
  /** What was chosen since then, by item. @type {Map<string, Change>} */
  #changes = new Map();
  /** @type {string | null} */
  #typed = null;
  /** The ids of the items, in the order in which they were shown. @type {string[]} */
  #agenda = [];
  /** The items that changed before the choice on them was stored. @type {Set<string>} */
  #outdated = new Set();
  /** The contest that had no room for the name that was just written in. */
  #fullContest = "";

  /** @param {{update: () => void}} page @param {string} name Of the text field. */
  constructor(page, name) {
    this.page = page;
    this.name = name;
  }

  get isChanged() {
    return this.#changes.size > 0 || this.#typed !== null;
  }

  get isEmpty() {
    return this.isReadable && !this.#answers.length && !this.#text.trim();
  }

  /** Whether all that was typed as points is points. Otherwise the form must not be sent. */
  get isReadable() {
    return [...this.#changes.values()].every(({ marks }) => !marks || hasValidPoints(marks));
  }

  get #text() {
    return this.#typed ?? this.stored.text;
  }

  /** A new choice also replaces what she said when the same election was asked in another form. */
  get #answers() {
    const changes = [...this.#changes.values()];
    const replaced = changes.flatMap(({ item }) => [item.id, ...item.relatives]);
    const unchanged = this.stored.answers.filter((answer) => !replaced.includes(itemId(answer)));
    /** @param {Answer} answer */
    const place = (answer) => this.#agenda.indexOf(itemId(answer));
    const answers = [...unchanged, ...changes.flatMap(({ answer }) => answer ?? [])];
    return answers.sort((first, second) => place(first) - place(second));
  }

  /** Forgets what was changed, once it is stored. */
  reset() {
    this.#changes.clear();
    this.#outdated.clear();
    this.#typed = null;
  }

  /** Forgets the new choices on items that were changed or dropped, and tells whether there were any. @param {Item[]} items */
  forgetOutdated(items) {
    const count = this.#changes.size;
    for (const [id, { item, answer, marks }] of this.#changes) {
      const isCurrent = items.some((other) => other.id === id && other.wording === item.wording);
      if (isCurrent || !(answer || marks)) continue;
      this.#changes.delete(id);
      for (const outdated of [id, ...item.relatives]) this.#outdated.add(outdated);
    }
    return this.#changes.size < count;
  }

  /** Returns the whole form. It keeps the stored answers to items that were held, in case these are repeated. */
  directions() {
    return {
      answers: this.#answers.filter((answer) => "motion" in answer),
      contest_answers: this.#answers.filter((answer) => "marks" in answer),
      text: this.#text,
    };
  }

  /** @param {Item[]} items All of the meeting. @param {Parties} parties */
  view(items, parties) {
    this.#agenda = items.map(({ id }) => id);
    const answers = this.#answers;
    const name = asWritten(parties.holder.name);
    const pending = answerable(items, parties);
    const count = pending.filter((item) => !answersOn(item, answers).length).length;
    /** @param {string} typed */
    const onInput = (typed) => {
      this.#typed = typed;
      this.page.update();
    };
    const label = t(pending.length ? "directions.text" : "proxy.instructions");
    const hint = pending.length ? t("directions.text.hint") : t("proxy.instructions.hint");
    const secrecy = html`<p class="small">${parts("directions.secrecy", { name })}</p>`;
    const about = html`${pending.every(({ named }) => named) ? nothing : secrecy}<p class="small">${parts("directions.advice", { name })}</p>`;
    const namedVotes = notice({ kind: "warn", title: t("vote.named"), text: t("vote.named.text") });
    return html`<div class="directions">
      ${pending.some(({ named }) => named) && !parties.onPaper ? namedVotes : nothing}
      ${pending.map((item) => keyed(item.id, this.#item(item, answersOn(item, answers), parties)))}
      ${field({ name: this.name, value: this.#text, label, hint, lines: true, maxlength: 1000, onInput })}
      ${pending.length && !parties.onPaper ? about : nothing}
      ${count ? html`<p><strong>${parts("directions.left", { count, total: pending.length, name })}</strong></p>` : nothing}
    </div>`;
  }

  /** @param {Change} change */
  #change(change) {
    const { id, relatives } = change.item;
    for (const relative of relatives) this.#changes.delete(relative);
    this.#changes.set(id, change);
    this.#outdated.delete(id);
    this.#fullContest = "";
    this.page.update();
  }

  /** @param {Item} item @param {Answer[]} answers Those on it. @param {Parties} parties */
  #item(item, answers, parties) {
    const { id, title, text } = item;
    const discretion = choice({
      name: `${this.name}-${id}`,
      value: "free",
      label: parts("directions.free", { name: asWritten(parties.holder.name) }),
      checked: !answers.length && !this.#changes.get(id)?.marks,
      onChange: () => this.#change({ item, answer: null }),
    });
    const hasTitle = !text.startsWith(title.replace(/…$/, ""));
    const isContest = "candidates" in item;
    return html`<fieldset class=${isContest ? "election" : "motion"} @keydown=${isContest ? stayOnEnter : nothing}>
      <legend>${hasTitle ? html`<span class="hint">${asWritten(title)}</span>` : nothing}${asWritten(text)}</legend>
      ${item.named ? html`<p><span class="tag warn">${t("vote.named")}</span></p>` : nothing}
      ${fullText(item.description)} ${fullText(isContest ? item.ballot.fullText : item.full_text)}
      ${attachmentList(this.page, item.vote, item.attachments)} ${exclusionNotice(item, parties)}
      ${this.#outdated.has(id) ? notice({ kind: "warn", text: t("directions.outdated") }) : adviceNotice(item, answers)}
      ${item.state === "open" ? html`<p class="hint">${t("directions.open")}</p>` : nothing}
      ${isContest ? this.#ballot(item, answers) : this.#choices(item, answers)}
      <div class="choice-row">${discretion}</div>
    </fieldset>`;
  }

  /** @param {Motion} item @param {Answer[]} answers */
  #choices(item, answers) {
    const { id, wording, text } = item;
    const current = applyingAnswer(item, answers) && "motion" in answers[0] && answers[0].answer;
    /** @param {Choice} value */
    const option = (value) =>
      choice({
        name: `${this.name}-${id}`,
        value,
        label: choiceLabel(value, item.options),
        checked: value === current,
        onChange: () => this.#change({ item, answer: { motion: id, wording, answer: value, subject: text } }),
      });
    return html`<div class="choice-row">${CHOICES.map(option)}</div>`;
  }

  /** @param {Contest} item @param {Answer[]} answers */
  #ballot(item, answers) {
    const { id, ballot: question } = item;
    const marks = this.#marksOn(item, answers);
    /** @param {Marks} next */
    const onChange = (next) => {
      if (next === marks)
        this.page.update(); // A search changes no answer.
      else if (!isAnswered(next)) this.#change({ item, answer: null });
      else this.#change({ item, marks: next, answer: hasValidPoints(next) ? contestAnswer(item, next) : null });
    };
    /** @param {string} name */
    const onWrite = (name) => {
      const withName = withWrittenName(question, marks, name, normalForm);
      if (!withName) this.#fullContest = id;
      onChange(withName ?? marks);
      return withName !== null;
    };
    const pointsError = hasValidPoints(marks) ? "" : t("vote.points.wrong");
    const error = this.#fullContest === id ? t("vote.add.full") : pointsError;
    const number = `${this.name}-${id}`;
    const seed = question.shuffle ? orderSeedOf(number) : "";
    return questionView({ question, number, marks, error, seed, inMeeting: true, isBare: true, onChange, onWrite });
  }

  /** Returns the marks to show. Unsaved ones go by place, so they fit only their own ballot. @param {Contest} item @param {Answer[]} answers */
  #marksOn(item, answers) {
    const change = this.#changes.get(item.id);
    const isSameBallot =
      change?.item.wording === item.wording && `${change.item.ballot.candidates}` === `${item.ballot.candidates}`;
    if (isSameBallot && change.marks) return change.marks;
    const onBallot = applyingAnswer(item, answers);
    return onBallot ? marksOf(item.ballot, onBallot) : emptyMarks();
  }
}

// One question of the ballot, as its counting method wants it answered. Everything is done by taps.

import { traitsOf } from "../lib/counting/traits.mjs";
import { isYesNo } from "../lib/definitions/yes-no.mjs";
import { asWritten, button, choice, notice } from "../ui/components.mjs";
import { parts, plainDigits, t } from "../ui/i18n.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { ballotRules, conditions, worded } from "../ui/rules.mjs";
import { prose } from "../ui/text.mjs";
import * as answers from "./answers.mjs";
import { orderOf } from "./order.mjs";

/**
 * @typedef {object} Asked
 * @property {any} question
 * @property {number | string} number Of the question, from 0, or another name that is unique on the page.
 * @property {answers.Marks} marks
 * @property {string} error
 * @property {string} [seed] For the order of shuffled options.
 * @property {string[]} [withdrawn] The names of candidates who are no longer offered.
 * @property {Record<number, string>} [statements] Those that were added after the opening, by option.
 * @property {boolean} inMeeting
 * @property {boolean} [isBare] Leaves out the card and the wording, which the caller shows.
 * @property {number[]} [shown] The options in that order.
 * @property {(marks: answers.Marks) => void} onChange
 * @property {(name: string) => boolean} onWrite Takes a name written in; false where it cannot.
 */

/** @type {typeof import("./list-forms.mjs") | undefined} */
let listForms;

const needsListForms = ({ method }) => traitsOf(method).hasLists || traitsOf(method).repeatsMarks;

/** Tells whether a question can be drawn without `loadForms`. @param {{method: string}} question */
export const hasForm = (question) => Boolean(listForms) || !needsListForms(question);

/** Loads the forms that only some methods need. @param {{method: string}[]} questions */
export async function loadForms(questions) {
  if (!questions.every(hasForm)) listForms = await import("./list-forms.mjs");
}

/** Draws a question for which `hasForm` holds. @param {Asked} given */
export function questionView(given) {
  const { withdrawn = [] } = given;
  const question = { ...worded(given.question), late: given.statements };
  const asked = { ...given, question, shown: orderOf(given.question, given.seed, withdrawn) };
  const { number, error } = asked;
  const id = `question-${number}`;
  const form = html`
      <p class="hint" id="${id}-rule">${rule({ ...asked, question: given.question })}</p>
      ${foldedRules(given)}
      ${withdrawn.length ? notice({ kind: "warn", text: parts("vote.withdrawn", { names: asWritten(withdrawn.join(", ")) }) }) : nothing}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
      ${needsListForms(question) ? listForms.listForm(asked) : FORMS[answers.formOf(question)](asked)}`;
  if (given.isBare) return form;
  return html`
    <section class="question card" id=${id} tabindex="-1" role="group" aria-labelledby="${id}-text" aria-describedby="${id}-rule">
      <h2 id="${id}-text"><bdi>${question.text}</bdi></h2>
      ${fullText(question.fullText)} ${form}
    </section>
  `;
}

/** @param {Asked} asked */
function rule({ question, shown, inMeeting }) {
  const { essential } = ballotRules(question, inMeeting);
  if (traitsOf(question.method).isMotion || isYesNo(question)) return essential;
  const how = needsListForms(question) ? listForms.listInstruction(question) : instruction(question, shown);
  const count = question.rules?.seats;
  const rules = traitsOf(question.method).hasLists ? "" : essential;
  return `${count > 1 ? t("vote.seats", { count }) : ""} ${how} ${rules}`.trim();
}

/** Folds away the rules that choosing does not need, and all those of lists, which would fill a phone. @param {Asked} asked */
function foldedRules({ question, inMeeting }) {
  const { hasLists } = traitsOf(question.method);
  const rules = hasLists ? conditions(question, inMeeting) : ballotRules(question, inMeeting).others;
  const summary = t(hasLists ? "vote.list.rules" : "vote.rules");
  return rules ? html`<details class="hint"><summary>${summary}</summary><p>${rules}</p></details>` : nothing;
}

function instruction(question, shown) {
  const form = question.rules?.unranked === "no_opinion" ? "order" : answers.formOf(question);
  const most = Math.min(answers.maxMarksOf(question), shown.length + (question.writeIns ?? 0));
  return t(`vote.rule.${form}`, { count: most, best: answers.maxPointsOf(question) });
}

const MOST_SHOWN = 21;
const FORMS = { one, some, order: ranking, levels: ranking, grades: grading, points: grading };

/** One of the options, or a name written in. */
function one(asked) {
  const { question, number, marks, onChange } = asked;
  const line = (mark) =>
    choice({
      name: `q${number}`,
      value: String(mark),
      label: named(question, mark),
      about: about(question, mark),
      checked: marks.chosen.includes(mark),
      onChange: () => onChange({ ...answers.emptyMarks(), chosen: [mark] }),
    });
  const offersAbstention = traitsOf(question.method).isMotion && question.options.length > 2;
  return html`${marksOf(asked).map(line)} ${offersAbstention ? nothing : nobody(asked, "radio")} ${writeIn(asked)}`;
}

/** Several of the options, none before another. */
function some(asked) {
  const { question, number, marks, onChange } = asked;
  const isFull = marks.chosen.length >= answers.maxMarksOf(question);
  const line = (mark) => {
    const checked = marks.chosen.includes(mark);
    return choice({
      name: `q${number}`,
      value: String(mark),
      label: named(question, mark),
      about: about(question, mark),
      ...{ type: "checkbox", checked, disabled: isFull && !checked },
      onChange: () => onChange(answers.withToggledMark(question, marks, mark)),
    });
  };
  const full = isFull && answers.maxMarksOf(question) < question.options.length;
  return html`${marksOf(asked).map(line)} ${nobody(asked, "checkbox")}
    <p class="hint" role="status">${full ? t("vote.full", { count: marks.chosen.length }) : ""}</p> ${writeIn(asked)}`;
}

/**
 * The options stay where they are, and each tap gives the next number, so that nothing slips away under a finger. Below
 * stands the order, to change it.
 */
function ranking(asked) {
  const { question, marks, onChange } = asked;
  const ranks = answers.ranksOf(marks);
  const isFull = marks.chosen.length >= answers.maxMarksOf(question);
  const line = (mark) => {
    const place = marks.chosen.indexOf(mark);
    const name = answers.nameOf(question, mark);
    const said = place < 0 ? name : t("vote.ranked", { name, rank: ranks[place], count: marks.chosen.length });
    return html`
      <button type="button" class="choice rank" aria-pressed=${place >= 0} aria-label=${said}
        aria-disabled=${isFull && place < 0} @click=${() => onChange(answers.withToggledMark(question, marks, mark))}>
        <span class="place" aria-hidden="true" translate="no">${place < 0 ? "" : ranks[place]}</span>
        <span>${named(question, mark)}</span>
      </button>
      ${hint(about(question, mark))}
    `;
  };
  return html`${marksOf(asked).map(line)} ${nobody(asked, "checkbox")} ${writeIn(asked)} ${order(asked)}`;
}

/** What was ranked, with Up, Down and Remove. */
function order(asked) {
  const { question, number, marks, onChange } = asked;
  if (!marks.chosen.length) return nothing;
  const ranks = answers.ranksOf(marks);
  const last = marks.chosen.length - 1;
  const move = (place, by, name) => () => {
    onChange(answers.withMovedMark(marks, place, by));
    focusOn(`${name}-${number}-${place + by}`);
  };
  const tool = (name, sign, place, isOff, act) => html`
    <button type="button" class="tool" id="${name}-${number}-${place}" aria-disabled=${isOff}
      aria-label=${t(`vote.${name}`, { name: answers.nameOf(question, marks.chosen[place]) })}
      @click=${() => isOff || act()}><span aria-hidden="true">${sign}</span></button>
  `;
  const line = (mark, place) => html`
    <li>
      <span class="place" translate="no">${ranks[place]}</span>
      <span class="name">${asWritten(answers.nameOf(question, mark))}${level(asked, place)}</span>
      <span class="moves">
        ${tool("up", "↑", place, place === 0, move(place, -1, "up"))}
        ${tool("down", "↓", place, place === last, move(place, 1, "down"))}
        ${tool("remove", "✕", place, false, () => onChange(answers.withoutPlace(marks, place)))}
      </span>
    </li>
  `;
  return html`<div class="order"><h3>${t("vote.order")}</h3><ol>${marks.chosen.map(line)}</ol></div>`;
}

function level({ question, marks, onChange }, place) {
  if (answers.formOf(question) !== "levels" || place === 0) return nothing;
  const change = ({ target }) => onChange(answers.withLevel(marks, place, target.checked));
  return html`<label class="level"><input type="checkbox" .checked=${marks.level[place] ?? false} @change=${change} />
    <span>${parts("vote.level", { name: asWritten(answers.nameOf(question, marks.chosen[place - 1])) })}</span></label>`;
}

/** A grade or points for each option. */
function grading(asked) {
  const { question, number, marks, onChange } = asked;
  const isGraded = answers.formOf(question) === "grades";
  const highest = answers.maxPointsOf(question);
  const scale = isGraded ? question.grades : Array.from({ length: highest + 1 }, (_, points) => String(points));
  const give = (option, value) => onChange({ ...marks, nobody: false, given: { ...marks.given, [option]: value } });
  const typed = (option) => html`<input class="input" inputmode="numeric" autocomplete="off"
    aria-label=${question.options[option]} .value=${String(marks.given[option] ?? "")}
    @input=${({ target }) => onChange(answers.withTypedPoints(marks, option, plainDigits(target.value), highest))} />`;
  const mark = (option, label, value) => html`
    <label class="mark"><input type="radio" name="q${number}-${option}" .checked=${marks.given[option] === value}
      @change=${() => give(option, value)} /><span>${asWritten(label)}</span></label>
  `;
  const line = (option) => html`
    <fieldset class="graded"><legend>${named(question, option)}</legend>${hint(about(question, option))}
      ${scale.length > MOST_SHOWN ? typed(option) : html`<div class="scale ${isGraded ? "" : "points"}">${scale.map((label, value) => mark(option, label, value))}</div>`}
    </fieldset>
  `;
  return html`${asked.shown.map(line)} ${nobody(asked, "checkbox")}`;
}

/** A blank answer is said, not left. */
export function nobody({ question, number, marks, onChange }, type) {
  return choice({
    ...{
      name: `q${number}`,
      value: "nobody",
      type,
      label: t(traitsOf(question.method).isMotion ? "vote.abstain" : "vote.nobody"),
      checked: marks.nobody,
    },
    onChange: (checked) => onChange({ ...answers.emptyMarks(), nobody: checked }),
  });
}

function writeIn({ question, number, onWrite }) {
  if (!question.writeIns) return nothing;
  const id = `write-${number}`;
  const input = () => /** @type {HTMLInputElement} */ (document.getElementById(id));
  const add = () => {
    if (onWrite(input().value)) input().value = "";
    input().focus();
  };
  const onEnter = (event) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    add();
  };
  return html`
    <div class="write-in">
      <label for=${id}>${t("vote.write")}</label>
      <p class="hint" id="${id}-hint">${t("vote.write.hint")}</p>
      <div><input class="input" id=${id} aria-describedby="${id}-hint" dir="auto" autocomplete="off" @keydown=${onEnter} />${button(t("vote.add"), { onClick: add })}</div>
    </div>
  `;
}

/** The options by number, and behind them the names written in. */
const marksOf = ({ shown, marks }) => [...shown, ...marks.chosen.filter((mark) => typeof mark === "string")];

/** A name, behind its photo if there is one. */
export function named(question, mark) {
  const photo = typeof mark === "number" && question.about?.[mark]?.photo;
  return html`${photo ? html`<img class="photo" src=${photo} alt="" />` : nothing}${asWritten(answers.nameOf(question, mark))}`;
}

export const hint = (text) => (text ? html`<span class="hint">${text}</span>` : nothing);

/** What the organiser says of an option, with a link that tells its page nothing of this one. */
export function about(question, option) {
  const { text, link } = question.about?.[option] ?? {};
  const late = question.late?.[option];
  if (!text && !link && !late) return option === question.rules?.none_of_these ? t("vote.none.effect") : "";
  const more = html`<a href=${link} target="_blank" rel="noopener noreferrer">${t("vote.more")}</a>`;
  return html`${prose(text ?? "")} ${link ? more : nothing} ${late ? prose(`${t("vote.statement.late")} ${late}`) : nothing}`;
}

const focusOn = (id) => document.getElementById(id)?.focus();

// @ts-check
// The ballot for lists and cumulative votes. `loadForms` in question.mjs loads it only for a vote that has them.

import { MAX_OPTIONS } from "../lib/counting/limits.mjs";
import { listNumbers, listsOf, membersOf, perCandidate } from "../lib/counting/list-rules.mjs";
import { asWritten, choice } from "../ui/components.mjs";
import { locale, parts, plainDigits, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { emptyMarks, formOf, givesSeveral } from "./answers.mjs";
import { matchesOn, searchField, searchWords } from "./list-search.mjs";
import { about, hint, named, nobody } from "./question.mjs";

/**
 * @typedef {import("./question.mjs").Asked & {shown: number[]}} Asked
 * @typedef {{name: string, mark: number, people: number[], matches?: number[]}} ShownList During a search, only its matches are drawn.
 */

/** With more candidates than this, each list is folded. */
const MOST_UNFOLDED = 30;
/** With more than this, the number of votes left stays in sight. */
const MOST_ON_SCREEN = 6;
/** @type {Record<string, number>} */
const ARROW_STEPS = { ArrowUp: 1, ArrowDown: -1 };

/** @param {Asked} asked */
export function listForm(asked) {
  const lists = shownLists(asked);
  if (asked.question.options.length + lists.length <= MAX_OPTIONS) return choices(asked, lists);
  const words = searchWords(asked);
  if (words.length) for (const list of lists) list.matches = matchesOn(asked, list, words);
  const matchCount = words.length ? lists.flatMap(({ matches }) => matches).length : undefined;
  return html`${searchField(asked, matchCount)} ${choices(asked, lists)}`;
}

/** @param {Asked} asked @param {ShownList[]} lists */
function choices(asked, lists) {
  const { question, shown } = asked;
  if (formOf(question) === "list")
    return html`${lists.map((list) => closedList(asked, list))} ${nobody(asked, "radio")}`;
  const line = givesSeveral(question) ? stepper : personChoice;
  /** @param {number[]} people */
  const lines = (people) => people.map((person) => line(asked, person));
  const candidates = lists.length
    ? lists.map((list) => openList(asked, list, lines(list.matches ?? list.people)))
    : lines(shown);
  return givesSeveral(question)
    ? html`<div class="steppers">${candidates} ${votesLeft(asked)}</div> ${nobody(asked, "checkbox")}`
    : html`${candidates} ${nobody(asked, "radio")}`;
}

/** Says how the voter answers. @param {any} question */
export function listInstruction(question) {
  if (formOf(question) === "list") return t("vote.rule.list");
  const sentences = givesSeveral(question)
    ? [t("vote.rule.votes", { count: question.maxChoices }), perCandidate(question) > 1 && t("vote.rule.several")]
    : [t(question.rules.list_votes ? "vote.rule.entry" : "vote.rule.one")];
  return [...sentences, listsOf(question).length > 0 && t("vote.rule.open")].filter(Boolean).join(" ");
}

/** Returns the lists without the people who have withdrawn. @param {Asked} asked @returns {ShownList[]} */
function shownLists({ question, shown }) {
  const numbers = listNumbers(question);
  const members = membersOf(question);
  return listsOf(question).map(({ name }, place) => ({
    name,
    mark: numbers[place],
    people: members[place].filter((person) => shown.includes(person)),
  }));
}

/** @param {Asked} asked @param {number} mark @param {unknown} label @param {unknown} [details] */
const singleChoice = ({ number, marks, onChange }, mark, label, details) =>
  choice({
    name: `q${number}`,
    value: String(mark),
    label,
    about: details,
    checked: marks.chosen.includes(mark),
    onChange: () => onChange({ ...emptyMarks(), chosen: [mark] }),
  });

/** @param {Asked} asked @param {number} person */
const personChoice = (asked, person) =>
  singleChoice(asked, person, named(asked.question, person), about(asked.question, person));

const emptyList = () => html`<p class="hint empty-list">${t("vote.list.empty")}</p>`;

/** @param {Asked} asked @param {ShownList} list */
function closedList(asked, { name, mark, people, matches }) {
  const { question, shown } = asked;
  if (matches?.length === 0) return nothing;
  const lines = (matches ?? people).map(
    (person) =>
      html`<li value=${people.indexOf(person) + 1}>${named(question, person)}${hint(about(question, person))}</li>`,
  );
  const names = html`<ol>${lines}</ol>`;
  const folded = html`<details><summary>${t("vote.list.people", { count: people.length })}</summary>${names}</details>`;
  const members = shown.length > MOST_UNFOLDED && !matches ? folded : names;
  return html`<div class="closed-list">
    ${singleChoice(asked, mark, html`<strong>${asWritten(name)}</strong>`)}
    ${people.length ? members : emptyList()}
  </div>`;
}

/** @param {Asked} asked @param {ShownList} list @param {unknown[]} lines */
function openList(asked, { name, mark, people, matches }, lines) {
  const { question, marks, shown } = asked;
  const offersList = Boolean(question.rules.list_votes);
  if (matches ? !matches.length : !people.length && !offersList) return nothing;
  const count = [mark, ...people].reduce((sum, entry) => sum + votesFor(marks, entry), 0);
  const total = count ? html`<span class="tag">${t("vote.given", { count })}</span>` : nothing;
  const heading = html`<h3>${asWritten(name)}</h3> ${total}`;
  const entries = html`<div role="group" aria-label=${name}>
    ${offersList ? singleChoice(asked, mark, parts("vote.list.only", { name: asWritten(name) })) : nothing}
    ${people.length ? lines : emptyList()}
  </div>`;
  return shown.length > MOST_UNFOLDED && !matches
    ? html`<details class="open-list"><summary>${heading}</summary>${entries}</details>`
    : html`<div class="open-list"><div class="list-heading">${heading}</div>${entries}</div>`;
}

/** @param {Asked["marks"]} marks @param {number} mark */
const votesFor = ({ chosen }, mark) => chosen.filter((other) => other === mark).length;

/**
 * Draws one candidate's votes. The keyboard stops only at the number, which takes digits and the arrow keys.
 * @param {Asked} asked @param {number} person
 */
function stepper({ question, number, marks, onChange }, person) {
  const id = `votes-${number}-${person}`;
  const name = question.options[person];
  const votes = votesFor(marks, person);
  const others = marks.chosen.filter((mark) => mark !== person);
  const most = Math.min(perCandidate(question), question.maxChoices - others.length);
  /** Gives as many of these votes as the rules allow, and returns that number. @param {number} wanted */
  const give = (wanted) => {
    const allowed = Math.max(0, Math.min(wanted, most));
    if (allowed !== votes) onChange({ ...emptyMarks(), chosen: [...others, ...Array(allowed).fill(person)] });
    return allowed;
  };
  /** @param {{target: HTMLInputElement}} event */
  const onInput = ({ target }) => {
    const text = plainDigits(target.value).trim();
    target.value = String((/^\d*$/.test(text) ? give(Number(text)) : votes) || "");
  };
  /** @param {KeyboardEvent} event */
  const onKey = (event) => {
    if (!(event.key in ARROW_STEPS)) return;
    event.preventDefault();
    give(votes + ARROW_STEPS[event.key]);
  };
  /** @param {string} label @param {string} sign @param {number} wanted */
  const tool = (label, sign, wanted) => html`
    <button type="button" class="tool" tabindex="-1" aria-label=${label} aria-disabled=${wanted < 0 || wanted > most}
      @click=${() => give(wanted)}><span aria-hidden="true">${sign}</span></button>`;
  return html`<div class="stepper ${votes ? "has-votes" : ""}">
    <label for=${id}>${named(question, person)}</label>
    <span class="moves">
      ${tool(t("vote.minus", { name }), "−", votes - 1)}
      <input class="input" id=${id} role="spinbutton" inputmode="numeric" autocomplete="off" placeholder="0"
        aria-valuemin="0" aria-valuemax=${most} aria-valuenow=${votes} .value=${votes ? votes.toLocaleString(locale()) : ""}
        @input=${onInput} @keydown=${onKey} />
      ${tool(t("vote.plus", { name }), "+", votes + 1)}
    </span>
    ${hint(about(question, person))}
  </div>`;
}

/** @param {Asked} asked */
function votesLeft({ question, marks, shown }) {
  const count = question.maxChoices - marks.chosen.length;
  const text = count ? t("vote.left", { count }) : t("vote.left.none");
  return html`<p class="votes-left ${shown.length > MOST_ON_SCREEN ? "in-sight" : ""}" role="status">${text}</p>`;
}

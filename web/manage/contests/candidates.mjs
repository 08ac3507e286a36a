// @ts-check
// The table of candidates, with a column for whatever a limit needs. Statement and photo open for one of them.

import { pastedOptions } from "../../lists/items.mjs";
import { asWritten, button, lengthError } from "../../ui/components.mjs";
import { icon, linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { tidyField } from "../../ui/tidy.mjs";
import { photoField } from "../questions/photo.mjs";
import { mostCandidates } from "./checks.mjs";
import { hasLists, kindOf, linesOf, listsOf, MAX_STATEMENT, newCandidate } from "./contest.mjs";
import { spliced } from "./form.mjs";
import { confirmSamePerson, confirmSomebodyElse, isInDoubt, suggestedNames, typeOver } from "./people.mjs";

/**
 * @import { Candidate, CandidateList } from "./contest.mjs"
 * @import { ContestForm } from "./form.mjs"
 * @typedef {{label: string, cell: (candidate: Candidate, label: string) => unknown}} Column
 * @typedef {object} Table
 * @property {Candidate[]} lines
 * @property {Column[]} columns
 * @property {boolean} [isBrief] It has nothing but the names.
 * @property {CandidateList} [list] The list that its lines stand on.
 * @property {(candidate: Candidate) => unknown} [placeFields] They move a candidate within the lists.
 */

const [MAX_NAME, MAX_DETAIL] = [200, 90];
/** The ids of the election, the contest and the candidate whose statement is open. Only all three are unique. */
let described = "";
/** The field in which a name is being typed. Until it is left, that name is unfinished. @type {EventTarget | null} */
let typingIn = null;

/** @param {ContestForm} form @param {Candidate} candidate @param {Partial<Candidate>} changes */
export const changeCandidate = (form, candidate, changes) => form.onChange(() => Object.assign(candidate, changes));

/** @param {Event} event */
const inputOf = (event) => /** @type {HTMLInputElement} */ (event.target);

/** @param {string} label @param {boolean} checked @param {(checked: boolean) => void} onChange */
const tick = (label, checked, onChange) =>
  html`<label class="tick"><input type="checkbox" aria-label=${label} .checked=${checked}
    @change=${(/** @type {Event} */ event) => onChange(inputOf(event).checked)} /></label>`;

/** A nominee's details come from the nomination. @param {ContestForm} form @returns {Column[]} */
function columnsOf(form) {
  const { details, rules } = form.contest;
  /** @type {Column[]} */
  const columns = details.map(({ id, label, at_least: least }) => ({
    label,
    cell: (candidate, name) => {
      const answer = candidate.details?.[id] ?? "";
      const set = (/** @type {string} */ value) =>
        changeCandidate(form, candidate, { details: { ...candidate.details, [id]: value } });
      if (candidate.nominated) return least === 0 ? asWritten(answer) : answer && t("yes");
      if (least !== 0) return tick(name, Boolean(answer), (checked) => set(checked ? "yes" : ""));
      return html`<input class="input" aria-label=${name} data-limit=${MAX_DETAIL} .value=${answer}
        @input=${(/** @type {Event} */ event) => set(tidyField(inputOf(event)))} />`;
    },
  }));
  for (const limit of rules.limits ?? []) {
    /** @param {string} id @param {boolean} isIn */
    const set = (id, isIn) => {
      const others = limit.candidates.filter((/** @type {string} */ other) => other !== id);
      form.onChange(() => Object.assign(limit, { candidates: isIn ? [...others, id] : others }));
    };
    columns.push({
      label: limit.name,
      cell: ({ id }, name) => tick(name, limit.candidates.includes(id), (isIn) => set(id, isIn)),
    });
  }
  return columns;
}

/** @param {ContestForm} form @param {boolean} [isBrief] It has nothing but the names. */
export function candidateTable(form, isBrief = false) {
  const { contest, desk, number } = form;
  const lines = linesOf(contest);
  const table = { lines, columns: isBrief ? [] : columnsOf(form), isBrief };
  const error = desk.errorAt(`option-${number}-0`);
  return html`<fieldset class="options"><legend>${t("options")}</legend>
    <p class="hint">${t(contest.nominations ? "options.nominees" : "options.hint")}</p>
    ${error ? html`<p class="error" role="alert">${error}</p>` : nothing} ${tableView(form, table)}
    ${lines.some((line) => hasAdvanced(form, line)) ? html`<p class="hint">${t("options.withdrawing")}</p>` : nothing}
    ${addLineLink(form, table)} ${nameSuggestions(form)}</fieldset>`;
}

/** Draws the names that the contest's name fields offer, so that one person gets one spelling. @param {ContestForm} form */
export function nameSuggestions(form) {
  const names = suggestedNames(form.draft.contests, form.contest, peopleElsewhere(form));
  return html`<datalist id="people-${form.number}">${names.map((name) => html`<option value=${name}></option>`)}</datalist>`;
}

/** @param {ContestForm} form @param {Table} table */
export function tableView(form, table) {
  const { lines, columns } = table;
  if (!lines.length) return nothing;
  return html`<div class="candidates"><table>
    <thead class=${columns.length ? "" : "unseen"}><tr><th scope="col">${t("options.name")}</th>
      ${columns.map(({ label }) => html`<th scope="col">${asWritten(label || "…")}</th>`)}<td></td></tr></thead>
    <tbody>${lines.map((candidate) => row(form, table, candidate))}</tbody></table></div>
    ${lines.filter(isInDoubt).map((candidate) => whoQuestion(form, candidate))}`;
}

/** @param {ContestForm} form @param {Table} table */
export function addLineLink(form, { lines, list }) {
  if (linesOf(form.contest).length >= mostCandidates(form.contest)) return nothing;
  return linkButton(t("options.more"), () => insert(form, lines.at(-1), [""], list));
}

/**
 * Puts names after a line, and the first of them into it if it is empty.
 * @param {ContestForm} form @param {Candidate | undefined} line @param {string[]} names @param {CandidateList} [list]
 */
export function addNames(form, line, names, list) {
  const isEmpty = line && !line.name.trim();
  if (isEmpty) changeCandidate(form, line, { name: names[0] });
  const others = isEmpty ? names.slice(1) : names;
  if (others.length) insert(form, line, others, list);
}

/** Whoever the rules put into a further round leaves it only by withdrawing. @param {ContestForm} form @param {Candidate} candidate */
function hasAdvanced({ contest, saved }, { name, earlier_name: earlier }) {
  if (!earlier || kindOf(contest) !== "people") return false;
  const question = saved?.contests?.findIndex(({ id }) => id === contest.id) ?? -1;
  const added = saved?.round_changes?.[question]?.find(({ kind }) => kind === "added")?.after ?? [];
  return !added.includes(name) && !added.includes(earlier);
}

/** Lists the people who stand in a meeting's other votes. @param {ContestForm} form @returns {string[]} */
function peopleElsewhere({ desk, saved }) {
  return (desk.meeting?.votes ?? [])
    .filter(({ id, status }) => id !== saved?.id && status !== "cancelled")
    .flatMap(({ questions, nominees, unopposed }) => [
      ...questions.filter((question) => kindOf(question) === "people" && !hasLists(question)).flatMap(peopleIn),
      ...(nominees ?? []),
      ...(unopposed ?? []).flatMap(({ names }) => names),
    ]);
}

/** @param {{options: string[], declared?: string[], rules?: Record<string, unknown>}} question */
const peopleIn = ({ options, declared = [], rules }) => [
  ...options.filter((_, place) => place !== rules?.none_of_these),
  ...declared,
];

/** Lists those people if the meeting allows one office each. @param {ContestForm} form */
const namesElsewhere = (form) => (form.desk.meeting?.list.one_office ? peopleElsewhere(form) : []);

/**
 * Adds lines after this one, and puts the cursor into the last.
 * @param {ContestForm} form @param {Candidate | undefined} before @param {string[]} names
 * @param {CandidateList} [list] They join this list, or else that of the line before.
 */
function insert(form, before, names, list) {
  const { candidates } = form.contest;
  const added = names.map((name) => newCandidate(name));
  const earlierId = before?.id ?? "";
  const members = (list ?? listsOf(form.contest).find((other) => other.candidates.includes(earlierId)))?.candidates;
  members?.splice(members.indexOf(earlierId) + 1, 0, ...added.map(({ id }) => id));
  form.change({ candidates: spliced(candidates, before ? candidates.indexOf(before) + 1 : 0, 0, ...added) });
  focusLine(form, added[added.length - 1]);
}

/** @param {ContestForm} form @param {Candidate} candidate */
function lineId({ number, contest }, candidate) {
  // Copying a thousand lines for each of them would slow down typing.
  const lines = "none_of_these" in contest.rules ? linesOf(contest) : contest.candidates;
  return `option-${number}-${lines.indexOf(candidate)}`;
}

/** @param {ContestForm} form @param {Candidate} candidate */
const focusLine = (form, candidate) => document.getElementById(lineId(form, candidate))?.focus();

/** @param {ContestForm} form @param {Table} table @param {Candidate} candidate */
function row(form, table, candidate) {
  const { contest, desk } = form;
  const { lines, columns, isBrief, placeFields } = table;
  const at = lines.indexOf(candidate);
  const key = `${desk.election.id}/${contest.id}/${candidate.id}`;
  const name = candidate.name || t("options.number", { number: at + 1 });
  const cells = columns.map(({ label, cell }) => html`<td>${cell(candidate, `${label}: ${name}`)}</td>`);
  if (candidate.nominated)
    return html`<tr><th scope="row" id=${lineId(form, candidate)} tabindex="-1">${asWritten(name)}</th>${cells}<td></td></tr>`;
  const toggle = desk.updating(() => (described = described === key ? "" : key));
  const remove = () => form.change({ candidates: contest.candidates.filter((other) => other !== candidate) });
  const words = placeFields ? "lists.more" : "options.about";
  const more = html`<button type="button" class="link" aria-expanded=${described === key}
    aria-label=${t(`${words}.of`, { name })} @click=${toggle}>${t(words)}</button>`;
  const removal = linkButton(icon("close"), remove, { name: t("options.remove", { number: at + 1 }) });
  return html`<tr><td>${nameField(form, table, candidate)}</td>${cells}
      <td><div class="option">${isBrief ? nothing : more}${hasAdvanced(form, candidate) ? nothing : removal}</div></td></tr>
    ${described === key && !isBrief ? html`<tr><td colspan=${columns.length + 2}>${statementFields(form, table, candidate)}</td></tr>` : nothing}`;
}

/** @param {ContestForm} form @param {Table} table @param {Candidate} candidate */
function nameField(form, { lines }, candidate) {
  const id = lineId(form, candidate);
  const at = lines.indexOf(candidate);
  const error = lengthError(candidate.name, MAX_NAME);
  /** @param {KeyboardEvent} event */
  const nextLine = (event) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    if (lines[at + 1]?.name === "") focusLine(form, lines[at + 1]);
    else if (candidate.name.trim()) insert(form, candidate, [""]);
  };
  /** A list becomes one line for each name, and replaces a name that is selected. @param {ClipboardEvent} event */
  const paste = (event) => {
    const names = pastedOptions(event.clipboardData?.getData("text") ?? "");
    if (names.length < 2) return;
    event.preventDefault();
    const { value, selectionStart, selectionEnd } = inputOf(event);
    const selection = value.slice(selectionStart ?? 0, selectionEnd ?? 0);
    if (!value.trim() || selection.trim() !== value.trim()) return addNames(form, candidate, names);
    form.onChange(() => typeOver(form.draft, form.contest, candidate, names[0], namesElsewhere(form)));
    insert(form, candidate, names.slice(1));
  };
  /** @param {Event} event */
  const type = (event) => {
    const name = tidyField(inputOf(event));
    const wasFinished = typingIn !== event.target;
    typingIn = event.target;
    if (wasFinished) form.onChange(() => typeOver(form.draft, form.contest, candidate, name, namesElsewhere(form)));
    else changeCandidate(form, candidate, { name });
  };
  return html`<input class="input" id=${id} aria-label=${t("options.number", { number: at + 1 })} data-limit=${MAX_NAME}
      autocomplete="off" list="people-${form.number}" aria-invalid=${error ? "true" : nothing} aria-describedby=${error ? `${id}-error` : nothing}
      .value=${candidate.name} @keydown=${nextLine} @paste=${paste}
      @input=${type} @blur=${() => (typingIn = null)} />
    ${error ? html`<p class="error" id="${id}-error">${error}</p>` : nothing}`;
}

/** @param {ContestForm} form @param {Candidate} candidate */
function whoQuestion(form, candidate) {
  const id = lineId(form, candidate);
  /** @param {string} label @param {() => void} apply */
  const answer = (label, apply) => {
    const onClick = () => {
      typingIn = null;
      form.onChange(apply);
      document.getElementById(id)?.focus();
    };
    return button(label, { onClick });
  };
  return html`<fieldset class="doubt-question">
    <legend>${t("options.who", { name: candidate.name, earlier: candidate.typedOver ?? "" })}</legend>
    <div class="actions">${answer(t("options.same"), () => confirmSamePerson(form.draft, candidate))}
      ${answer(t("options.other"), () => confirmSomebodyElse(form.contest, candidate))}</div>
  </fieldset>`;
}

/** @param {ContestForm} form @param {Table} table @param {Candidate} candidate */
function statementFields(form, { placeFields }, candidate) {
  const set = (/** @type {string} */ key) => (/** @type {string} */ value) =>
    changeCandidate(form, candidate, { [key]: value });
  return html`<div class="telling">${placeFields?.(candidate) ?? nothing}
    ${form.field("statement", t("options.text"), candidate.statement ?? "", set("statement"), { lines: true, maxlength: MAX_STATEMENT })}
    ${form.field("link", t("options.link"), candidate.link ?? "", set("link"), { type: "url", inputmode: "url", maxlength: 500 })}
    ${photoField(`photo-${form.number}`, candidate.photo, set("photo"), form.desk)}</div>`;
}

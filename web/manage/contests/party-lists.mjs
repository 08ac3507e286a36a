// @ts-check
// The candidates of an election by lists: each list has a name and a table of its own.

import { pastedLines, pastedList } from "../../lists/items.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { addLineLink, addNames, nameSuggestions, tableView } from "./candidates.mjs";
import { hasUnsortedNames, linesOn, listsOf, newCandidate, standing, unlisted, withEmptyLists } from "./contest.mjs";
import { newPart, numbers, spliced } from "./form.mjs";

/**
 * @import { Candidate, CandidateList } from "./contest.mjs"
 * @import { ContestForm } from "./form.mjs"
 */

const MOST_NAMES_SHOWN = 6;

/** @param {CandidateList} list @param {number} place */
const titleOf = ({ name }, place) => name.trim() || t("lists.number", { number: place + 1 });

/** @param {ContestForm} form @param {string} name */
const focusField = ({ number }, name) => document.getElementById(`${name}-${number}`)?.focus();

/** Takes the place of the table of candidates. @param {ContestForm} form */
export const listsPart = (form) =>
  newPart(
    "candidates",
    "lists",
    () => summary(form),
    () => listFields(form),
  );

/** @param {ContestForm} form */
function summary({ contest }) {
  return listsOf(contest).map((list, place) => {
    const names = linesOn(contest, list).flatMap(({ name }) => name.trim() || []);
    const people =
      names.length > MOST_NAMES_SHOWN ? t("options.count", { count: names.length }) : asWritten(names.join(", "));
    return names.length ? html`<div><strong>${asWritten(titleOf(list, place))}</strong>: ${people}</div>` : nothing;
  });
}

/** Asks what the names are that were typed before lists were chosen. @param {ContestForm} form */
function namesQuestion(form) {
  const { contest, desk, number } = form;
  const id = `option-${number}-0`;
  const error = desk.errorAt(id);
  const lines = standing(contest);
  const names = lines.map(({ name }) => name);
  const makeLists = () => {
    form.change(withEmptyLists(contest, names));
    document.getElementById(id)?.focus();
  };
  const makeOneList = () => {
    form.set({ lists: [{ name: "", candidates: lines.map((line) => line.id) }] });
    focusField(form, "list0");
  };
  return html`<fieldset class="doubt-question" id=${id} tabindex="-1"><legend>${t("lists.names")}</legend>
    <p>${asWritten(names.join(", "))}</p>
    ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
    <div class="actions">${button(t("lists.names.lists"), { onClick: makeLists })}
      ${button(t("lists.names.people"), { onClick: makeOneList })}</div>
  </fieldset>`;
}

/** @param {ContestForm} form */
export function listFields(form) {
  if (hasUnsortedNames(form.contest)) return namesQuestion(form);
  const { contest, desk, number } = form;
  const error = desk.errorAt(`option-${number}-0`);
  const lines = unlisted(contest);
  const table = { lines, columns: [], placeFields: (/** @type {Candidate} */ line) => placeFields(form, line) };
  const others = html`<fieldset class="list-card"><legend>${t("lists.none")}</legend>
    <p class="hint">${t("lists.none.hint")}</p>${tableView(form, table)}</fieldset>`;
  return html`<div class="list-cards"><p class="hint">${t("lists.hint")}</p>
    ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}
    ${listsOf(contest).map((list, place) => listCard(form, list, place))} ${lines.length ? others : nothing}
    ${button(t("lists.add"), { onClick: () => addList(form) })} ${nameSuggestions(form)}</div>`;
}

/** @param {ContestForm} form @param {CandidateList} list @param {number} place */
function listCard(form, list, place) {
  const name = titleOf(list, place);
  const table = {
    lines: linesOn(form.contest, list),
    columns: [],
    list,
    placeFields: (/** @type {Candidate} */ line) => placeFields(form, line),
  };
  const rename = (/** @type {string} */ typed) => form.onChange(() => (list.name = typed));
  /** Takes a whole list, with its name and its people. @param {ClipboardEvent} event */
  const pasteList = (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (pastedLines(text).length < 2) return;
    event.preventDefault();
    const { name: listName, people } = pastedList(text);
    if (listName) rename(listName);
    if (people.length) addNames(form, table.lines.at(-1), people, list);
  };
  /** @param {string} key @param {() => void} onClick */
  const tool = (key, onClick) => linkButton(t(key), onClick, { name: `${t(key)}: ${name}` });
  return html`<fieldset class="list-card"><legend>${t("lists.number", { number: place + 1 })}</legend>
    <div @paste=${pasteList}>${form.field(`list${place}`, t("lists.name"), list.name, rename, { maxlength: 200 })}</div>
    <p class="label">${t("lists.people")}</p>${tableView(form, table)}
    <div class="list-card-tools">${addLineLink(form, table)}
      ${place > 0 ? tool("lists.up", () => moveListUp(form, place)) : nothing}
      ${tool("lists.remove", () => removeList(form, place))}</div>
  </fieldset>`;
}

/** @param {ContestForm} form */
function addList(form) {
  const { candidates, rules } = form.contest;
  const line = newCandidate();
  const lists = [...listsOf(form.contest), { name: "", candidates: [line.id] }];
  form.change({ candidates: [...candidates, line], rules: { ...rules, lists } });
  focusField(form, `list${lists.length - 1}`);
}

/** @param {ContestForm} form @param {number} place */
function moveListUp(form, place) {
  const lists = listsOf(form.contest);
  form.set({ lists: spliced(lists, place - 1, 2, lists[place], lists[place - 1]) });
  focusField(form, `list${place - 1}`);
}

/** Removes a list together with its candidates. The only list gives way to an empty one. @param {ContestForm} form @param {number} place */
function removeList(form, place) {
  const { candidates, rules } = form.contest;
  const lists = listsOf(form.contest);
  form.change({
    candidates: candidates.filter(({ id }) => !lists[place].candidates.includes(id)),
    rules: { ...rules, lists: spliced(lists, place, 1) },
  });
  if (lists.length === 1) addList(form);
  else focusField(form, `list${Math.max(place - 1, 0)}`);
}

/** Draws the menus for a candidate's list and place. @param {ContestForm} form @param {Candidate} candidate */
function placeFields(form, candidate) {
  const lists = listsOf(form.contest);
  const members = lists.map((list) => linesOn(form.contest, list).map(({ id }) => id));
  const current = members.findIndex((ids) => ids.includes(candidate.id));
  /** @param {number} target The number of a list. @param {number} position @param {string} field It keeps the focus. */
  const move = (target, position, field) => {
    const remaining = members.map((ids) => ids.filter((id) => id !== candidate.id));
    remaining[target].splice(position, 0, candidate.id);
    form.set({ lists: lists.map(({ name }, place) => ({ name, candidates: remaining[place] })) });
    focusField(form, field);
  };
  /** @type {[string, string][]} */
  const options = lists.map((list, place) => [String(place), titleOf(list, place)]);
  if (current < 0) options.unshift(["-1", "–"]);
  const changeList = (/** @type {string} */ chosen) => move(Number(chosen), Number.POSITIVE_INFINITY, "on-list");
  const listField = form.select("on-list", t("lists.list"), current, options, changeList);
  if (current < 0) return listField;
  const changePlace = (/** @type {string} */ chosen) => move(current, Number(chosen) - 1, "on-place");
  const position = members[current].indexOf(candidate.id) + 1;
  return [
    form.select("on-place", t("lists.place"), position, numbers(1, members[current].length), changePlace),
    listField,
  ];
}

// @ts-check
// The parts that every contest has: its question, its candidates or answers, who votes, and the method.

import { MAX_OPTIONS, MOST_POINTS } from "../../lib/counting/limits.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { asWritten } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkboxes, menu, radioButtons } from "../parts/choices.mjs";
import { address, NEW } from "../parts/route.mjs";
import { candidateTable, changeCandidate } from "./candidates.mjs";
import { facesYesOrNo, isUncontested } from "./checks.mjs";
import {
  byMethod,
  hasLists,
  hasNamedList,
  kindOf,
  methodsFor,
  ofKind,
  seatsOf,
  standing,
  subjectOf,
  usualMethods,
  withNominations,
  withSeats,
} from "./contest.mjs";
import { inOrder, newPart, numbers } from "./form.mjs";

/** @import { ContestForm, Part } from "./form.mjs" */

const MOST_SEATS = 99;
const MOST_NAMES_SHOWN = 12;

/** @param {ContestForm} form @param {string} label */
export function textField(form, label, hint = "") {
  const { text, nominee: name } = form.contest;
  const options = { hint: name ? t("questions.text.elects", { name }) : hint, maxlength: 2000 };
  return form.field("text", label, text, (typed) => form.change({ text: typed }), options);
}

/** @param {ContestForm} form */
export const wordingField = (form) =>
  form.field("wording", t("motion.wording"), form.contest.full_text, (text) => form.change({ full_text: text }), {
    hint: t("motion.wording.hint"),
    lines: true,
    maxlength: 20_000,
  });

/** @param {ContestForm} form */
export function seatsField(form) {
  const { contest } = form;
  const onInput = (/** @type {string} */ count) => form.change(withSeats(contest, Number(count)));
  const label = t(contest.rules.things ? "kind.chosen" : "kind.seats");
  const most = Math.max(hasLists(contest) ? MAX_OPTIONS : MOST_SEATS, seatsOf(contest));
  return form.select("seats", label, seatsOf(contest), numbers(1, most), onInput);
}

/** @param {ContestForm} form */
export function questionFields(form) {
  const { contest, number } = form;
  const obstacle = obstacleToLists(form);
  /** @type {import("../parts/choices.mjs").Option[]} */
  const kinds = [
    ...menu("kind", ["motion", "people", "things"]),
    ["lists", t("kind.lists"), obstacle, Boolean(obstacle)],
  ];
  const buttons = radioButtons(`kind-${number}`, kinds, subjectOf(contest), (kind) =>
    form.change(ofKind(contest, kind)),
  );
  const isMotion = traitsOf(contest.method).isMotion;
  const dropsLists = hasNamedList(contest) && !hasLists(contest);
  const warning = dropsLists ? html`<p class="hint under">${t("way.lists.dropped")}</p>` : nothing;
  const subject = html`<fieldset><legend>${t("kind")}</legend>${buttons}${warning}</fieldset> ${isMotion ? nothing : seatsField(form)}`;
  return html`${textField(form, t("questions.text"), t("questions.text.hint"))} ${form.isFurtherRound ? nothing : subject}
    ${isMotion || contest.full_text || contest.aside?.full_text ? wordingField(form) : nothing}`;
}

/** The words on a motion's ballot, which may be in another language than this page. @param {ContestForm} form */
export const answerFields = (form) =>
  form.contest.candidates.map((answer, at) =>
    form.field(`word${at}`, t(`motion.word${at}`), answer.name, (name) => changeCandidate(form, answer, { name }), {
      maxlength: 200,
    }),
  );

/** @param {ContestForm} form */
export const nominationsField = (form) =>
  form.checkbox("nominated", t("options.nominate"), Boolean(form.contest.nominations), (isOn) =>
    form.change(withNominations(form.contest, isOn)),
  );

/** @param {ContestForm} form @param {boolean} [isNew] Then its lines are still empty. */
export function candidateFields(form, isNew = false) {
  const { contest } = form;
  const isFirstRound = !form.isFurtherRound;
  const hasNominees = contest.candidates.some(({ nominated }) => nominated);
  const mayChoose =
    isFirstRound && !hasNominees && !form.desk.isCorrecting && (kindOf(contest) === "people" || contest.nominations);
  const hasSeatsForAll = kindOf(contest) === "people" && isUncontested(contest) && isFirstRound && !isNew;
  return html`${mayChoose ? nominationsField(form) : nothing}
    ${candidateTable(form)} ${contest.unopposed || hasSeatsForAll ? unopposedFields(form) : nothing}`;
}

/** Only a count can tell which office somebody gets, and a later item may add her second one. @param {ContestForm} form */
const oneOfficeCaveat = ({ desk, draft }) =>
  draft.one_office || desk.meeting?.list.one_office ? t("options.unopposed.one_office") : "";

/** What happens while there is a seat for every candidate. @param {ContestForm} form */
function unopposedFields(form) {
  const { contest, number } = form;
  /** @type {import("../parts/choices.mjs").Option[]} */
  const options = [
    ["yes_no", t("options.unopposed.yes_no")],
    ["elected", t("options.unopposed"), `${t("options.unopposed.about")} ${oneOfficeCaveat(form)}`.trim()],
  ];
  const chosen = contest.unopposed ? "elected" : (contest.if_unopposed ?? "ballot");
  if (standing(contest).length > 1 || chosen === "ballot") options.push(["ballot", t("options.unopposed.ballot")]);
  const buttons = radioButtons(`unopposed-${number}`, options, chosen, (rule) =>
    form.change({ unopposed: false, if_unopposed: rule }),
  );
  return html`<fieldset><legend>${t("options.unopposed.what")}</legend>${buttons}</fieldset>`;
}

/** @param {ContestForm} form @param {import("#api").Schemas["CallView"] | null} call */
function candidateSummary(form, call) {
  const { contest, desk } = form;
  const names = standing(contest).map(({ name }) => name);
  const vacant = seatsOf(contest) - names.length;
  const listed =
    names.length > MOST_NAMES_SHOWN ? t("options.count", { count: names.length }) : asWritten(names.join(", "));
  if (facesYesOrNo(contest)) return html`${listed}<br /><span class="soft">${t("options.yes_no")}</span>`;
  if (contest.unopposed || ((contest.if_unopposed === "elected" || !names.length) && isUncontested(contest))) {
    const caveat = names.length && !contest.unopposed ? oneOfficeCaveat(form) : "";
    return html`${listed} ${names.length ? t("options.elected") : ""} ${vacant > 0 ? t("options.vacant", { count: vacant }) : ""}
      ${caveat ? html`<br /><span class="soft">${caveat}</span>` : nothing}`;
  }
  if (!contest.nominations) return listed;
  const count = contest.candidates.filter(({ nominated }) => nominated).length;
  const state = call?.closes_at
    ? t(`options.call.${call.period === "closed" ? "closed" : "open"}`, { count, time: moment(call.closes_at) })
    : t("options.call");
  return desk.election.id === NEW || call
    ? state
    : html`<a href=${address(desk.election.id, "nominations")}>${state}</a>`;
}

/** @param {ContestForm} form */
function groupFields(form) {
  const { groups } = form.contest;
  const label = (/** @type {string} */ name) => (form.groups.includes(name) ? name : t("groups.empty", { name }));
  /** @type {[string, string][]} */
  const options = inOrder(new Set([...form.groups, ...groups])).map((name) => [name, label(name)]);
  const boxes = checkboxes(`groups-${form.number}`, options, groups, (ticked) =>
    form.change({ groups: inOrder(ticked) }),
  );
  return html`<fieldset><legend>${t("groups.who")}</legend><p class="hint">${t("groups.who.hint")}</p>${boxes}</fieldset>`;
}

/** The plain words, and the name that statutes use. @param {string} method */
export const methodName = (method) => `${t(`way.${method}`)} (${t(`way.${method}.name`)})`;

/** Says why this contest cannot be changed to lists, or returns "". @param {ContestForm} form */
function obstacleToLists({ contest, draft, desk }) {
  if (hasLists(contest)) return "";
  if (contest.nominations || contest.aside?.nominations) return t("way.lists.nominations");
  return draft.one_office || desk.meeting?.list.one_office ? t("way.lists.one_office") : "";
}

/** Asks how many votes or ticks each voter has. Returns null if the method settles that. @param {ContestForm} form */
export function votesField(form) {
  const { method, max_choices: most } = form.contest;
  const { marking, repeatsMarks } = traitsOf(method);
  const setMost = (/** @type {string} */ count) => form.change({ max_choices: Number(count) });
  if (repeatsMarks) return form.select("ticks", t("way.votes"), most, numbers(1, MOST_POINTS), setMost);
  if (marking !== "some") return null;
  /** @type {[string, string][]} */
  const counts = [["", t("way.ticks.any")], ...numbers(1, Math.max(MOST_SEATS, most))];
  return form.select("ticks", t("way.ticks"), most || "", counts, setMost);
}

/** Draws what the chosen method asks directly below it. @param {ContestForm} form */
function methodDetails(form) {
  const votes = votesField(form);
  return votes ? html`<div class="telling">${votes}</div>` : nothing;
}

/** Offers the usual methods for what is decided, and folds the others away. @param {ContestForm} form */
function methodFields(form) {
  const { contest, number } = form;
  const usual = usualMethods(contest);
  const fitting = hasLists(contest) ? [] : methodsFor(seatsOf(contest)).filter((method) => !hasLists({ method }));
  const others = [...new Set([...fitting, contest.method])].filter((method) => !usual.includes(method));
  const choose = (/** @type {string} */ method) => form.change(byMethod(contest, method));
  /** @param {string} method */
  const line = (method) => [
    radioButtons(`way-${number}`, [[method, methodName(method), t(`way.${method}.count`)]], contest.method, choose),
    method === contest.method ? methodDetails(form) : nothing,
  ];
  const fold = html`<details class="other-methods" ?open=${others.includes(contest.method)}>
    <summary>${t("way.others")}</summary>${others.map(line)}</details>`;
  const mayHaveLists = subjectOf(contest) === "people" && !form.isFurtherRound;
  const hint = [mayHaveLists && t("way.several"), t("way.lacking")].filter(Boolean).join(" ");
  return html`<fieldset><legend>${t("way")}</legend>${usual.map(line)} ${others.length ? fold : nothing}
    <p class="hint under">${hint} <a href="/help/guide/drafts#questions" target="_blank" hreflang="en">${t("vote.secrecy.more")}</a></p></fieldset>`;
}

/** @param {ContestForm} form @param {import("#api").Schemas["CallView"] | null} call @returns {Part[]} */
export function commonParts(form, call) {
  const { contest } = form;
  const { method, groups, max_choices: most } = contest;
  /** @param {string} name @param {() => unknown} summary @param {(form: ContestForm) => unknown} fields */
  const part = (name, summary, fields, kind = name) => newPart(name, kind, summary, () => fields(form));
  const count = form.size("heads");
  const who = () =>
    groups.length
      ? html`${asWritten(groups.join(", "))}: ${t("groups.members", { count })}`
      : t("groups.all", { count });
  const voters = form.groups.length || groups.length ? [part("voters", who, groupFields)] : [];
  if (traitsOf(method).isMotion)
    return [
      part("answers", () => asWritten(contest.candidates.map(({ name }) => name).join(", ")), answerFields),
      ...voters,
    ];
  const candidates = part(
    "candidates",
    () => candidateSummary(form, call),
    () => candidateFields(form),
    kindOf(contest),
  );
  const { marking, repeatsMarks } = traitsOf(method);
  const limit =
    most && !["one", "list"].includes(marking) && t(repeatsMarks ? "way.votes.each" : "way.most", { count: most });
  const how = () => [methodName(method), limit].filter(Boolean).join(". ");
  return contest.unopposed ? [candidates] : [candidates, ...voters, part("method", how, methodFields)];
}

// @ts-check
// The rules that a contest can have: when each fits, how it is added, what its fields are, and how it is read back.

import { conditionsOf, hasSimpleMajority, isRecounted, MAJORITY_RULES } from "../../lib/counting/conditions.mjs";
import { traitsOf } from "../../lib/counting/traits.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import {
  amount,
  majoritySentence,
  noneLabel,
  quorumSentence,
  seatSentences,
  USUAL_NONE,
  winningSentences,
} from "../../ui/rules.mjs";
import { menu } from "../parts/choices.mjs";
import { candidateTable, changeCandidate } from "./candidates.mjs";
import { canStayOpen, facesYesOrNo, isRuledOut, takesConditions, unfitParts } from "./checks.mjs";
import { confirmationOf, kindOf, newCandidate, newId, seatsOf, standing, withRules } from "./contest.mjs";
import { newPart, spliced } from "./form.mjs";
import { addRounds, majorityFields, quorumFields, quorumOf, readBack, roundFields } from "./majority.mjs";
import { SHARING_RULES } from "./sharing.mjs";
import { questionOf, tidyRules } from "./tidy.mjs";
import { tieRules, tieSentence, tiesOf } from "./ties.mjs";

/**
 * @import { Contest, Detail, Rules } from "./contest.mjs"
 * @import { ContestForm, Part } from "./form.mjs"
 * @typedef {object} Rule Its name is also that of the first rule that it sets.
 * @property {(contest: Contest) => boolean} fits
 * @property {(form: ContestForm) => void} add
 * @property {(form: ContestForm) => unknown} [fields] Without any, it is only added or removed.
 * @property {string[]} [keys] All the rules that it sets.
 * @property {(contest: Contest) => boolean} [isUsed] By default, whether it has one of its keys.
 * @property {(form: ContestForm) => unknown} [summary] By default, what the ballot says about it.
 * @property {(contest: Contest) => boolean} [isRequired] Whether it can only be changed, and not removed.
 * @property {boolean} [isInherited] A further round cannot change it.
 * @property {(form: ContestForm) => void} [remove] Whatever has to go besides its keys.
 */

const MOST_DETAILS = 8;
const RATIOS = ["1", "3/2", "2", "3"];
/** These are set with the question or the method, or have a row for each of their items. */
const SHOWN_ELSEWHERE = ["seats", "things", "limits", "lists", "max_score"];

/** @param {Contest} contest */
const isElection = ({ method }) => !traitsOf(method).isMotion;
/** @param {Contest} contest */
const isOffice = (contest) => kindOf(contest) === "people";
/** @param {Rules} rules @returns {Rule["add"]} */
const setting = (rules) => (form) => form.set(rules);

/** What the ballot says about these rules. @param {Pick<ContestForm, "contest" | "inMeeting">} form @param {string[]} keys */
function sentences({ contest, inMeeting }, keys, method = "") {
  const question = questionOf(contest);
  const rules = Object.fromEntries(Object.entries(question.rules ?? {}).filter(([key]) => keys.includes(key)));
  const part = { ...question, method, rules };
  const texts = [...winningSentences(part, inMeeting), quorumSentence(rules), ...seatSentences(part, inMeeting)];
  return texts.filter(Boolean).join(" ");
}

/** @param {"terms" | "seat_names"} rule @returns {Rule} */
const labelForEachSeat = (rule) => ({
  fits: (contest) => isOffice(contest) && !contest.rules.terms && !contest.rules.seat_names,
  isInherited: true,
  add: setting({ [rule]: [] }),
  fields: (form) => {
    const labels = Array.from({ length: seatsOf(form.contest) }, (_, seat) => form.contest.rules[rule][seat] ?? "");
    return labels.map((label, seat) => {
      const set = (/** @type {string} */ typed) => form.set({ [rule]: spliced(labels, seat, 1, typed) });
      return form.field(`${rule}${seat}`, t(`field.${rule}`, { number: seat + 1 }), label, set, { maxlength: 200 });
    });
  },
});

/** @param {ContestForm} form @param {Rules | undefined} rules */
const setConfirmation = (form, rules) => {
  const { nominations } = form.contest;
  const change = { yes_no: { ...(nominations ?? form.contest).yes_no, rules } };
  form.change(nominations ? { nominations: { ...nominations, ...change } } : change);
};

/** @param {ContestForm} form */
function defaultOptionFields(form) {
  const { default_option: chosen, option_quorum: least = "", ratios = {} } = form.contest.rules;
  const options = form.contest.candidates.filter(({ name }) => name.trim());
  /** @param {import("./contest.mjs").Candidate} candidate @param {number} at */
  const ratio = ({ id, name }, at) => {
    const value = String(ratios[id] ?? 1);
    const set = (/** @type {string} */ typed) =>
      form.set({ ratios: withRules(ratios, { [id]: typed === "1" ? undefined : Number(typed) || typed }) });
    return form.field(`ratio${at}`, t("electing.ratio", { name }), value, set, {
      options: [...new Set([...RATIOS, value])].map((own) => [
        own,
        own.includes("/") ? own.replace("/", ":") : `${own}:1`,
      ]),
    });
  };
  return html`${form.rule("default_option", { options: [["", "–"], ...options.map(({ id, name }) => /** @type {[string, string]} */ ([id, name]))] })}
    ${form.field("option_quorum", t("electing.option_quorum"), least, (typed) => form.set({ option_quorum: typed || undefined }), { inputmode: "numeric" })}
    ${standing(form.contest)
      .filter(({ id }) => id !== chosen)
      .map(ratio)}`;
}

/** @param {ContestForm} form */
function tieFields(form) {
  const { contest } = form;
  if (!isElection(contest)) return html`<p id="ties-${form.number}" tabindex="-1">${t("rule.ties.decide")}</p>`;
  return form.field("ties", t("field.ties"), tiesOf(contest), (ties) => form.set({ ties }), {
    hint: tieSentence(contest),
    options: menu("electing.ties", [...new Set([...tieRules(contest), tiesOf(contest)])]),
  });
}

/** @type {Record<string, Rule>} */
const RULES = {
  ...SHARING_RULES,
  majority: {
    keys: MAJORITY_RULES,
    fits: ({ method }) => traitsOf(method).takesMajority,
    isUsed: (contest) => conditionsOf(contest).length > 0,
    isRequired: (contest) => !isElection(contest),
    add: setting({ needs: ">1/2" }),
    fields: (form) => {
      const { contest, roll } = form;
      const hints = [
        traitsOf(contest.method).transfers && t("majority.irv"),
        !traitsOf(contest.method).isMotion &&
          contest.rules.needs &&
          !contest.rules.further_rounds &&
          t("majority.runoff"),
        seatsOf(contest) === 1 && !takesConditions(contest) && t("majority.ranked"),
        takesConditions(contest) && !roll.voters && t("majority.no_roll"),
      ];
      return html`${hints.map((hint) => (hint ? html`<p class="hint">${hint}</p>` : nothing))}${majorityFields(form, contest.rules, (rules) => form.set(rules))}`;
    },
    summary: (form) =>
      `${sentences(form, MAJORITY_RULES, form.contest.method)} ${readBack(form, conditionsOf(form.contest))}`,
  },
  further_rounds: {
    keys: ["further_rounds", "repeats"],
    fits: canStayOpen,
    add: addRounds,
    fields: roundFields,
    summary: ({ contest, inMeeting }) =>
      seatSentences(
        { method: contest.method, rules: { further_rounds: tidyRules(contest).further_rounds } },
        inMeeting,
      ).join(" "),
  },
  quorum: {
    keys: ["quorum", "quorum_by", "quorum_of"],
    fits: () => true,
    add: setting({ quorum: "" }),
    fields: quorumFields,
    summary: (form) => `${sentences(form, ["quorum", "quorum_by", "quorum_of"])} ${readBack(form, [quorumOf(form)])}`,
  },
  ties: {
    fits: (contest) => hasSimpleMajority({ method: contest.method, rules: tidyRules(contest) }) && !isElection(contest),
    isUsed: (contest) => (isElection(contest) ? !contest.unopposed && !facesYesOrNo(contest) : "ties" in contest.rules),
    isRequired: isElection,
    add: setting({ ties: "decide" }),
    fields: tieFields,
    summary: ({ contest }) => (isElection(contest) ? tieSentence(contest) : t("rule.ties.decide")),
  },
  seat_names: labelForEachSeat("seat_names"),
  terms: labelForEachSeat("terms"),
  reserves: {
    fits: isOffice,
    add: setting({ reserves: "" }),
    fields: (form) => form.rule("reserves", { inputmode: "numeric" }),
    summary: ({ contest }) => t("part.reserves.summary", { count: tidyRules(contest).reserves }),
  },
  replacement: {
    fits: (contest) => isOffice(contest) && !traitsOf(contest.method).independentTotals,
    add: (form) => form.set({ replacement: isRecounted(form.contest) ? "next" : "recount" }),
    fields: (form) =>
      form.rule("replacement", {
        options: menu("seating.replacement", ["next", "recount"]),
        hint: traitsOf(form.contest.method).transfers ? t("seating.replacement.hint") : "",
      }),
  },
  none: {
    keys: ["none_of_these", "none_of_these_eliminated"],
    fits: isElection,
    add: (form) => form.change(withNone(form.contest)),
    fields: (form) =>
      form.contest.candidates
        .filter(({ id }) => id === form.contest.rules.none_of_these)
        .map((none) =>
          form.field("none", t("electing.none.label"), none.name, (name) => changeCandidate(form, none, { name }), {
            hint: t("electing.none.label.hint"),
            maxlength: 200,
          }),
        ),
    summary: (form) =>
      `${t("part.none.summary", { name: noneLabel(questionOf(form.contest)) })} ${sentences(form, ["none_of_these", "none_of_these_eliminated"], traitsOf(form.contest.method).pointsByRank ? "" : form.contest.method)} ${form.contest.nominations ? t("part.none.unopposed") : ""}`,
    remove: ({ contest }) =>
      (contest.candidates = contest.candidates.filter(({ id }) => id !== contest.rules.none_of_these)),
  },
  confirmation: {
    fits: (contest) => Boolean(contest.nominations ?? contest.yes_no),
    isUsed: (contest) => Boolean(confirmationOf(contest)),
    add: (form) => setConfirmation(form, { needs: ">1/2" }),
    fields: (form) => {
      const rules = confirmationOf(form.contest);
      return majorityFields(form, rules, (changes) => setConfirmation(form, withRules(rules, changes)), {
        method: "motion",
      });
    },
    summary: ({ contest, inMeeting }) =>
      majoritySentence(
        { method: "motion", rules: tidyRules({ method: "motion", rules: confirmationOf(contest) }) },
        inMeeting,
      ),
    remove: (form) => setConfirmation(form, undefined),
  },
  abstention_ceiling: {
    keys: ["abstention_ceiling", "abstentions_of"],
    fits: () => true,
    add: setting({ abstention_ceiling: ">1/2" }),
    fields: (form) => {
      const shares = [...new Set([">1/2", ">=1/2", form.contest.rules.abstention_ceiling])];
      return form.rule("abstention_ceiling", { options: shares.map((share) => [share, amount(share)]) });
    },
  },
  shuffle: {
    fits: isElection,
    isUsed: ({ shuffle }) => shuffle,
    add: (form) => form.change({ shuffle: true }),
    summary: () => t("part.shuffle.offer"),
    remove: ({ contest }) => (contest.shuffle = false),
  },
  quota_required: { fits: ({ method }) => traitsOf(method).quota === "fixed", add: setting({ quota_required: true }) },
  unranked: {
    fits: ({ method }) => traitsOf(method).family === "pairs",
    add: setting({ unranked: "no_opinion" }),
    summary: () => t("part.unranked.offer"),
  },
  default_option: {
    keys: ["default_option", "option_quorum", "ratios"],
    fits: ({ method }) => traitsOf(method).family === "pairs",
    add: setting({ default_option: "" }),
    fields: defaultOptionFields,
  },
  points: {
    fits: ({ method }) => traitsOf(method).pointsByRank,
    add: setting({ points: "" }),
    fields: (form) => form.rule("points", { hint: t("electing.points.hint") }),
    summary: (form) => sentences(form, ["points"], form.contest.method),
  },
};

/** With "none of these" as its last answer. A ranked count can eliminate that. @param {Contest} contest @returns {Contest} */
export function withNone(contest, label = USUAL_NONE) {
  const none = newCandidate(label);
  const rules = { none_of_these: none.id, none_of_these_eliminated: traitsOf(contest.method).transfers || undefined };
  return { ...contest, candidates: [...contest.candidates, none], rules: withRules(contest.rules, rules) };
}

/** @param {string} name */
const keysOf = (name) => RULES[name].keys ?? [name];
/** @param {Contest} contest @param {string} name */
const isUsed = (contest, name) => RULES[name].isUsed?.(contest) ?? keysOf(name).some((key) => key in contest.rules);
/** @param {ContestForm} form @param {Rule} rule */
const isFixed = (form, rule) => form.isFurtherRound && rule.isInherited;

/** A limit for each answer, such as each employer; or seats that are reserved. @param {ContestForm} form @param {Detail} detail @returns {Part} */
function detailPart(form, detail) {
  const { contest } = form;
  const { label, at_most: most, at_least: least, sitting, unfilled } = detail;
  const kind = least === 0 ? "limit" : "reserved";
  const change = (/** @type {Partial<Detail>} */ changes) => form.onChange(() => Object.assign(detail, changes));
  /** @param {string} name @param {unknown} value @param {(typed: string) => Partial<Detail>} changes @param {object} more */
  const ask = (name, value, changes, more) =>
    form.field(name, t(`${kind}.${name}`), value, (typed) => change(changes(typed)), {
      hint: t(`${kind}.${name}.hint`),
      ...more,
    });
  const fields = () => html`
    ${ask("label", label, (typed) => ({ label: typed }), { maxlength: 90 })}
    ${ask("bound", least || most || "", (typed) => (least === 0 ? { at_most: typed } : { at_least: typed }), { inputmode: "numeric" })}
    ${
      least === 0
        ? ask("sitting", sitting.join("\n"), (typed) => ({ sitting: typed.split("\n") }), { lines: true })
        : form.checkbox("unfilled", t("reserved.release"), Boolean(unfilled), (isOn) =>
            change({ unfilled: isOn ? "release" : undefined }),
          )
    }
    ${contest.nominations && !standing(contest).length ? html`<p class="hint">${t("limit.asked")}</p>` : candidateTable(form)}`;
  const staying = sitting.filter((answer) => answer.trim()).join(", ");
  const summary = () =>
    [
      t(least || most ? `${kind}.summary` : "limit.none", { label, count: Number(least || most) }),
      staying && t("limit.staying", { answers: staying }),
      unfilled && `${t("reserved.release")}.`,
    ]
      .filter(Boolean)
      .join(" ");
  const remove = () => form.change({ details: contest.details.filter((other) => other !== detail) });
  return newPart(detail.id, kind, summary, fields, remove);
}

/** A row for each rule that is in use, including those that only a file can set. @param {ContestForm} form @returns {Part[]} */
export function ruleParts(form) {
  const { contest } = form;
  /** @param {string[]} keys */
  const without = (keys) => form.set(Object.fromEntries(keys.map((key) => [key, undefined])));
  const known = Object.entries(RULES)
    .filter(([name]) => isUsed(contest, name))
    .map(([name, rule]) => {
      const summary = () => rule.summary?.(form) ?? sentences(form, keysOf(name));
      if (isFixed(form, rule)) return newPart(name, name, summary, null);
      const remove = () => {
        rule.remove?.(form);
        without(keysOf(name));
      };
      const fields = () => rule.fields?.(form) ?? html`<p>${summary()}</p>`;
      return newPart(name, name, summary, fields, rule.isRequired?.(contest) ? undefined : remove);
    });
  const limits = (contest.rules.limits ?? []).map(
    (/** @type {Rules} */ limit, /** @type {number} */ at, /** @type {Rules[]} */ all) => {
      const summary = () =>
        sentences({ ...form, contest: { ...contest, rules: { limits: [limit] } } }, ["limits"]) || limit.name;
      const remove = () => form.set({ limits: all.length > 1 ? spliced(all, at, 1) : undefined });
      const fields = () => html`<p>${summary()}</p>${candidateTable(form)}`;
      return newPart(`limit${at}`, "limit", summary, fields, form.isFurtherRound ? undefined : remove);
    },
  );
  const listed = [...SHOWN_ELSEWHERE, ...Object.keys(RULES).flatMap(keysOf)];
  const others = Object.entries({ ...contest.rules, ...(contest.write_ins > 0 && { write_ins: contest.write_ins }) })
    .filter(([key]) => !listed.includes(key))
    .map(([key, value]) => {
      const summary = () =>
        html`<code>${key}: ${contest.candidates.find(({ id }) => id === contest.rules[key])?.name ?? JSON.stringify(value)}</code>`;
      const remove = () => (key === "write_ins" ? form.change({ write_ins: 0 }) : without([key]));
      return newPart(key, "file", summary, () => html`<p>${t("part.file.text")}</p><p>${summary()}</p>`, remove);
    });
  const parts = [...known, ...contest.details.map((detail) => detailPart(form, detail)), ...limits, ...others];
  const unfit = unfitParts(contest);
  return parts.map((part) =>
    unfit.includes(part.name) ? { ...part, fields: () => html`<p>${t("part.unfit")}</p>` } : part,
  );
}

/** The rules that fit the contest. `add` returns the name of the part that has fields for it, or "". @param {ContestForm} form */
export function rulesToAdd(form) {
  const { contest } = form;
  const offers = Object.entries(RULES)
    .filter(([name, rule]) => rule.fits(contest) && !isUsed(contest, name) && !isFixed(form, rule))
    .map(([name, rule]) => ({
      name,
      add: () => {
        rule.add(form);
        return rule.fields ? name : "";
      },
    }));
  const details = ["limit", "reserved"].map((name) => ({
    name,
    add: () => {
      const detail = { id: newId(), label: "", at_most: 0, at_least: name === "limit" ? 0 : "", sitting: [] };
      form.change({ details: [...contest.details, detail] });
      return detail.id;
    },
  }));
  const takesDetails = isElection(contest) && contest.details.length < MOST_DETAILS;
  const common = offers.filter(({ name }) =>
    [...Object.keys(SHARING_RULES), "majority", "further_rounds", "quorum"].includes(name),
  );
  return spliced(offers, common.length, 0, ...(takesDetails ? details : [])).filter(
    ({ name }) => !isRuledOut(contest, name),
  );
}

// The rules that any question may have beside those of its method: majority, quorum, ties, "none of these".

export const CONDITIONS = [
  "quorum",
  "quorum_by",
  "quorum_of",
  "needs",
  "of",
  "ties",
  "none_of_these",
  "count_by",
  "min_yes",
  "abstention_ceiling",
  "abstentions_of",
  "quota_required",
];
/** The rules that leave the count as it is (see `seat-rules.mjs`). */
export const SEAT_RULES = ["limits", "replacement", "terms", "further_rounds"];
/** The methods that transfer votes. Their default replacement is a recount. */
export const RECOUNTED = ["irv", "stv", "meek"];
/** Whether the ballots are counted again without somebody who is passed over or leaves. */
export const isRecounted = ({ method, rules }) =>
  (rules.replacement ?? (RECOUNTED.includes(method) ? "recount" : "next")) === "recount";
/** The most whole votes that a threshold can name. */
export const MOST_VOTES = 9_000_000;
/** The methods in which a winner has a share of the votes. */
export const WITH_MAJORITY = ["motion", "plurality", "approval", "irv"];

/** ">=2/3" as { isMore, part, whole }; null for anything else, and for a share that is more than all. */
export function readShare(text) {
  const found = typeof text === "string" && /^(>=|>|)([1-9]\d{0,3})\/([1-9]\d{0,3})$/.exec(text);
  if (!found) return null;
  const [isMore, part, whole] = [found[1] === ">", Number(found[2]), Number(found[3])];
  return part < whole || (part === whole && !isMore) ? { isMore, part, whole } : null;
}

/**
 * Whether a voter of this group may answer the question.
 * @param {{groups?: string[]}} question @param {string} group
 */
export const isFor = ({ groups = [] }, group) => !groups.length || groups.includes(group);

const isInt = Number.isSafeInteger;

/** Whether a motion has a single, simple majority. */
function canTie({ needs = ">1/2", count_by: by }) {
  const share = readShare(needs);
  return share && 2 * share.part === share.whole && by !== "both";
}

/** Which of these rules the question cannot have; "" if none. */
export function conditionsFlaw({ method, options, declared, rules }) {
  const isMotion = method === "motion";
  const wholes = [isMotion ? "yes_no" : "counted", "took_part", "roll", "members"];
  const fits = {
    quorum: (value) => readShare(value) || (isInt(value) && value > 0),
    quorum_by: (value) => ["heads", "weight"].includes(value),
    quorum_of: (value) => ["roll", "members"].includes(value),
    needs: (value) => WITH_MAJORITY.includes(method) && readShare(value) && value.startsWith(">"),
    of: (value) => (isMotion || "needs" in rules) && wholes.includes(value),
    count_by: (value) =>
      isMotion && ["weight", "heads", "both"].includes(value) && !(value === "heads" && rules.quorum_by === "weight"),
    ties: (value) => (isMotion ? value === "decide" && canTie(rules) : ["lot", "open", "decide"].includes(value)),
    min_yes: (value) => isMotion && isInt(value) && 1 <= value && value <= MOST_VOTES,
    abstention_ceiling: (value) => readShare(value) && value.startsWith(">"),
    abstentions_of: (value) => "abstention_ceiling" in rules && wholes.includes(value),
    quota_required: (value) => method === "stv" && typeof value === "boolean",
    none_of_these: (value) =>
      !isMotion &&
      isInt(value) &&
      value in options &&
      value !== rules.drop_in_round_1 &&
      (rules.seats ?? 1) < options.length + declared.length,
  };
  const wrong = CONDITIONS.find((rule) => rule in rules && !fits[rule](rules[rule]));
  return wrong ? `rule ${wrong}` : "";
}

// The rules that any question may have beside those of its method: majority, quorum, ties, "none of these".

export const CONDITIONS = ["quorum", "quorum_by", "quorum_of", "needs", "of", "ties", "none_of_these", "count_by"];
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
    ties: (value) => !isMotion && ["lot", "open"].includes(value),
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

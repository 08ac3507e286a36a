// @ts-check
// Warns of candidates whom the limits keep from every seat. Statutes may still let them stand, so the vote can open.

import { candidatesOf } from "../../lib/counting/seat-rules.mjs";
import { LookAhead, SeatLimits } from "../../lib/seating/look-ahead.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";

/** @import { Schemas } from "#api" */

/** @param {Schemas["Question"]} question */
function unelectable(question) {
  const rules = /** @type {Record<string, any>} */ (question.rules ?? {});
  if (!rules.limits) return [];
  const names = [...candidatesOf({ declared: [], ...question, rules }).values()];
  const ahead = new LookAhead(new SeatLimits(rules.limits, rules.seats ?? 1), names);
  return names.filter((name) => name !== rules.default_option && !ahead.isEligible(name, []));
}

/** For a first round. Who can win a further one depends on those before it. @param {Schemas["Question"][]} questions */
export const unelectableNotice = (questions) =>
  questions.flatMap(unelectable).map((name) => notice({ kind: "warn", text: t("limits.cannot_win", { name }) }));

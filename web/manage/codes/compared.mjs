// The roll beside the code file: who has which code, and where the two disagree.

import { follow } from "../../lib/client/issuing.mjs";
import { isFor } from "../../lib/counting/conditions.mjs";
import { t } from "../../ui/i18n.mjs";
import { kept } from "../parts/keep.mjs";
import { someOf } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";

/**
 * @typedef {import("../../lib/client/code-file.mjs").Member} Member
 * @typedef {{id: string, key: string | null, hasBegun: boolean, member: Member, code?: string}} Holder A voter on the
 *   roll, without a `code` if the key there is not the file's newest.
 */

/**
 * Asks for the file unless it is open. `leftOut` are in the file alone, and `doubt` says what else is amiss, or is "".
 * Throws Stopped, Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk
 * @returns {Promise<{holders: Holder[], leftOut: Member[], doubt: string}>}
 */
export async function compared(desk) {
  const file = await desk.codes.need();
  const roll = (await wholeRoll(desk)).filter(({ key }) => key || desk.election.way !== "mail");
  const { members, codes, differences } = await desk.showing(t("codes.comparing"), () =>
    follow(file, desk.election, roll),
  );
  const holders = roll.map(({ id, key, status }) => ({
    id,
    key,
    hasBegun: status === "began",
    member: members.get(id),
    code: codes.get(id),
  }));
  const of = (...kinds) => differences.filter(({ kind }) => kinds.includes(kind)).map(({ member }) => member);
  const [unknown, unlike] = [of("added", "unknown"), of("changed", "foreign", "ended")];
  const doubts = [
    unknown.length ? t("codes.doubt.unknown", { count: unknown.length }) : "",
    unlike.length ? t("codes.doubt.differs", { names: someOf(unlike) }) : "",
  ];
  const { questions } = desk.election;
  const isAsked = ({ group }) => !questions.length || questions.some((question) => isFor(question, group));
  // Only this browser's own note excuses a missing member: a server could claim that anybody had a substitute.
  const leftOut = of("missing")
    .filter(isAsked)
    .filter(({ voter }) => !kept(`replaced:${desk.election.id}:${voter}`));
  return { holders, leftOut, doubt: doubts.join(" ").trim() };
}

// What corrections mean for a voter: when ballots are taken, the notice, and withdrawals. The log must prove each.

import { equal } from "../format/bytes.mjs";
import { unpack } from "../format/msgpack.mjs";
import { demand } from "./reader.mjs";

const KINDS = {
  started_early: "ElectionStartedEarly",
  deadline_moved: "DeadlineMoved",
  notice: "NoticeShown",
  resumed: "ElectionResumed",
};
const CANDIDACIES = { withdrawn: "CandidateWithdrawn", reinstated: "CandidateReinstated" };

/**
 * { opensUs, closesUs, notice } of the election with this eid and definition. If a candidate has ever withdrawn, also
 * `withdrawn`: for each question, the names of those who have now. If a statement was added, also `statements`: for each
 * question, the texts by option. If it went on after a restore, also `isResumed`. Throws Untrusted, NoAnswer.
 * @param {(index: number) => Promise<any>} proven Gives an entry that is proven to be in the log.
 * @param {{kind: string, index: number}[]} corrections As a node shows them.
 */
export async function corrected(proven, corrections, eid, definition) {
  const { opensUs, closesUs } = definition;
  /** @type {{opensUs: number, closesUs: number, notice: string, statements?: Record<number, string>[], isResumed?: true}} */
  const found = { opensUs, closesUs, notice: "" };
  const since = corrections.map(({ kind }) => kind).lastIndexOf("back_to_draft") + 1;
  const read = async ({ kind, index }, name) => {
    const entry = await proven(index);
    const fields = unpack(entry.publicPart, { textKeys: true });
    demand(entry.kind === name && equal(fields.get("eid"), eid), "the log has no such correction");
    if (definition.way) await (await import("./voting-code.mjs")).demandOrdered(kind, fields, definition);
    return { entry, fields };
  };
  for (const [kind, name] of Object.entries(KINDS)) {
    const newest = corrections
      .slice(since)
      .filter((one) => one.kind === kind)
      .pop();
    if (!newest) continue;
    const { entry, fields } = await read(newest, name);
    if (kind === "notice") found.notice = String(fields.get("text"));
    else if (kind === "resumed") found.isResumed = true;
    else if (kind === "started_early") found.opensUs = Math.min(opensUs, Number(entry.timeUs));
    else if (closesUs) found.closesUs = Math.max(closesUs, Number(fields.get("closes_us")));
  }
  const added = corrections.slice(since).filter(({ kind }) => kind === "statement");
  if (added.length) found.statements = definition.questions.map(() => ({}));
  for (const correction of added) {
    const { fields } = await read(correction, "StatementAdded");
    const byOption = found.statements[Number(fields.get("question"))] ?? {};
    byOption[Number(fields.get("option"))] = String(fields.get("text"));
  }
  const candidacies = corrections.slice(since).filter(({ kind }) => Object.hasOwn(CANDIDACIES, kind));
  if (!candidacies.length) return found;
  const withdrawn = definition.questions.map(() => new Set());
  for (const correction of candidacies) {
    const { fields } = await read(correction, CANDIDACIES[correction.kind]);
    withdrawn[Number(fields.get("question"))]?.[correction.kind === "withdrawn" ? "add" : "delete"](fields.get("name"));
  }
  return { ...found, withdrawn: withdrawn.map((names) => [...names]) };
}

// One's own ballot in a log that was audited.

import { equal, hex, unbase64 } from "../format/bytes.mjs";
import { checkReceipt, isLabelledFor, leafHashOf, ReceiptError } from "../format/receipt.mjs";

/** The file is none that the booth, or `ballot voter`, saved after a vote. */
export class NoReceipt extends Error {}

/** { eid, body, receipt } of a file that a voter kept. Throws NoReceipt. */
export function readReceiptFile(text) {
  let fields;
  try {
    fields = JSON.parse(text);
  } catch {
    throw new NoReceipt("not JSON");
  }
  const [eid, body, receipt] = ["eid", "body", "receipt"].map((name) => unbase64(String(fields?.[name] ?? "")));
  if (!eid?.length || !body?.length || !receipt?.length) throw new NoReceipt("no ballot, or no receipt for it");
  return { eid, body, receipt };
}

/**
 * What became of the ballot in a voter's file, and the title of its election:
 * - "counted", "published": it is on the board, as it was cast;
 * - "recorded": the log has it, and the board comes after the close;
 * - "missing": the board is complete, and the ballot that was receipted is not on it; or a recovery lost it;
 * - "other": the receipt is of another log, or proves nothing.
 * @param {import("./state.mjs").AuditState} state
 * @returns {Promise<{found: "counted" | "published" | "recorded" | "missing" | "other", title: string, election: string}>}
 */
export async function findBallot(state, { eid, body, receipt }) {
  const election = [...state.elections.values()].find((one) => equal(one.eid, eid));
  if (!election) return { found: "other", title: "", election: "" };
  const about = { title: election.definition?.title ?? "", election: hex(election.id) };
  if (election.scheme.ballots(election).some((one) => equal(one, body))) {
    return { ...about, found: election.status === "tallied" ? "counted" : "published" };
  }
  const fate = await fateOf(state, receipt, body);
  if (fate !== "other" && !isLabelledFor(receipt, election.id)) return { ...about, found: "other" };
  return { ...about, found: fate === "recorded" && election.publishedAt ? "missing" : fate };
}

/**
 * Checks a receipt under the members of its time. Those whom a recovery replaced may have signed more than it kept.
 * @returns {Promise<"recorded" | "missing" | "other">}
 */
async function fateOf({ memberLists, recoveries, tree }, receipt, body) {
  for (const [at, [from, members]] of memberLists.entries()) {
    const proven = await checkReceipt(receipt, members, body).catch((error) => {
      if (!(error instanceof ReceiptError)) throw error;
    });
    if (!proven || proven.checkpoint.size < from) continue;
    const { size, root } = proven.checkpoint;
    const until = Number(memberLists[at + 1]?.[0] ?? Infinity);
    if (size < until && size <= tree.size && equal(tree.root(Number(size)), root)) return "recorded";
    if (recoveries.some(({ index }) => index === until))
      return tree.has(proven.index - 1, leafHashOf(receipt)) ? "recorded" : "missing";
  }
  return "other";
}

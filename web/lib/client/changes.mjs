// Changes of members: every list is put in force by a majority of the one before (docs/protocol/log.md, section 5).

import { hex } from "../format/bytes.mjs";
import { readNote } from "../format/checkpoint.mjs";
import { isRestore, RECOVERED, Succession, typed } from "../format/members.mjs";
import { UnconfirmedRecovery } from "./nodes.mjs";

/** Returns the hashes of accepted recoveries in lower case. Throws RangeError. @param {string[]} hashes */
export function readAccepted(hashes) {
  if (!Array.isArray(hashes) || !hashes.every((hash) => typeof hash === "string" && /^[0-9a-f]{64}$/i.test(hash)))
    throw new RangeError("acceptedRecoveries must be a list of hashes, each of 64 hex digits");
  return hashes.map((hash) => hash.toLowerCase());
}

/**
 * What the nodes show beyond the `lists` known so far, within the first `size` entries: { lists, entries, checkpoints }.
 *
 * The signatures are verified. The lists may be believed once the log is shown to hold these entries and to go on from
 * these checkpoints, which those before each change signed. `accepted` has the hashes of recoveries to follow.
 * Throws Untrusted, MembersError.
 */
export async function changesOf(reader, lists, size, accepted = []) {
  const roots = new Map();
  const succession = new Succession(null, { root: (at) => roots.get(at) ?? null });
  succession.lists = [...lists];
  const entries = [];
  for (const change of await reader.membershipEntries(Number(lists.at(-1)[0]) + 1, size)) {
    if (change.kind === RECOVERED) {
      // Nobody is left who could sign for that: its hash has to come from the operator, as the genesis does.
      if (!accepted.includes(hex(change.hash)) && !isRestore(change, succession.members))
        throw new UnconfirmedRecovery(Number(change.index), hex(change.hash));
      await succession.entry(change);
      entries.push(change);
      continue;
    }
    const before = readNote(typed(change.fields, "note", "bytes"));
    const announcement = await reader.entry(typed(change.fields, "announced", "int"));
    roots.set(Number(before.size), before.root);
    for (const entry of [announcement, change]) await succession.entry(entry);
    entries.push(announcement, change);
  }
  const checkpoints = [...roots].map(([at, root]) => ({ size: at, root }));
  return { lists: succession.lists, entries, checkpoints };
}

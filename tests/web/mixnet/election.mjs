// A mix-net election without a log, with keys from the vectors. It also runs in a browser.

import { signingKey } from "../../../web/lib/cryptography/signing.mjs";
import { unhex, unsigned, utf8 } from "../../../web/lib/format/bytes.mjs";
import { frameHash } from "../../../web/lib/format/frame.mjs";
import { encryptBallot } from "../../../web/schemes/mixnet/ballot.mjs";
import { hashToScalar } from "../../../web/schemes/mixnet/group.mjs";
import { checkKeys } from "../../../web/schemes/mixnet/keys.mjs";
import { TrusteeKey } from "../../../web/schemes/mixnet/trustee-key.mjs";

/** The servers and the trustees, from their seeds. */
export async function holdersOf(keys, election, [ofServers, ...ofTrustees]) {
  const { sign } = await signingKey(frameHash("mix-secret", ofServers, election, utf8("signing")));
  const servers = { number: 0, secretShare: hashToScalar("mix-secret", ofServers, election, utf8("own")), sign };
  const trustees = await Promise.all(ofTrustees.map((seed) => TrusteeKey.derive({ scope: keys.attempt.scope, seed })));
  return [servers, ...trustees.map((trustee) => trustee.holder(keys))];
}

/** An election of one class and one piece, in which voter i casts the number i. `vector` is a case of keys.json. */
export async function electionWith(vector, ballots) {
  const keys = await checkKeys(unhex(vector.election), { k: vector.k, mixnet: vector });
  const setup = { eid: new Uint8Array(32), keys, key: keys.key, width: 1, classes: 1 };
  const casts = Array.from({ length: ballots }, (_, number) => {
    const voter = { voter: unsigned(number, 16), weightClass: 0 };
    return { ...voter, ballot: encryptBallot(setup, voter, unsigned(number, 30)) };
  });
  return { setup, casts, holders: await holdersOf(keys, unhex(vector.election), vector.seeds.map(unhex)) };
}

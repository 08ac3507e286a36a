// @ts-check
// The organiser as the only trustee: the console makes her key, and the trustee's page later finds it in this browser.

import { bestStore } from "../../../lib/client/store.mjs";
import { api } from "../../../ui/api.mjs";
import { saveFile } from "../../../ui/files.mjs";
import { readTrusteeFile, writeTrusteeFile } from "../key-file.mjs";
import { bytesOf, enrol, hasEnrolled, mixnetPath, ownFingerprint } from "../trustee/key-making.mjs";
import { recordsOf, STORE } from "../trustee/records.mjs";
import { newSeed, TrusteeKey } from "../trustee-key.mjs";

/**
 * Makes the invited user's key, saves it as a file and in this browser, and enrols it. After a failure it goes on with
 * the key that this browser has. Returns its fingerprint, or nothing if another key is enrolled.
 * Throws KeyFileError, Refused, NoAnswer.
 * @type {import("../../interface.mjs").MakeOwnKey}
 */
export async function makeOwnKey(election, passphrase, fileName) {
  /** @returns {Promise<import("../trustee/key-making.mjs").Progress>} */
  const read = () => api.get(`${mixnetPath(election)}?consistency=linearizable`);
  const [store, progress] = await Promise.all([bestStore(STORE), read()]);
  const records = recordsOf(api.user?.id, progress.scope);
  const own = progress.trustees.find((trustee) => trustee.own);
  let kept = await store.load(records.key);
  if (!own || (own.enrolment && !(kept && hasEnrolled(own, kept.publicKeys)))) return undefined;
  if (!own.enrolment) {
    const text =
      kept?.text ?? (await writeTrusteeFile({ scope: bytesOf(progress.scope), seed: newSeed() }, passphrase));
    const key = await TrusteeKey.derive(await readTrusteeFile(text, passphrase)); // Only what was read back is used.
    await store.save(records.key, (kept = { text, publicKeys: key.publicKeys }));
    saveFile(fileName, text, "application/json");
    await enrol(api, election, own.name, key);
  }
  const fingerprint = await ownFingerprint(await read(), kept.publicKeys);
  if (fingerprint) await store.save(records.fingerprints, [fingerprint.text]);
  return fingerprint;
}

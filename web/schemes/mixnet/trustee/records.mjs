// @ts-check
// Where a browser keeps a trustee's key file, and the fingerprints that the trustee has compared.

/** The booth's: whoever was shown one log, on whatever page, is held to it. */
export const STORE = "ballots";

/** @param {string | undefined} user @param {string} scope */
export function recordsOf(user, scope) {
  const key = `trustee key of ${user} for ${scope}`;
  return { key, fingerprints: `fingerprints of ${key}` };
}

// @ts-check
// Pages that need a role share one login between their tabs, and with the projector's page.

import { logins } from "./api.mjs";

const ANSWER_MS = 150;

/** Gives other tabs a moment to offer their login. @param {() => void} onChange */
export async function joinOtherTabs(onChange) {
  logins.share(onChange);
  if (!logins.load()) await new Promise((done) => setTimeout(done, ANSWER_MS));
}

// What the first screen waits for beside its modules. The page runs this first, so that the words and the election are
// under way while the other modules still load.

import { bestStore } from "../lib/client/store.mjs";
import { api, Refused } from "../ui/api.mjs";
import { askWords, wantedLanguage } from "../ui/i18n.mjs";

export const AREAS = ["vote"];

const [id, second, third] = location.hash.slice(1).split("/");
/** The election's id, and perhaps the code of a private link, or the whole link of a letter. */
export const link = third === undefined ? { id, code: second, letter: "" } : { id, letter: location.hash.slice(1) };
// Before all else: no voting code stays in the address bar, or in the tab's history.
if (link.letter) {
  const show = (hash) => history.replaceState(history.state, "", `${location.href.split("#")[0]}#${hash}`);
  show(id);
  addEventListener("beforerecovery", () => show(link.letter));
}

api.dropOtherLink(id);

askWords(wantedLanguage(), AREAS).catch(() => {}); // The page asks again.

export const election = id ? lookAt(id) : Promise.resolve(null);
election.catch(() => {}); // The booth tells.

/** What this browser keeps of votes. */
export const store = bestStore("ballots");

/** What the API shows of an election to whoever is signed in, or else what it tells anybody for the sign-in. */
export function lookAt(id) {
  return api.get(`/api/elections/${id}`).catch((error) => {
    if (!(error instanceof Refused)) throw error;
    return api.get(`/api/elections/${id}/sign-in`);
  });
}

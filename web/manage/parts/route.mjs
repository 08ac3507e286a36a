// What stands behind the `#`: #first=TOKEN, #welcome=SECRET, #account, #keys, #archive, #successor, #new, #meeting,
// #meeting/start, #ID/SCREEN, #ID/SCREEN/PART.

export const NEW = "new";
export const NEW_MEETING = "meeting";
/** The screens of a correction are parts of this one: #ID/reissue/review. */
export const CORRECTION = "reissue";
export const CORRECTION_SCREENS = ["summary", "about", "dates", "review"];
export const ACCOUNT = "#account";
export const API_KEYS = "#keys";
export const ARCHIVE = "#archive";
export const SUCCESSOR = "#successor";
/** A new meeting that takes over what was typed for a simple vote. */
export const MEETING_FROM_START = `#${NEW_MEETING}/start`;

/**
 * `id` is "" on the list of elections, and `first` is a one-time link's token. The screen decides what `part` means.
 * @returns {{first: string, id: string, screen: string, part: string}}
 */
export function readRoute(hash) {
  const [, first] = /^#first=([\w-]+)$/.exec(hash) ?? [];
  const [, id = "", screen, part = ""] = /^#(new|[\w-]{22})(?:\/(\w+)(?:\/([\w-]+))?)?$/.exec(hash) ?? [];
  const general = [`#${NEW_MEETING}`, MEETING_FROM_START].includes(hash)
    ? NEW_MEETING
    : [ACCOUNT, API_KEYS, ARCHIVE, SUCCESSOR].includes(hash)
      ? hash.slice(1)
      : "home";
  return { first: first ?? "", id, screen: id ? (screen ?? "next") : general, part };
}

/** The secret of the link in the mail to a new organiser, or "". @param {string} hash */
export const welcomeIn = (hash) => /^#welcome=([\w-]+\.\d+)$/.exec(hash)?.[1] ?? "";

export const address = (id, screen) => `#${id}/${screen}`;

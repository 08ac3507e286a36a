// What stands behind the `#`: #first=TOKEN, #welcome=SECRET, #keys, #successor, #new, #meeting, #meeting/start, #ID/SCREEN.

export const NEW = "new";
export const NEW_MEETING = "meeting";
export const API_KEYS = "#keys";
export const SUCCESSOR = "#successor";
/** A new meeting that takes over what was typed for a simple vote. */
export const MEETING_FROM_START = `#${NEW_MEETING}/start`;

/** @returns {{first: string, id: string, screen: string}} `id` is "" on the list of elections, `first` a one-time link's. */
export function readRoute(hash) {
  const [, first] = /^#first=([\w-]+)$/.exec(hash) ?? [];
  const [, id = "", screen] = /^#(new|[\w-]{22})(?:\/(\w+))?$/.exec(hash) ?? [];
  const general = [`#${NEW_MEETING}`, MEETING_FROM_START].includes(hash)
    ? NEW_MEETING
    : [API_KEYS, SUCCESSOR].includes(hash)
      ? hash.slice(1)
      : "home";
  return { first: first ?? "", id, screen: id ? (screen ?? "about") : general };
}

/** The secret of the link in the mail to a new organiser, or "". @param {string} hash */
export const welcomeIn = (hash) => /^#welcome=([\w-]+\.\d+)$/.exec(hash)?.[1] ?? "";

export const address = (id, screen) => `#${id}/${screen}`;

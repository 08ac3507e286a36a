// @ts-check
// What was typed and is not saved yet, in this browser, so that a closed tab loses nothing.

import { NEW } from "./route.mjs";

let isSignedOut = false;

/** @param {"localStorage" | "sessionStorage"} area @param {string} prefix */
function store(area, prefix) {
  /** @param {(storage: Storage) => any} work */
  function attempt(work) {
    try {
      return work(globalThis[area]);
    } catch {
      return null; // A private window, or a full one: typing lasts as long as the page.
    }
  }
  const names = (/** @type {Storage} */ storage) => Object.keys(storage).filter((name) => name.startsWith(prefix));
  return {
    /** Null where nothing is kept. @param {string} name */
    kept: (name) => attempt((storage) => JSON.parse(storage.getItem(prefix + name) ?? "null")),
    /** Not after signing out, although the page still tries as it is left. @param {string} name @param {unknown} value */
    keep: (name, value) => attempt((storage) => isSignedOut || storage.setItem(prefix + name, JSON.stringify(value))),
    /** @param {string} name */
    forget: (name) => attempt((storage) => storage.removeItem(prefix + name)),
    forgetAll: () => attempt((storage) => names(storage).forEach((name) => storage.removeItem(name))),
  };
}

export const IN_BROWSER = store("localStorage", "typed:");
/** For names and addresses of people, which outlive a reload but not the tab. */
export const IN_TAB = store("sessionStorage", "roll:");

export const kept = IN_BROWSER.kept;
export const keep = IN_BROWSER.keep;
export const forget = IN_BROWSER.forget;

/**
 * A list of voters that is not sent yet: its text or file, and the answers to the questions about it.
 * @typedef {import("../roll/unsent-list.mjs").Kept} List
 */

/** The list of a new election moves from screen to screen with it, even if it is a file. @type {Map<string, List>} */
const carried = new Map();

/** @param {string} id Of the election. */
export const isCarried = (id) => carried.has(id);

/** Notes that Send was pressed for this election's list, so that the review can go on after a reload. @param {string} id */
export const noteSending = (id) => IN_TAB.keep(`sending:${id}`, true);

/** @param {string} id */
export const hasBegunSending = (id) => Boolean(IN_TAB.kept(`sending:${id}`) && keptList(id));

/** @param {string} id Of the election. @returns {List | null} */
export const keptList = (id) => carried.get(id) ?? IN_TAB.kept(id);

/** Addresses of people outlive neither the tab nor the sending. @param {string} id @param {List} list */
export function keepList(id, list, isToCarry = id === NEW || isCarried(id)) {
  forgetList(id);
  if (!list.source) return;
  if (isToCarry) carried.set(id, list);
  if (list.file) IN_TAB.keep(`file:${id}`, { file: list.file, digest: list.digest, choices: list.choices });
  else IN_TAB.keep(id, list);
}

/**
 * Returns what was chosen about a file. The file itself is never stored, because it may say much more about people.
 * @param {string} id Of the election. @returns {Omit<List, "source"> | null}
 */
export const keptFile = (id) => IN_TAB.kept(`file:${id}`);

/** @param {string} id */
export function forgetList(id) {
  carried.delete(id);
  IN_TAB.forget(id);
  IN_TAB.forget(`file:${id}`);
  IN_TAB.forget(`sending:${id}`);
}

/** When the new election has got this id. @param {string} id */
export function moveNewList(id) {
  const list = keptList(NEW);
  if (list) keepList(id, list, true);
  forgetList(NEW);
}

/** For the other tabs of somebody who has signed out. */
export function stopKeeping() {
  isSignedOut = true;
  IN_TAB.forgetAll();
}

/** For whoever signs out, perhaps at a computer of others. */
export function forgetAll() {
  stopKeeping();
  IN_BROWSER.forgetAll();
}

// @ts-check
// What was typed and is not saved yet, in this browser, so that a closed tab loses nothing.

import { NEW } from "../route.mjs";

const PREFIX = "typed:";
const LIST = "roll:";

let isSignedOut = false;

/** Null where nothing is kept, or a private window keeps nothing. @param {string} name */
export function kept(name) {
  try {
    return JSON.parse(localStorage.getItem(PREFIX + name) ?? "null");
  } catch {
    return null;
  }
}

/** @param {string} name @param {unknown} value */
export function keep(name, value) {
  if (isSignedOut) return; // The page still tries to save as it is left.
  try {
    localStorage.setItem(PREFIX + name, JSON.stringify(value));
  } catch {
    // A private window, or a full one: it lasts as long as the page.
  }
}

/** Notes that the organiser has been through a step of this election. @param {string} screen @param {string} id */
export const pass = (screen, id) => keep(`${screen}:${id}`, true);

/** @param {string} screen @param {string} id */
export const hasPassed = (screen, id) => kept(`${screen}:${id}`) !== null;

/** @param {string} name */
export function forget(name) {
  try {
    localStorage.removeItem(PREFIX + name);
  } catch {
    // As above.
  }
}

/**
 * A list of voters that is not sent yet: its text or file, and the answers to the questions about it.
 * @typedef {{source: import("../../lists/roll.mjs").Source, file: string, chosen: import("../../lists/columns.mjs").Chosen}} List
 */

/** The list of a new election moves from screen to screen with it, even if it is a file. @type {Map<string, List>} */
const carried = new Map();

/** @param {string} id Of the election. @returns {List | null} */
export function keptList(id) {
  try {
    return carried.get(id) ?? JSON.parse(sessionStorage.getItem(LIST + id) ?? "null");
  } catch {
    return null;
  }
}

/** Addresses of people outlive neither the tab nor the sending. @param {string} id @param {List} list */
export function keepList(id, list, isCarried = id === NEW || carried.has(id)) {
  forgetList(id);
  if (!list.source) return;
  if (isCarried) carried.set(id, list);
  try {
    if (!list.file) sessionStorage.setItem(LIST + id, JSON.stringify(list));
  } catch {
    // A private window, or a long list: it lasts as long as the page.
  }
}

/** @param {string} id */
export function forgetList(id) {
  carried.delete(id);
  try {
    sessionStorage.removeItem(LIST + id);
  } catch {
    // A window that keeps nothing.
  }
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
  try {
    for (const name of Object.keys(sessionStorage)) if (name.startsWith(LIST)) sessionStorage.removeItem(name);
  } catch {
    // A window that keeps nothing.
  }
}

/** For whoever signs out, perhaps at a computer of others. */
export function forgetAll() {
  stopKeeping();
  try {
    const own = Object.keys(localStorage).filter((name) => name.startsWith(PREFIX));
    for (const name of own) localStorage.removeItem(name);
  } catch {
    // As above.
  }
}

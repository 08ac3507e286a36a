// @ts-check
// What a voter has marked and not cast yet. The tab keeps it through a reload, and no other tab or node sees it.

/** @typedef {import("./answers.mjs").Marks} Marks */

/** @param {string} ballot */
const keyOf = (ballot) => `choices ${ballot}`;

/** @param {string} ballot */
const seedKeyOf = (ballot) => `order ${ballot}`;

/** For a browser without storage. */
const PAGE_SEED = crypto.getRandomValues(new Uint32Array(4)).join();

/** A secret for the order of this ballot's options, which lasts as long as its choices. @param {string} ballot */
export function orderSeedOf(ballot) {
  try {
    const seed = sessionStorage.getItem(seedKeyOf(ballot)) ?? crypto.randomUUID();
    sessionStorage.setItem(seedKeyOf(ballot), seed);
    return seed;
  } catch {
    return `${PAGE_SEED} ${ballot}`;
  }
}

/** The marks on this ballot, if this same voter made them. @param {string} ballot @param {string} voter @returns {Marks[] | null} */
export function loadChoices(ballot, voter) {
  try {
    const saved = JSON.parse(sessionStorage.getItem(keyOf(ballot)) ?? "null");
    return saved?.voter === voter ? saved.marks : null;
  } catch {
    return null;
  }
}

/** @param {string} ballot @param {string} voter @param {Marks[]} marks */
export function saveChoices(ballot, voter, marks) {
  try {
    sessionStorage.setItem(keyOf(ballot), JSON.stringify({ voter, marks }));
  } catch {
    // Without storage, the choices last as long as the page.
  }
}

/** @param {string} ballot */
export function removeChoices(ballot) {
  try {
    sessionStorage.removeItem(keyOf(ballot));
    sessionStorage.removeItem(seedKeyOf(ballot));
  } catch {
    // Then nothing was saved.
  }
}

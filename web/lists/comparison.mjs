// @ts-check
// Compares a list with the roll that it is to replace: who is new, who has changed, and who is gone.
// `lists/comparison.py` does the same for the command.

import { FaultyLines } from "./faulty-lines.mjs";
import { areDifferent, firstName, isRecognised, Lookalikes, mayBeSame, nameKey, unpadded } from "./likeness.mjs";
import { folded, Register } from "./members.mjs";

/**
 * @typedef {import("./members.mjs").Member} Member
 * @typedef {import("./members.mjs").Named} Named
 * @typedef {{number: string | null, name: string | null, email: string | null}} Details
 * @typedef {Details & {id: string, weight: number, group: string, former: (Details & {corrected?: string[]})[], status: string, key: string | null}} Entry
 *   A voter as the roll lists one.
 * @typedef {{entry: Entry, member: Member, fields: Record<string, string | number>, isGuess: boolean}} ChangedMember
 *   `fields` have their values from the list. `isGuess`: only a likeness says that the two are one person.
 * @typedef {{new: Member[], changed: ChangedMember[], gone: Entry[], outdated: {entry: Entry, member: Member}[], unchanged: number,
 *   doubts: ChangedMember[], unread: Entry[]}} Comparison `unread`: those who are not `gone`, because a faulty line may name them.
 *   `outdated`: the lines that have what was corrected by hand. The correction stays. `doubts`: those of the `new` who
 *   share a number, an address or a name with somebody who is gone or has voted, or who resemble somebody who stays. Each
 *   is given as the change that it would be if the two were one person.
 */

const DETAILS = /** @type {const} */ (["number", "name", "email"]);

/**
 * The same name and address count for more than a number. Either alone does so only where a number is contested.
 * @type {[(who: Named) => string, boolean][]}
 */
const RENUMBERED = [
  [({ number, name, email }) => number && name && email && `${folded(name)}\n${email}`, false],
  [({ number, name, email }) => number && (name || email) && `${folded(name)}\n${email}`, true],
];

/**
 * What two records of one person may still have in common, and whether their numbers must agree or be contested.
 * @type {[(who: Named) => string, boolean][]}
 */
const LIKENESSES = [
  [({ name, email }) => name && email && `${folded(name)}\n${email}`, false], // Another number.
  [({ name, email }) => name && email && `${nameKey(name)}\n${email}`, true], // Another spelling.
  [({ number, name }) => number && `${unpadded(number)}\n${nameKey(name)}`, true], // Zeros were dropped.
  [({ name }) => folded(name), true], // Another address.
  [({ name }) => nameKey(name), true],
  [({ name, email }) => email && firstName(name) && `${firstName(name)}\n${email}`, true], // Another last name.
];

/** @param {Details} who @param {number} place */
const placed = ({ number, name, email }, place) => ({
  number: number ?? "",
  name: name ?? "",
  email: (email ?? "").toLowerCase(),
  place,
});

/** @param {Details} who @returns {Named} */
const identityOf = ({ number, name, email }) => ({
  number: folded(number ?? ""),
  name: folded(name ?? ""),
  email: (email ?? "").toLowerCase(),
});

/** Gives each line at most one entry, and each entry at most one line. Both are named by their places. */
class Pairing {
  /** @type {Map<number, number>} */
  pairs = new Map();
  /** @type {Set<number>} */
  taken = new Set();
  /** @type {Map<number, number>} */
  repeated = new Map();
  /** @type {Set<string>} */
  #contested = new Set();

  /** @param {Entry[]} roll @param {Member[]} members */
  constructor(roll, members) {
    this.entries = roll.map(placed);
    this.lines = members.map(placed);
    this.#byLikeness(({ number, name, email }) => folded(`${number}\n${name}\n${email}`), true);
    const identical = new Set(this.pairs.keys());
    this.#contested = this.#contestedNumbers();
    for (const [likeness, needsSameNumbers] of RENUMBERED) this.#byLikeness(likeness, needsSameNumbers);
    const renumbered = new Set([...this.pairs.keys()].filter((line) => !identical.has(line)));
    this.#byRule(roll);
    this.certain = new Set([...this.pairs.keys()].filter((line) => !renumbered.has(line)));
    for (const [likeness, needsSameNumbers] of LIKENESSES) this.#byLikeness(likeness, needsSameNumbers);
    this.#byPartsOfNames();
    if (!renumbered.size) this.#byNumbers(roll);
  }

  /** @param {number} line @param {number} entry */
  #pair(line, entry) {
    this.pairs.set(line, entry);
    this.taken.add(entry);
  }

  #openLines() {
    return [...this.lines.keys()].filter((line) => !this.pairs.has(line) && !this.repeated.has(line));
  }

  #openNumberedEntries() {
    return this.entries.filter(({ number, place }) => number && !this.taken.has(place));
  }

  /** Those that the roll and the list may give to different people. They tell nobody apart. */
  #contestedNumbers() {
    const holders = new Map(this.#openNumberedEntries().map((who) => [unpadded(who.number), who]));
    const contested = new Set();
    for (const member of this.#openLines().map((line) => this.lines[line])) {
      const holder = holders.get(unpadded(member.number));
      if (holder && (areDifferent(folded(holder.name), folded(member.name)) || !isRecognised(holder, member)))
        contested.add(unpadded(member.number));
    }
    return contested;
  }

  /** @param {Entry[]} roll */
  #byRule(roll) {
    /** @type {Register<Named & {place: number}>[]} */
    const [current, former] = [new Register(), new Register()];
    for (const [place, entry] of roll.entries()) {
      if (!this.taken.has(place)) current.add(this.entries[place]);
      for (const earlier of entry.former) former.add({ ...identityOf(earlier), place });
    }
    const lacksNumber = (/** @type {number} */ line) => Number(!this.lines[line].number);
    for (const line of this.#openLines().sort((one, other) => lacksNumber(one) - lacksNumber(other))) {
      const member = this.lines[line];
      const found = current.find(member, (entry) => !this.taken.has(entry.place) && isRecognised(entry, member));
      if (found) this.#pair(line, found.place);
    }
    for (const line of this.#openLines()) {
      const found = former.find(this.lines[line], (earlier) => this.#had(roll[earlier.place], earlier, line));
      if (found && this.taken.has(found.place)) this.repeated.set(line, found.place);
      else if (found) this.#pair(line, found.place);
    }
  }

  /**
   * Whether the line has the `earlier` details of this entry. A list may have changed one person into another.
   * @param {Entry} entry @param {Named & {place: number}} earlier @param {number} line
   */
  #had(entry, earlier, line) {
    const member = this.lines[line];
    if (!(earlier.name && member.name)) return !areDifferent(earlier.email, member.email);
    const stays = this.taken.has(earlier.place) || wasCorrected(entry, "name", member.name);
    return earlier.name === folded(member.name) && (stays || mayBeSame(this.entries[earlier.place], member));
  }

  /**
   * Only where one line and one entry are left that are alike.
   * @param {(who: Named) => string} likeness @param {boolean} needsSameNumbers
   */
  #byLikeness(likeness, needsSameNumbers) {
    const openEntries = [...this.entries.keys()].filter((place) => !this.taken.has(place));
    const entries = unique(openEntries, (place) => likeness(this.entries[place]));
    for (const [key, line] of unique(this.#openLines(), (place) => likeness(this.lines[place]))) {
      const entry = entries.get(key);
      if (!key || entry === undefined) continue;
      const numbers = [unpadded(this.lines[line].number), unpadded(this.entries[entry].number)];
      const differ = areDifferent(numbers[0], numbers[1]) && !numbers.some((number) => this.#contested.has(number));
      if (!(needsSameNumbers && differ)) this.#pair(line, entry);
    }
  }

  /** Such as an initial, or a further title. Again only where there is no choice. */
  #byPartsOfNames() {
    const entries = new Lookalikes(this.entries.filter(({ place }) => !this.taken.has(place)));
    const candidates = this.#openLines().flatMap((line) => {
      const alike = entries.alike(this.lines[line]);
      return alike.map(({ place }) => ({ line, place, isOnly: alike.length === 1 }));
    });
    for (const at of unique([...candidates.keys()], (key) => String(candidates[key].place)).values()) {
      if (candidates[at].isOnly) this.#pair(candidates[at].line, candidates[at].place);
    }
  }

  /** Such as after a marriage. Not for somebody who has voted, because a newcomer would then get no vote. @param {Entry[]} roll */
  #byNumbers(roll) {
    const holders = new Map(this.#openNumberedEntries().map((who) => [folded(who.number), who]));
    for (const line of this.#openLines()) {
      const holder = holders.get(folded(this.lines[line].number));
      holders.delete(folded(this.lines[line].number));
      if (!holder || roll[holder.place].status === "began") continue;
      if (mayBeSame(holder, this.lines[line])) this.#pair(line, holder.place);
    }
  }
}

/** The places whose key no other has. @param {number[]} places @param {(place: number) => string} keyOf */
function unique(places, keyOf) {
  /** @type {Map<string, number>} */
  const found = new Map();
  const repeated = new Set();
  for (const place of places) {
    const key = keyOf(place);
    if (found.has(key)) repeated.add(key);
    found.set(key, place);
  }
  for (const key of repeated) found.delete(key);
  return found;
}

/**
 * What the list does not have stays as it is: a member's number or name, and addresses, groups or weights if no line
 * has any.
 * @param {Entry[]} roll
 * @param {Member[]} members
 * @param {boolean} [hasWeights] It has a column of weights, even if all are 1.
 * @param {string[]} [faulty] Its unreadable lines.
 * @returns {Comparison}
 */
export function compare(roll, members, hasWeights = false, faulty = []) {
  const pairing = new Pairing(roll, members);
  const columns = {
    email: members.some(({ email }) => email),
    group: members.some(({ group }) => group),
    weight: hasWeights || members.some(({ weight }) => weight !== 1),
  };
  /** @type {Comparison} */
  const found = { new: [], changed: [], gone: [], outdated: [], unchanged: 0, doubts: [], unread: [] };
  for (const [line, member] of members.entries()) {
    const place = pairing.pairs.get(line);
    if (place === undefined) {
      const repeated = pairing.repeated.get(line);
      if (repeated === undefined) found.new.push(member);
      else found.outdated.push({ entry: roll[repeated], member });
      continue;
    }
    const entry = roll[place];
    const fields = differing(entry, member, columns);
    const corrected = DETAILS.filter((name) => name in fields && wasCorrected(entry, name, member[name]));
    if (corrected.length) found.outdated.push({ entry, member });
    for (const name of corrected) delete fields[name];
    if (Object.keys(fields).length) found.changed.push({ entry, member, fields, isGuess: !pairing.certain.has(line) });
    else if (!corrected.length) found.unchanged += 1;
  }
  const unread = new FaultyLines(faulty);
  const kept = pairing.entries.filter((who) => !pairing.taken.has(who.place) && unread.mayName(who));
  for (const { place } of kept) pairing.taken.add(place);
  found.unread = kept.map(({ place }) => roll[place]);
  found.gone = roll.filter((_, place) => !pairing.taken.has(place));
  if (found.new.length) found.doubts = doubtsAbout(found.new, roll, pairing, columns);
  return found;
}

/** @param {Entry} entry @param {keyof Details} name @param {string} value */
const wasCorrected = ({ former }, name, value) =>
  former.some((earlier) => (earlier.corrected?.includes(name) ?? true) && identityOf(earlier)[name] === folded(value));

/**
 * Somebody who has voted comes first, because then the answer decides about a second vote. If the list lacks them, they
 * may be on it under any number.
 * @param {Member[]} members @param {Entry[]} roll @param {Pairing} pairing @param {Record<string, boolean>} columns
 * @returns {ChangedMember[]}
 */
function doubtsAbout(members, roll, { entries, taken }, columns) {
  const everybody = new Lookalikes(entries);
  const began = entries.filter(({ place }) => roll[place].status === "began");
  const unnumbered = began.filter(({ place }) => !taken.has(place)).map((who) => ({ ...who, number: "" }));
  const voted = new Lookalikes([...began, ...unnumbered]);
  const gone = new Lookalikes(entries.filter(({ place }) => !taken.has(place)));
  /** @type {Register<Named & {place: number}>} */
  const holders = new Register();
  for (const [place, entry] of roll.entries())
    for (const details of [entry, ...entry.former]) holders.add(placed(details, place));
  return members.flatMap((member) => {
    // Without two names to compare, the leader takes the line for whoever has had its number.
    const nameless = holders.find(
      member,
      ({ number, name }) => Boolean(number && member.number) && !(name && member.name),
    );
    const other = voted.sharing(member)[0] ?? everybody.alike(member)[0] ?? gone.sharing(member)[0] ?? nameless;
    const entry = other && roll[other.place];
    return entry ? { entry, member, fields: differing(entry, member, columns), isGuess: true } : [];
  });
}

/**
 * @param {Entry} entry @param {Member} member @param {Record<string, boolean>} columns
 * @returns {Record<string, string | number>}
 */
function differing(entry, member, columns) {
  const names = /** @type {const} */ ([...DETAILS, "group"]).filter(
    (name) => (member[name] || columns[name]) && folded(member[name]) !== folded(entry[name] ?? ""),
  );
  const fields = Object.fromEntries(names.map((name) => [name, member[name]]));
  return columns.weight && member.weight !== entry.weight ? { ...fields, weight: member.weight } : fields;
}

// A member as a list names one, and when two lines mean the same member.

/**
 * What is not known is empty. `email` is in its one spelling, and `written` as the list has it. `postal`: the lines of
 * the postal address, for letters; no server is told them. `also`: the further lines of this member, whose weights are
 * part of `weight`. `distinct`: somebody has said that this is another person than those whom it resembles.
 * @typedef {{line: number, number: string, name: string, email: string, written: string, weight: number, group: string,
 *   postal: string[], also: number[], distinct?: boolean}} Member
 */

export const LONGEST_NUMBER = 64;
export const LONGEST_NAME = 200;
export const LONGEST_GROUP = 200;

export const isAscii = (text) => !/[^\0-~]/u.test(text);

/** The same for all spellings of a name or a number that differ only in case, such as Strauß and STRAUSS. */
export const folded = (text) =>
  isAscii(text) ? text.toLowerCase() : text.normalize("NFKC").toUpperCase().toLowerCase().replaceAll("i\u0307", "i");

/** @template T @param {T[]} items @param {(item: T) => unknown} fits */
export const count = (items, fits) => items.filter(fits).length;

/** Number, name and address, as far as they are known. */
export const labelOf = ({ number, name, email }) => [number, name, email].filter(Boolean).join(" ");

const searchable = (text) =>
  text
    .normalize("NFKD")
    .replace(/[\u0300-\u036f]/g, "")
    .toUpperCase();

/** A test whether number, name and address have all these words, in whatever case and with whatever accents. */
export function searchFor(text) {
  const words = searchable(text).split(/\s+/).filter(Boolean);
  return (member) => {
    const label = searchable(labelOf(member));
    return words.every((word) => label.includes(word));
  };
}

/** @typedef {{number: string, name: string, email: string}} Named */

/**
 * Finds a member again, as `voting/identity.py` does. Numbers decide, if both have one. Otherwise it is the same member
 * if the address is the same and the names do not differ; or, without an address, if the name is the same.
 * @template {Named} [T=Member]
 */
export class Register {
  /** @type {Map<string, T[]>} */
  #byNumber = new Map();
  /** By address, then by name. @type {Map<string, Map<string, T[]>>} */
  #numbered = new Map();
  /** @type {Map<string, Map<string, T[]>>} */
  #unnumbered = new Map();

  /** @param {T} member */
  add(member) {
    const [number, name, email] = [folded(member.number), folded(member.name), member.email.toLowerCase()];
    if (number) this.#byNumber.set(number, [...(this.#byNumber.get(number) ?? []), member]);
    if (!email && !name) return;
    const byEmail = number ? this.#numbered : this.#unnumbered;
    const byName = byEmail.get(email) ?? new Map();
    byEmail.set(email, byName.set(name, byName.get(name) ?? []));
    byName.get(name).push(member);
  }

  /** The closest that `is` accepts. @param {Named} member @param {(found: T) => boolean} is @returns {T | undefined} */
  find(member, is = () => true) {
    for (const found of this.#matches(member)) if (is(found)) return found;
    return undefined;
  }

  /** @param {Named} member */
  *#matches(member) {
    const [number, name, email] = [folded(member.number), folded(member.name), member.email.toLowerCase()];
    yield* this.#byNumber.get(number) ?? [];
    const tables = number ? [this.#unnumbered] : [this.#unnumbered, this.#numbered];
    const mailboxes = tables.flatMap((table) => table.get(email) ?? []);
    for (const byName of mailboxes) yield* byName.get(name) ?? [];
    for (const byName of email ? mailboxes : []) {
      for (const other of name ? [""] : byName.keys()) if (other !== name) yield* byName.get(other) ?? [];
    }
  }
}

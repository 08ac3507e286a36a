// @ts-check
// A list beside the roll: who is new, who has changed and who is gone, and which of that the organiser accepts.

import { labelledAsOnRoll } from "../../lists/checking/labels.mjs";
import { compare } from "../../lists/comparison.mjs";
import { labelOf } from "../../lists/members.mjs";
import { numberOf, planNumbers } from "../../lists/renumbering.mjs";
import { asWritten, button, choice, notice, progress } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { locale, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { lacksNames, someOf } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { readProxies } from "./proxy-list.mjs";
import { rollVersion } from "./roll-sending.mjs";

/**
 * @import { ChangedMember, Comparison, Entry } from "../../lists/comparison.mjs"
 * @import { Member } from "../../lists/members.mjs"
 */

/** A larger roll is read only on request. */
const MAX_COMPARED_UNASKED = 10_000;
/** More than these can be answered all at once. */
const FEW_QUESTIONS = 5;
const FIRST_LINES = 20;
const DETAILS = ["number", "name", "email"];

export class RollComparison {
  /** `inProxies`: the ids of those who gave a proxy or hold one. @type {{version: number, voters: Entry[], inProxies: Set<string>} | null} */
  #roll = null;
  /** It stays after a failure, so that only a button tries again. @type {{hasFailed?: boolean} | null} */
  #attempt = null;
  /** By the voters of a list. @type {WeakMap<Member[], Comparison>} */
  #compared = new WeakMap();
  /** The keys of what is not ticked. @type {Set<string>} */
  #declined = new Set();
  /** For each line that resembles a voter, by its label: whether it is another person. @type {Map<string, boolean>} */
  #answers = new Map();
  /** How many lines of each part are shown, once more were asked for. @type {Map<string, number>} */
  #shown = new Map();

  /** @param {import("../desk.mjs").Desk} desk @param {import("./unsent-list.mjs").UnsentList} list */
  constructor(desk, list) {
    this.desk = desk;
    this.list = list;
  }

  /** The roll has changed. What was ticked stays for those who are still on it. */
  forget() {
    [this.#roll, this.#attempt, this.#compared] = [null, null, new WeakMap()];
  }

  async #load() {
    const { desk } = this;
    const attempt = { hasFailed: false };
    this.#attempt = attempt;
    try {
      if (lacksNames(desk)) await desk.codes.need();
      const version = await rollVersion(desk);
      const [voters, given] = await Promise.all([wholeRoll(desk), readProxies(desk)]);
      const inProxies = new Set(given?.proxies.flatMap(({ member, holder }) => [member.id, holder.id]));
      if (this.#attempt === attempt) this.#roll = { version, voters, inProxies };
    } catch (error) {
      attempt.hasFailed = true;
      throw error;
    }
  }

  /** @param {ChangedMember} likeness */
  #isAnother = ({ member }) => this.#answers.get(labelOf(member));

  /** With the answers applied. `open` has the doubts without one. Null until the roll is read. */
  get #found() {
    const { voters: members, result } = this.list;
    if (!this.#roll) return null;
    const { voters: roll } = this.#roll;
    const found =
      this.#compared.get(members) ??
      compare(roll, labelledAsOnRoll(members, roll), result.hasWeights, result.faultyTexts);
    this.#compared.set(members, found);
    const apart = found.changed.filter((change) => change.isGuess && this.#isAnother(change));
    const others = [...found.doubts.filter(this.#isAnother), ...apart].map(({ member }) => ({
      ...member,
      distinct: true,
    }));
    const same = found.doubts.filter((doubt) => this.#isAnother(doubt) === false && found.gone.includes(doubt.entry));
    const corrections = new Map(same.map((doubt) => [doubt.entry, { ...doubt, isGuess: false }]));
    const doubtful = new Set(found.doubts.map(({ member }) => member));
    return {
      ...found,
      open: found.doubts.filter((doubt) => this.#isAnother(doubt) === undefined),
      new: [...found.new.filter((member) => !doubtful.has(member)), ...others],
      changed: [...found.changed, ...corrections.values()],
      gone: [...found.gone.filter((entry) => !corrections.has(entry)), ...apart.map(({ entry }) => entry)],
    };
  }

  get unchanged() {
    return this.#found?.unchanged ?? 0;
  }

  /** What replacing the roll would do. Null while that needs the roll or an answer. @returns {import("./roll-sending.mjs").Changes | null} */
  get changes() {
    const found = this.#found;
    if (!found) return this.desk.election.roll_size ? null : { add: this.list.voters, change: [], remove: [] };
    if (found.open.length) return null;
    const { add, change, remove } = this.#accepted(found);
    return { version: this.#roll?.version, add, change, remove };
  }

  /** What is ticked and possible. The lines in `blocked` need the number of a voter who keeps it. @param {Comparison} found */
  #accepted(found) {
    const added = found.new.filter((member) => !this.#declined.has(labelOf(member)));
    const changed = found.changed
      .filter(({ entry }) => !this.#declined.has(entry.id))
      .map((change) => ({ ...change, fields: this.#possible(change).fields }));
    const gone = new Set(found.gone.filter((entry) => !this.#whyStays(entry) && !this.#declined.has(entry.id)));
    const staying = (this.#roll?.voters ?? []).filter((entry) => !gone.has(entry));
    const { ordered, kept } = planNumbers(staying, changed, this.desk.mails);
    const renumbered = ordered.filter(({ fields }) => "number" in fields).map(({ member }) => member);
    const blocked = new Set([...added, ...renumbered].filter((member) => kept.has(numberOf(member))));
    const change = ordered
      .map(({ entry, member, fields }) => {
        const { number, ...others } = fields;
        return { entry, fields: blocked.has(member) ? others : fields };
      })
      .filter(({ fields }) => Object.keys(fields).length);
    return { add: added.filter((member) => !blocked.has(member)), change, remove: [...gone], blocked: [...blocked] };
  }

  /** Those who can be added while the rest of the roll stays as it is. @param {Member[]} members */
  withFreeNumbers(members) {
    const numbers = new Set(this.#roll?.voters.map(numberOf));
    return members.filter((member) => !member.number || !numbers.has(numberOf(member)));
  }

  /** Whether the list looks like a whole roll, and not like some more voters. */
  get isReplacement() {
    const found = this.#found;
    return Boolean(found && 2 * found.gone.length <= this.desk.election.roll_size);
  }

  /** Why a voter cannot be taken off the roll, or "". @param {Entry} entry */
  #whyStays({ id, status }) {
    if (status === "began") return t("compare.began");
    return this.#roll?.inProxies.has(id) ? t("compare.proxy") : "";
  }

  /** What the election still lets change, and why not the rest. @param {ChangedMember} change */
  #possible(change) {
    const { entry, fields, isGuess } = change;
    const details = Object.entries(fields).filter(([name]) => DETAILS.includes(name));
    // Other details make a new entry on the roll, and take the old one off.
    const isReplaced = details.length > 0 && this.desk.mails;
    if (isGuess && this.#isAnother(change)) return { fields: {}, obstacle: "" };
    if ((isReplaced || entry.status === "began") && this.#whyStays(entry))
      return { fields: {}, obstacle: this.#whyStays(entry) };
    if (this.desk.election.status === "draft") return { fields, obstacle: "" };
    if (isReplaced && entry.key) return { fields: {}, obstacle: t("compare.bound") };
    const obstacle = details.length < Object.keys(fields).length ? t("compare.fixed") : "";
    return { fields: Object.fromEntries(details), obstacle };
  }

  view() {
    const { desk, isReplacement } = this;
    const found = this.#found;
    if (!found) return desk.election.roll_size ? this.#reading() : nothing;
    /** @param {string} key @param {Entry[]} voters */
    const kept = (key, voters) =>
      voters.length ? notice({ title: t(key, { count: voters.length }), text: asWritten(someOf(voters)) }) : nothing;
    const outdated = found.outdated.map(({ entry }) => entry);
    const blocked = found.open.length ? [] : this.#accepted(found).blocked;
    return html`
      <section class="comparison" aria-labelledby="comparison-title">
        <h2 id="comparison-title">${t("compare.title")}</h2>
        ${found.unchanged ? html`<p>${t("compare.unchanged", { count: found.unchanged })}</p>` : nothing}
        ${kept("compare.outdated", outdated)} ${kept("compare.unread", found.unread)}
        ${this.#part("doubts", found.doubts, true, (doubt) => this.#question(doubt))}
        ${found.open.length > FEW_QUESTIONS ? html`<p>${button(t("compare.doubts.all"), { onClick: () => this.#answer(found.open, true) })}</p>` : nothing}
        ${this.#part("new", found.new, isReplacement, (member) => this.#tick(labelOf(member), member))}
        ${this.#part("changed", found.changed, true, (change) => this.#change(change))}
        ${this.#part("gone", found.gone, isReplacement, (entry) => this.#tick(entry.id, entry, this.#whyStays(entry)))}
        ${found.open.length ? notice({ kind: "warn", text: t("compare.answer") }) : nothing}
        ${blocked.length ? notice({ kind: "warn", title: t("compare.taken", { count: blocked.length }), text: asWritten(someOf(blocked)) }) : nothing}
      </section>
    `;
  }

  #reading() {
    const { desk } = this;
    const update = () => desk.page.update();
    if (!this.#attempt && desk.election.roll_size <= MAX_COMPARED_UNASKED && !lacksNames(desk))
      this.#load().then(update, update);
    if (this.#attempt && !this.#attempt.hasFailed) return progress({ label: t("compare.reading") });
    return html`<p>${button(t("compare.go"), { kind: "main", onClick: () => desk.try(() => this.#load()) })}</p>`;
  }

  /** @template T @param {string} name @param {T[]} items @param {boolean} isOpen @param {(item: T) => unknown} line */
  #part(name, items, isOpen, line) {
    if (!items.length) return nothing;
    const count = this.#shown.get(name) ?? (isOpen ? FIRST_LINES : 0);
    const more = this.desk.updating(() => this.#shown.set(name, 5 * count || FIRST_LINES));
    const link = items.length > count ? linkButton(t(count ? "roll.more" : "compare.show"), more) : nothing;
    return html`<div id="compare-${name}">
      <div class="split"><h3>${t(`compare.${name}`, { count: items.length })}</h3>${count ? nothing : link}</div>
      ${name === "new" || !count ? nothing : html`<p class="hint">${t(`compare.${name}.hint`)}</p>`}
      ${items.slice(0, count).map(line)} ${count ? link : nothing}
    </div>`;
  }

  /** @param {ChangedMember} doubt */
  #question(doubt) {
    const { member, entry } = doubt;
    const chosen = this.#isAnother(doubt) ? "another" : this.#isAnother(doubt) === false && "same";
    const answer = (/** @type {string} */ value) => this.#answer([doubt], value === "another");
    const name = `doubt-${member.line}-${labelOf(member)}`;
    const hint = t(entry.status === "began" ? "compare.doubt.voted" : "compare.doubt", { name: labelOf(entry) });
    return html`<fieldset class="doubt"><legend>${asWritten(labelOf(member))}</legend>
      <p class="hint">${hint}</p>${radioButtons(name, menu("compare", ["same", "another"]), chosen, answer)}</fieldset>`;
  }

  /** @param {ChangedMember[]} doubts @param {boolean} isAnother */
  #answer(doubts, isAnother) {
    for (const { member } of doubts) this.#answers.set(labelOf(member), isAnother);
    this.desk.problem = null;
    this.desk.page.update();
  }

  /** @param {string} key @param {Member | Entry} person */
  #tick(key, person, about = "", disabled = Boolean(about)) {
    const onChange = this.desk.updating((isTicked) => this.#declined[isTicked ? "delete" : "add"](key));
    const [label, checked] = [asWritten(labelOf(person) || key), !disabled && !this.#declined.has(key)];
    return choice({ type: "checkbox", name: "accepted", value: key, label, about, checked, disabled, onChange });
  }

  /** @param {ChangedMember} change */
  #change(change) {
    const { entry, fields, isGuess } = change;
    const possible = this.#possible(change);
    const steps = Object.entries(fields).map(([name, value]) =>
      t(`compare.field.${name}`, { before: shown(Reflect.get(entry, name)), after: shown(value) }),
    );
    const onChange = (/** @type {boolean} */ isTicked) => this.#answer([change], isTicked);
    const [label, checked] = [t("compare.another"), this.#isAnother(change)];
    const about = [steps.join("; "), possible.obstacle].filter(Boolean).join(". ");
    return html`${this.#tick(entry.id, entry, about, !Object.keys(possible.fields).length)}
      ${isGuess ? html`<div class="another">${choice({ type: "checkbox", name: "another", value: entry.id, label, checked, onChange })}</div>` : nothing}`;
  }
}

/** @param {string | number | null} value */
const shown = (value) =>
  typeof value === "number" ? value.toLocaleString(locale(), { maximumFractionDigits: 9 }) : value || t("compare.none");

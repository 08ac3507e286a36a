// @ts-check
// A list beside the roll: who is new, who has changed and who is gone, and which of that the organiser accepts.

import { compare } from "../../lists/comparison.mjs";
import { labelOf } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, choice, notice, progress } from "../../ui/components.mjs";
import { locale, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../codes/names.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { wholeRoll } from "./roll-pages.mjs";
import { rollVersion } from "./roll-sending.mjs";

/**
 * @typedef {import("../../lists/comparison.mjs").Comparison} Comparison
 * @typedef {import("../../lists/comparison.mjs").ChangedMember} ChangedMember
 * @typedef {import("../../lists/comparison.mjs").Entry} Entry
 * @typedef {import("../../lists/members.mjs").Member} Member
 * @typedef {{version: number, add: Member[], change: ChangedMember[], remove: Entry[]}} Accepted
 */

/** A larger roll is read only on request. */
const MAX_COMPARED_UNASKED = 10_000;
const SHOWN = 20;
/** More than these can be answered all at once. */
const FEW_QUESTIONS = 5;
const DETAILS = ["number", "name", "email"];

export class RollComparison {
  /** `inProxies`: the ids of those who gave a proxy or hold one. @type {{version: number, voters: Entry[], inProxies: Set<string>} | null} */
  #roll = null;
  /** @type {Promise<void> | null} */
  #loading = null;
  #hasFailed = false;
  /** @type {{members: Member[], size: number, found: Comparison} | null} */
  #compared = null;
  /** The keys of what is not ticked. @type {Set<string>} */
  #declined = new Set();
  /** The voters who only look like a line of the list. @type {Set<string>} */
  #others = new Set();
  /** For each doubtful line, by its label: whether it is another person. @type {Map<string, boolean>} */
  #answers = new Map();
  #shown = SHOWN;

  /** @param {import("../desk.mjs").Desk} desk @param {import("./list-field.mjs").ListField} list */
  constructor(desk, list) {
    this.desk = desk;
    this.list = list;
  }

  /** The roll has changed. What was ticked stays for those who are still on it. */
  forget() {
    this.#roll = this.#loading = this.#compared = null;
    this.#hasFailed = false;
  }

  get #isSmall() {
    return this.desk.election.roll_size <= MAX_COMPARED_UNASKED;
  }

  /** Reads a small roll, if that has not happened yet. Throws Stopped, Refused, NoAnswer. */
  async prepare() {
    if (this.desk.election.roll_size && this.#isSmall) await this.#load();
  }

  /** A list must not put back whom another organiser has just taken off. Throws Stopped, Refused, NoAnswer. */
  async requireCurrent() {
    const compared = this.#roll?.version;
    if (compared !== undefined && compared !== (await rollVersion(this.desk)))
      throw new Stopped(t("refused.RollChanged"));
  }

  async #load() {
    if (lacksNames(this.desk)) await this.desk.codes.need();
    const read = async () => {
      const version = await rollVersion(this.desk);
      const voters = await wholeRoll(this.desk);
      const inProxies = await membersInProxies(this.desk);
      if (this.#loading === loading) this.#roll = { version, voters, inProxies };
    };
    /** @type {Promise<void>} */
    const loading = this.#loading ?? read();
    this.#loading = loading;
    await loading.catch((error) => {
      [this.#loading, this.#hasFailed] = [null, true];
      throw error;
    });
  }

  /** Null until the roll is read. @returns {Comparison | null} */
  get found() {
    const { voters: members, reading } = this.list;
    if (!this.#roll || !members.length) return null;
    if (this.#compared?.members !== members || this.#compared.size !== members.length) {
      const found = compare(this.#roll.voters, members, Boolean(reading.roles.weight));
      this.#compared = { members, size: members.length, found };
    }
    const { found } = this.#compared;
    const apart = found.changed.filter((one) => this.#isAnother(one));
    const same = found.doubts.filter(({ member }) => this.#answers.get(labelOf(member)) === false);
    const corrections = new Map(
      same.filter(({ entry }) => found.gone.includes(entry)).map((doubt) => [doubt.entry, doubt]),
    );
    const notAdded = new Set([...same, ...this.#open(found)].map(({ member }) => member));
    return {
      ...found,
      new: [...found.new.filter((member) => !notAdded.has(member)), ...apart.map(({ member }) => member)],
      changed: [...found.changed, ...[...corrections.values()].map((doubt) => ({ ...doubt, isGuess: false }))],
      gone: [...found.gone.filter((entry) => !corrections.has(entry)), ...apart.map(({ entry }) => entry)],
    };
  }

  /** @param {Comparison} found */
  #open({ doubts }) {
    return doubts.filter(({ member }) => !this.#answers.has(labelOf(member)));
  }

  /** Nothing is sent while a line may be somebody on the roll, and nobody has said whether it is. */
  get isUnanswered() {
    const { found } = this;
    return Boolean(found && this.#open(found).length);
  }

  /** The lines as they are sent: those that were said to be other persons tell the nodes so. @param {Member[]} members */
  answered(members) {
    const { changed = [], doubts = [] } = this.found ?? {};
    const others = [
      ...changed.filter((change) => this.#isAnother(change)),
      ...doubts.filter(({ member }) => this.#answers.get(labelOf(member))),
    ];
    const distinct = new Set(others.map(({ member }) => member));
    return members.map((member) => (distinct.has(member) ? { ...member, distinct: true } : member));
  }

  /** @param {ChangedMember} difference */
  #isAnother({ entry, isGuess }) {
    return isGuess && this.#others.has(entry.id);
  }

  /** The lines that would give somebody on the roll a second vote, and those that are not ticked. */
  get withheld() {
    const { found } = this;
    if (!found) return new Set();
    const alike = found.changed.filter((one) => one.isGuess && !this.#isAnother(one));
    const declined = found.new.filter((member) => this.#declined.has(labelOf(member)));
    const doubts = found.doubts.filter(({ member }) => !this.#answers.get(labelOf(member)));
    return new Set([...[...alike, ...doubts, ...found.outdated].map(({ member }) => member), ...declined]);
  }

  /** What replacing the roll would do. @returns {Accepted | null} */
  get accepted() {
    const { found } = this;
    if (!found || !this.#roll) return null;
    const change = found.changed
      .filter((one) => !this.#isAnother(one) && !this.#declined.has(one.entry.id))
      .map((one) => ({ ...one, fields: this.#possible(one).fields }));
    return {
      version: this.#roll.version,
      add: this.answered(found.new.filter((member) => !this.#declined.has(labelOf(member)))),
      change: change.filter(({ fields }) => Object.keys(fields).length),
      remove: found.gone.filter((entry) => !this.#whyStays(entry) && !this.#declined.has(entry.id)),
    };
  }

  /** Whether the list looks like a whole roll, and not like some more voters. */
  get isWhole() {
    return Boolean(this.found && this.found.gone.length * 2 <= (this.#roll?.voters.length ?? 0));
  }

  /** What the election still lets change, and why not the rest. @param {ChangedMember} difference */
  #possible({ entry, fields }) {
    const details = Object.entries(fields).filter(([name]) => DETAILS.includes(name));
    // Other details make a new entry on the roll, and take the old one off.
    if (details.length && this.desk.mails && this.#whyStays(entry))
      return { fields: {}, obstacle: this.#whyStays(entry) };
    if (this.desk.election.status === "draft") return { fields, obstacle: "" };
    if (entry.status === "began") return { fields: {}, obstacle: t("compare.began") };
    if (details.length && entry.key && this.desk.mails) return { fields: {}, obstacle: t("compare.bound") };
    const obstacle = details.length < Object.keys(fields).length ? t("compare.fixed") : "";
    return { fields: Object.fromEntries(details), obstacle };
  }

  view() {
    const { desk, found } = this;
    if (!desk.election.roll_size || !this.list.voters.length) return nothing;
    if (found) return this.#comparison(found);
    if (!this.#loading && (this.#hasFailed || !this.#isSmall || lacksNames(desk))) {
      return html`<p>${button(t("compare.go"), { busy: desk.busy, onClick: () => desk.try(() => this.#load()) })}</p>`;
    }
    const update = () => desk.page.update();
    if (!this.#loading) this.#load().then(update, update);
    return progress({ label: t("compare.reading") });
  }

  /** @param {Comparison} found */
  #comparison(found) {
    const kept = found.outdated.slice(0, SHOWN).map(({ entry }) => labelOf(entry));
    const outdated = {
      title: t("compare.outdated", { count: found.outdated.length }),
      text: asWritten(kept.join(", ")),
    };
    return html`
      <section class="comparison" aria-labelledby="comparison-title">
        <h2 id="comparison-title">${t("compare.title")}</h2>
        ${found.unchanged ? html`<p>${t("compare.unchanged", { count: found.unchanged })}</p>` : nothing}
        ${kept.length ? notice(outdated) : nothing}
        ${this.#part("doubts", found.doubts, true, (doubt) => this.#question(doubt))}
        ${
          this.#open(found).length > FEW_QUESTIONS
            ? html`<p>${button(t("compare.doubts.all"), { onClick: () => this.#answer(this.#open(found), true) })}</p>`
            : nothing
        }
        ${this.#part("new", found.new, this.isWhole, (member) => this.#tick(labelOf(member), labelOf(member)))}
        ${this.#part("changed", found.changed, true, (one) => this.#change(one))}
        ${this.#part("gone", found.gone, this.isWhole, (entry) => this.#removal(entry))}
      </section>
    `;
  }

  /** @template T @param {string} name @param {T[]} items @param {boolean} isOpen @param {(item: T) => unknown} line */
  #part(name, items, isOpen, line) {
    if (!items.length) return nothing;
    const more = () => {
      this.#shown *= 5;
      this.desk.page.update();
    };
    return html`<details id="compare-${name}" ?open=${isOpen}>
      <summary>${t(`compare.${name}`, { count: items.length })}</summary>
      ${name === "new" ? nothing : html`<p class="hint">${t(`compare.${name}.hint`)}</p>`}
      ${items.slice(0, this.#shown).map(line)}
      ${items.length > this.#shown ? button(t("roll.more"), { kind: "quiet", onClick: more }) : nothing}
    </details>`;
  }

  /** @param {ChangedMember} doubt */
  #question(doubt) {
    const { member, entry } = doubt;
    const option = (/** @type {boolean} */ isAnother) =>
      choice({
        name: `doubt-${member.line}-${member.email}`,
        value: isAnother ? "another" : "same",
        label: t(isAnother ? "compare.another" : "compare.same"),
        checked: this.#answers.get(labelOf(member)) === isAnother,
        onChange: () => this.#answer([doubt], isAnother),
      });
    const hint = t(entry.status === "began" ? "compare.doubt.voted" : "compare.doubt", { name: labelOf(entry) });
    return html`<fieldset class="doubt"><legend>${asWritten(labelOf(member))}</legend>
      <p class="hint">${hint}</p>${option(false)}${option(true)}</fieldset>`;
  }

  /** @param {ChangedMember[]} doubts @param {boolean} isAnother */
  #answer(doubts, isAnother) {
    for (const { member } of doubts) this.#answers.set(labelOf(member), isAnother);
    this.desk.problem = null;
    this.desk.page.update();
  }

  /** @param {string} key @param {string} label @param {unknown} [about] */
  #tick(key, label, about = "", disabled = false) {
    const onChange = (/** @type {boolean} */ isTicked) => this.#mark(this.#declined, key, !isTicked);
    const checked = !disabled && !this.#declined.has(key);
    return choice({
      type: "checkbox",
      name: "accepted",
      value: key,
      label: asWritten(label),
      about,
      checked,
      disabled,
      onChange,
    });
  }

  /** @param {Set<string>} marks @param {string} key @param {boolean} isMarked */
  #mark(marks, key, isMarked) {
    if (isMarked) marks.add(key);
    else marks.delete(key);
    this.desk.page.update();
  }

  /** @param {Entry} entry */
  #removal(entry) {
    const reason = this.#whyStays(entry);
    return this.#tick(entry.id, labelOf(entry) || entry.id, reason, Boolean(reason));
  }

  /** Why a voter cannot be taken off the roll, or "". @param {Entry} entry */
  #whyStays({ id, status }) {
    if (status === "began") return t("compare.began");
    return this.#roll?.inProxies.has(id) ? t("compare.proxy") : "";
  }

  /** @param {ChangedMember} difference */
  #change(difference) {
    const { entry, fields, isGuess } = difference;
    const possible = this.#possible(difference);
    const steps = Object.entries(fields).map(([name, value]) =>
      t(`compare.field.${name}`, {
        before: shown(entry[/** @type {Exclude<keyof Entry, "former">} */ (name)]),
        after: shown(value),
      }),
    );
    const isOff = this.#isAnother(difference) || !Object.keys(possible.fields).length;
    const another = choice({
      ...{ type: "checkbox", name: "another", value: entry.id, label: t("compare.another") },
      ...{ checked: this.#isAnother(difference), onChange: (is) => this.#mark(this.#others, entry.id, is) },
    });
    const about = [steps.join("; "), possible.obstacle].filter(Boolean).join(". ");
    return html`${this.#tick(entry.id, labelOf(entry), about, isOff)}
      ${isGuess ? html`<div class="another">${another}</div>` : nothing}`;
  }
}

/** @param {import("../desk.mjs").Desk} desk @returns {Promise<Set<string>>} */
async function membersInProxies(desk) {
  if (!desk.election.proxies) return new Set();
  /** @type {import("#api").Schemas["CommitteeProxyList"]} */
  const { proxies } = await api.get(`${desk.path}/proxies`);
  return new Set(proxies.flatMap(({ member, holder }) => [member.id, holder.id]));
}

/** @param {string | number | null} value */
const shown = (value) =>
  typeof value === "number" ? value.toLocaleString(locale(), { maximumFractionDigits: 9 }) : value || t("compare.none");

// @ts-check
// Who may not take part in one vote of a meeting, and why.

import { labelOf, searchFor } from "../../lists/members.mjs";
import { called } from "../../lists/naming.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, choice, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../codes/names.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { personNamed } from "../roll/guests.mjs";
import { nameIn } from "../roll/proxy-list.mjs";
import { wholeRoll } from "../roll/roll-pages.mjs";

/**
 * @typedef {import("../desk.mjs").Desk} Desk
 * @typedef {import("#api").Schemas["ExclusionView"]} Exclusion
 * @typedef {import("#api").Schemas["VoterView"]} Person
 */

const MAX_FOUND = 20;

export class Exclusions {
  /** Of all votes. @type {Exclusion[]} */
  #all = [];
  /** By field. @type {Record<string, string>} */
  #typed = {};
  /** Read when somebody begins to type a name. @type {Person[] | null} */
  #people = null;
  /** By vote: the ids of those who are ticked. @type {Record<string, Set<string>>} */
  #ticked = {};

  /** @param {Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  async load() {
    this.#all = (await api.get(`${this.desk.meetingPath}/exclusions`)).exclusions;
  }

  /** @param {string} vote @returns {{id: string, name: string, reason: string}[]} */
  from(vote) {
    const named = (/** @type {Exclusion} */ { member, reason }) => ({
      ...{ id: member.id, reason },
      name: nameIn(this.desk.codes.file, member),
    });
    return this.#all.filter((exclusion) => exclusion.vote === vote).map(named);
  }

  /** @param {{id: string}} vote One that is not opened yet. */
  view({ id: vote }) {
    const { desk } = this;
    const line = (/** @type {{id: string, name: string, reason: string}} */ { id, name, reason }) => {
      const lift = () => desk.try(() => api.delete(`/api/elections/${vote}/exclusions/${id}`).then(() => this.load()));
      const tool = desk.isObserver ? nothing : button(t("agenda.exclude.lift"), { kind: "quiet", onClick: lift });
      return notice({ title: t("agenda.excluded", { name }), text: html`${asWritten(reason)} ${tool}` });
    };
    return html`${this.from(vote).map(line)} ${desk.isObserver ? nothing : this.#form(vote)}`;
  }

  /** The form works without it: a whole name is then looked up when it is sent. */
  #readPeople() {
    if (this.#people || lacksNames(this.desk)) return;
    this.#people = [];
    wholeRoll(this.desk).then(
      (people) => {
        this.#people = people;
        this.desk.page.update();
      },
      () => (this.#people = null),
    );
  }

  /** The one whose whole name or number is typed, or else all who have what is typed. @param {string} vote */
  #matches(vote) {
    const typed = this.#typed[`excluded-${vote}`]?.trim();
    const people = typed ? (this.#people ?? []) : [];
    const exact = called(people, typed ?? "");
    return exact.length === 1 ? exact : people.filter(searchFor(typed ?? ""));
  }

  /** Those who are ticked stay in the list while others are searched for. @param {string} vote */
  #choices(vote) {
    const ticked = this.#ticked[vote] ?? new Set();
    const found = this.#matches(vote).slice(0, MAX_FOUND);
    const shown = (this.#people ?? []).filter((person) => ticked.has(person.id) || found.includes(person));
    return shown.map((person) =>
      choice({
        ...{ type: "checkbox", name: `excluding-${vote}`, value: person.id, label: asWritten(labelOf(person)) },
        checked: ticked.has(person.id),
        onChange: (isTicked) => {
          if (isTicked) ticked.add(person.id);
          else ticked.delete(person.id);
          this.#ticked[vote] = ticked;
          this.desk.page.update();
        },
      }),
    );
  }

  /** @param {string} vote */
  #form(vote) {
    const { desk } = this;
    const [who, why] = [`excluded-${vote}`, `why-${vote}`];
    /** @param {string} name @param {{label: string, hint: string, maxlength?: number}} more */
    const input = (name, more) =>
      field({
        ...{ name, value: this.#typed[name] ?? "", error: desk.errorAt(name), ...more },
        onInput: (value) => {
          this.#typed[name] = value;
          if (name === who) this.#readPeople();
          desk.page.update();
        },
      });
    const exclude = async (/** @type {Event} */ event) => {
      event.preventDefault();
      const fold = /** @type {HTMLElement} */ (event.target).closest("details");
      if (!this.#typed[why]?.trim()) return desk.refuse(why, t("agenda.reason.missing"));
      await desk.try(async () => {
        const ticked = [...(this.#ticked[vote] ?? [])];
        const typed = this.#typed[who] ?? "";
        const isPartial = this.#matches(vote).length > 0 && called(this.#people ?? [], typed).length !== 1;
        if (!ticked.length && isPartial) throw new Stopped(t("agenda.exclude.tick"), who);
        const ids = ticked.length ? ticked : [(await personNamed(desk, typed, who)).id];
        for (const id of ids) await api.put(`/api/elections/${vote}/exclusions/${id}`, { reason: this.#typed[why] });
        delete this.#ticked[vote];
        Object.assign(this.#typed, { [who]: "", [why]: "" });
        fold?.removeAttribute("open");
        await this.load();
      });
    };
    return html`<details class="rare"><summary>${t("agenda.exclude")}</summary>
      <form novalidate @submit=${exclude}>
        ${input(who, { label: t("agenda.exclude.who"), hint: t("agenda.exclude.who.hint") })}
        ${this.#choices(vote)}
        ${input(why, { label: t("agenda.exclude.why"), hint: t("agenda.exclude.why.hint"), maxlength: 1000 })}
        ${button(t("agenda.exclude.save"), { type: "submit", busy: desk.busy })}
      </form>
    </details>`;
  }
}

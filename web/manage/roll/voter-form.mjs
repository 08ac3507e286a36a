// @ts-check
// Adds one person to the roll, such as a new member or a spouse with the same mailbox.

import { compare } from "../../lists/comparison.mjs";
import { labelOf } from "../../lists/members.mjs";
import { weightIn } from "../../lists/weights.mjs";
import { api } from "../../ui/api.mjs";
import { button, choice, field } from "../../ui/components.mjs";
import { locale, plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../codes/names.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { wholeRoll } from "./roll-pages.mjs";
import { addVoters, areInvited, linesOf, nothingSent } from "./roll-sending.mjs";

const EMPTY = { name: "", email: "", number: "", weight: "1", group: "" };
const OWN_WORDS = ["AlreadyOnRoll", "WasCorrected", "MayBeOnRoll"];

export class VoterForm {
  /** @type {Record<string, string>} */
  #typed = { ...EMPTY };
  /** The nodes take this for somebody on the roll, with other details. */
  #isInDoubt = false;
  #isDistinct = false;
  #said = "";

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} onAdded */
  constructor(desk, onAdded) {
    this.desk = desk;
    this.onAdded = onAdded;
  }

  /** @param {string[]} groups Those on the roll. */
  view(groups) {
    const { desk } = this;
    /** @param {string} name @param {string} label */
    const input = (name, label, more = {}) =>
      field({
        ...{ name: `person-${name}`, label: t(label), value: this.#typed[name], error: desk.errorAt(`person-${name}`) },
        onInput: (value) => {
          this.#typed[name] = value;
          this.#isInDoubt = this.#isDistinct = false;
        },
        ...more,
      });
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      return this.#add();
    };
    /** @type {[string, string][]} */
    const options = [
      ["", t("person.group.none")],
      ...groups.map((group) => /** @type {[string, string]} */ ([group, group])),
    ];
    const distinct = choice({
      ...{ type: "checkbox", name: "distinct", value: "yes", label: t("compare.another"), checked: this.#isDistinct },
      onChange: (is) => (this.#isDistinct = is),
    });
    return html`<details class="card" id="person">
      <summary><strong>${t("person")}</strong></summary>
      <form novalidate @submit=${submit}>
        ${input("name", "attendance.name")}
        ${input("email", "person.email", { inputmode: "email", hint: t("person.email.hint") })}
        <div class="two">
          ${input("number", "person.number")} ${input("weight", "voters.weight", { inputmode: "decimal" })}
          ${groups.length ? input("group", "roll.group", { options }) : nothing}
        </div>
        ${this.#isInDoubt ? distinct : nothing}
        <div class="actions">${button(t("person.add"), { type: "submit", busy: desk.busy })}</div>
        <p role="status">${this.#said}</p>
      </form>
    </details>`;
  }

  async #add() {
    const { desk } = this;
    const [name, written, number] = ["name", "email", "number"].map((one) => this.#typed[one].trim());
    const weight = weightIn(plainDigits(this.#typed.weight).trim(), (0.5).toLocaleString(locale())[1]);
    this.#said = "";
    if (!name && !written && !number) return desk.refuse("person-name", t("person.empty"));
    if (written && !/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(written))
      return desk.refuse("person-email", t("voters.refused.address"));
    if (!weight) return desk.refuse("person-weight", t("voters.refused.weight"));
    const member = { line: 1, number, name, email: written.toLowerCase(), written, weight, group: this.#typed.group };
    await desk.tryAt(written ? "person-email" : "person-name", async () => {
      await this.#send({ ...member, postal: [], also: [], distinct: this.#isDistinct });
      [this.#typed, this.#isInDoubt, this.#isDistinct] = [{ ...EMPTY }, false, false];
      await desk.reload();
      await this.onAdded();
      const isInvited = written && (await areInvited(desk));
      this.#said = t(isInvited ? "person.invited" : "person.added", { name: labelOf(member) });
    });
  }

  /** Throws Stopped, Refused, NoAnswer. @param {import("../../lists/members.mjs").Member} member */
  async #send(member) {
    const { desk } = this;
    if (desk.election.way !== "mail") {
      if (!member.distinct && desk.election.roll_size) await this.#compare(member);
      const sent = nothingSent(1);
      await addVoters(desk, [member], sent);
      const [refused] = sent.refused;
      if (!sent.accepted) throw new Stopped(t(refused ? `voters.refused.${refused.cause}` : "person.AlreadyOnRoll"));
      return;
    }
    await api.post(`${desk.path}/roll/changes`, { add: linesOf(desk, [member]) }).catch((error) => {
      this.#isInDoubt = ["WasCorrected", "MayBeOnRoll"].includes(error.refusal);
      throw OWN_WORDS.includes(error.refusal) ? new Stopped(t(`person.${error.refusal}`)) : error;
    });
  }

  /**
   * With codes the nodes may know no names, so the page asks what the leader would. Throws Stopped, Refused, NoAnswer.
   * @param {import("../../lists/members.mjs").Member} member
   */
  async #compare(member) {
    if (lacksNames(this.desk)) await this.desk.codes.need();
    const { changed, doubts } = compare(await wholeRoll(this.desk), [member]);
    this.#isInDoubt = changed.some(({ isGuess }) => isGuess) || doubts.some(({ entry }) => entry.status === "began");
    if (this.#isInDoubt) throw new Stopped(t("person.MayBeOnRoll"));
  }
}

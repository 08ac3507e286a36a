// @ts-check
// One voter: a new one is added, and one on the roll is corrected, mailed again or taken off.

import { compare } from "../../lists/comparison.mjs";
import { hasMoved, isRecognised, mayBeSame } from "../../lists/likeness.mjs";
import { labelOf } from "../../lists/members.mjs";
import { weightIn } from "../../lists/weights.mjs";
import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { locale, plainDigits, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { checkbox } from "../parts/choices.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { lacksNames } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { confirmRemoval } from "./removal.mjs";
import { addVoters, areInvited, correctVoters, linesOf, nothingSent, rollVersion } from "./roll-sending.mjs";

/**
 * @import { Voter } from "./roll-list.mjs"
 * @typedef {Form<Record<string, string>>} Details Its `version` is that of the voter when the typing began.
 */

const NEW = "new";
const FIELDS = ["name", "email", "number", "group", "weight"];

/** @param {Details} form */
const isUnsaved = ({ values, initial }) => FIELDS.some((name) => values[name] !== initial[name]);

/** Whether the typing may turn this voter into somebody else. @param {Details} form @param {Voter} voter */
function mayNameAnother(form, voter) {
  const before = { number: "", name: voter.name ?? "", email: voter.email ?? "" };
  const after = { number: "", name: form.text("name"), email: form.text("email") };
  if (!before.name || !after.name || isRecognised(before, after)) return false;
  return hasMoved(before, after) || !mayBeSame(before, after);
}

/** Returns the key of the words for a refusal of this person, and throws any other. @param {{refusal: string}} error */
function personRefusal(error) {
  if (!["AlreadyOnRoll", "WasCorrected", "MayBeOnRoll"].includes(error.refusal)) throw error;
  return `person.${error.refusal}`;
}

export class VoterForm {
  /** Whether the new voter may be somebody on the roll. */
  #isInDoubt = false;
  #isDistinct = false;
  /** By the voter's id, so that typing stays with its voter while another form is open. @type {Map<string, Details>} */
  #forms = new Map();

  /**
   * @param {import("../desk.mjs").Desk} desk @param {import("./roll-list.mjs").RollList} roll
   * @param {(message: string) => Promise<unknown>} onChanged
   */
  constructor(desk, roll, onChanged) {
    this.desk = desk;
    this.roll = roll;
    this.onChanged = onChanged;
    this.opened = new Form(desk, "opened-", desk.election.id, { id: "" }, IN_TAB);
  }

  /** @param {Partial<Voter>} voter @returns {Details} */
  #formOf({ id = NEW, number, name, email, group = "", weight = 1 } = {}) {
    const form = this.#forms.get(id) ?? new Form(this.desk, "person-", `${this.desk.election.id}:${id}`, {}, IN_TAB);
    const votes = weight.toLocaleString(locale(), { useGrouping: false, maximumSignificantDigits: 15 });
    form.initial = { number: number ?? "", name: name ?? "", email: email ?? "", group, weight: votes };
    this.#forms.set(id, form);
    return form;
  }

  /** Opens the form, or closes and empties it if it is open. @param {Partial<Voter>} voter */
  toggle(voter = {}) {
    const { id = NEW, version = "" } = voter;
    const [form, isOpen] = [this.#formOf(voter), this.opened.values.id === id];
    if (isOpen) form.clear();
    else if (!isUnsaved(form)) form.set({ version: String(version) });
    this.#isInDoubt = this.#isDistinct = false;
    this.desk.problem = null;
    this.opened.set({ id: isOpen ? "" : id });
  }

  newVoter() {
    if (this.opened.values.id !== NEW) return nothing;
    const form = this.#formOf();
    const distinct = checkbox("distinct", t("compare.another"), false, (isTicked) => (this.#isDistinct = isTicked));
    const content = html`${this.#fields(form, true)} ${this.#isInDoubt ? distinct : nothing}
      ${button(t("person.add"), { type: "submit" })}`;
    // An answer about one person does not hold for the next.
    const onInput = (/** @type {Event} */ { target }) => {
      if (/** @type {HTMLInputElement} */ (target).name !== "distinct") this.#isInDoubt = this.#isDistinct = false;
    };
    return html`<div class="card" id="person" @input=${{ handleEvent: onInput, capture: true }}>${form.view(content, () => this.#add(form))}</div>`;
  }

  /** The one control of a row, and below it all that can be done with the chosen voter. @param {Voter} voter @param {string} label */
  actions = (voter, label) => {
    const { desk } = this;
    const { status, late_voters: isLate } = desk.election;
    const isDraft = status === "draft";
    const isWaiting = status === "open" && voter.status !== "began" && !desk.election.meeting;
    const [mayRemove, mayMail] = [isDraft || (isWaiting && isLate), isWaiting && voter.email && desk.mails];
    if (desk.isObserver || !(mayRemove || mayMail)) return nothing;
    const [form, isOpen] = [this.#formOf(voter), this.opened.values.id === voter.id];
    const words = t(mayRemove ? "roll.change" : "roll.invitation");
    const toggle = html`<button type="button" class="link" aria-label="${words}: ${label}" aria-expanded=${isOpen}
      @click=${() => this.toggle(voter)}>${words}</button>`;
    // For the nodes another name or address is another voter, and after the opening that needs another code.
    const mayCorrect = mayRemove && !(voter.key && !isDraft && desk.mails);
    const email = labelOf(voter) || label;
    const mail = () =>
      desk.try(async () => {
        await api.post(`${desk.path}/roll/${voter.id}/mail`, { kind: "invitation" });
        this.opened.clear();
        await this.onChanged(t("roll.mailed", { email }));
      });
    const hasOtherAddress = mayCorrect && form.text("email").toLowerCase() !== (voter.email ?? "").toLowerCase();
    const savingSends = mayMail && hasOtherAddress && form.text("email") && voter.status !== "added";
    const content = () => html`${mayCorrect ? this.#fields(form, isDraft) : nothing}
      <div class="actions">
        ${mayCorrect ? button(t(savingSends ? "roll.save_and_send" : "save"), { type: "submit" }) : nothing}
        ${mayMail && !hasOtherAddress ? button(t(voter.status === "added" ? "roll.invite" : "roll.mail"), { onClick: mail }) : nothing}
        ${mayRemove ? button(t("roll.remove"), { onClick: () => this.#askToRemove(form, voter, label) }) : nothing}
      </div>`;
    if (isOpen) return [toggle, form.view(content(), () => this.#save(form, voter, isDraft))];
    return [toggle, isUnsaved(form) ? html`<span class="tag warn">${t("roll.unsaved")}</span>` : nothing];
  };

  /** @param {Details} form @param {Voter} voter @param {string} label */
  #askToRemove(form, voter, label) {
    const remove = async () => {
      await act(this.desk, "remove", { voter: voter.id, version: voter.version });
      return t("roll.removed", { email: labelOf(voter) || label });
    };
    const onYes = async () => ((await this.#change(form, remove)) ? [voter] : []);
    return confirmRemoval(this.desk, [voter], {
      title: t("roll.remove.title"),
      text: label,
      yes: t("roll.remove"),
      onYes,
    });
  }

  /** After the opening, only a group of the roll can be chosen. @param {Details} form @param {boolean} hasClass Whether weight and group are asked. */
  #fields(form, hasClass) {
    const { roll, desk } = this;
    /** @type {[string, string][]} */
    const groups = ["", ...roll.groups].map((group) => [group, group || t("person.group.none")]);
    return html`<div class="two">
      ${form.field("name", { label: t("attendance.name") })} ${form.field("email", { label: t("voters.email"), inputmode: "email" })}
      ${form.field("number", { label: t("person.number") })}
      ${hasClass ? form.field("weight", { label: t("voters.weight"), inputmode: "decimal" }) : nothing}
      ${hasClass && roll.groups.length ? form.field("group", { label: t("roll.group"), options: desk.election.eid ? groups : undefined }) : nothing}
    </div>`;
  }

  /** Throws Stopped, at the field. @param {Details} form */
  #typed(form) {
    const [name, email, number, group, votes] = FIELDS.map(form.text);
    const weight = weightIn(plainDigits(votes), (0.5).toLocaleString(locale())[1]);
    if (!name && !email && !number) throw new Stopped(t("person.empty"), "person-name");
    if (email && !/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(email))
      throw new Stopped(t("voters.refused.address"), "person-email");
    if (!weight) throw new Stopped(t("voters.refused.weight"), "person-weight");
    return { name, email, number, group, weight };
  }

  /** After a refusal the form stays as it was typed. @param {Details} form @param {() => Promise<string>} work Returns what to tell. */
  #change(form, work) {
    return this.desk.try(async () => {
      const message = await work().catch(async (error) => {
        if (error.refusal !== "RollChanged") throw error;
        await this.onChanged("");
        form.set({ version: "" }); // The row now shows what the other person did.
        throw error;
      });
      form.clear();
      this.opened.clear();
      await this.onChanged(message);
    });
  }

  /** A correction keeps the code and the nominations. @param {Details} form @param {Voter} voter @param {boolean} isDraft */
  #save(form, voter, isDraft) {
    const onYes = () => this.#correct(form, voter, isDraft);
    if (!mayNameAnother(form, voter)) return onYes();
    const names = { before: voter.name ?? "", after: form.text("name") };
    const question = { title: t("roll.same.title", names), text: t("roll.same.text", names) };
    return confirmStep(this.desk, { ...question, yes: t("compare.same"), no: t("cancel"), onYes });
  }

  /** @param {Details} form @param {Voter} voter @param {boolean} isDraft */
  #correct(form, voter, isDraft) {
    const { desk } = this;
    const version = Number(form.values.version || voter.version);
    return this.#change(form, async () => {
      const { weight, group, ...details } = this.#typed(form);
      const fields = isDraft ? { ...details, weight, group } : details;
      await correctVoters(desk, [{ entry: voter, fields }], async (changes) => {
        for (const { id, ...known } of changes) await api.patch(`${desk.path}/roll/${id}`, { ...known, version });
      });
      const isInvited = details.email && details.email.toLowerCase() !== voter.email && (await areInvited(desk));
      return t(isInvited ? "roll.corrected.invited" : "roll.corrected", { email: labelOf(details) });
    });
  }

  /** @param {Details} form */
  #add(form) {
    const { desk } = this;
    return this.#change(form, async () => {
      const typed = this.#typed(form);
      const address = { written: typed.email, email: typed.email.toLowerCase() };
      const member = { ...typed, ...address, line: 1, postal: [], also: [], distinct: this.#isDistinct };
      const refusal = await (desk.election.way === "mail" ? this.#addByMail(member) : this.#addWithCode(member));
      this.#isInDoubt = ["person.WasCorrected", "person.MayBeOnRoll"].includes(refusal);
      if (refusal) throw new Stopped(t(refusal), typed.email ? "person-email" : "person-name");
      return t(typed.email && (await areInvited(desk)) ? "person.invited" : "person.added", { name: labelOf(member) });
    });
  }

  /** Returns the key of a refusal, or "". @param {import("../../lists/members.mjs").Member} member */
  #addByMail(member) {
    return api
      .post(`${this.desk.path}/roll/changes`, { add: linesOf(this.desk, [member]) })
      .then(() => "", personRefusal);
  }

  /** The same. The nodes may know no names, so the page asks what the leader would. @param {import("../../lists/members.mjs").Member} member */
  async #addWithCode(member) {
    const { desk } = this;
    const version = await rollVersion(desk);
    if (!member.distinct && desk.election.roll_size) {
      if (lacksNames(desk)) await desk.codes.need();
      const { changed, doubts } = compare(await wholeRoll(desk), [member]);
      if (changed.some(({ isGuess }) => isGuess) || doubts.some(({ entry }) => entry.status === "began"))
        return "person.MayBeOnRoll";
    }
    const sent = nothingSent(1);
    const refusal = await addVoters(desk, [member], sent, version).then(() => "", personRefusal);
    return refusal || (sent.accepted ? "" : "person.AlreadyOnRoll");
  }
}

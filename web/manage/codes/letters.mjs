// @ts-check
// The letters with the voting codes: for everybody, as reminders, and for one member whose letter is lost.

import { searchFor } from "../../lists/members.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { radioButtons } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { openFirst, someOf } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { compared } from "./compared.mjs";
import { notePrinted, savedNote } from "./notes.mjs";
import { PhoneField } from "./phone.mjs";
import { printLetters, putLettersAway, saveForMerge } from "./printing.mjs";
import { offerNewCode } from "./replacing.mjs";

/** @import { Holder } from "./compared.mjs" */

/** A browser's preview of more sheets takes minutes, and a printer's tray holds no more. */
const REAM = 500;
const MAX_LISTED = 10;
const PAPER = /-(US|CA|MX)$/.test(navigator.language) ? "Letter" : "A4";

export class Screen extends Component {
  /** @type {Awaited<ReturnType<typeof compared>> | null} */
  #roll = null;
  /** `first` is the place of the first letter to print. `replaced` is the voter who has just got a new code. */
  #chosen = { kind: "invitation", first: "0", format: `${PAPER} left`, find: "", replaced: "" };
  /** `#read` sets it, once the code file is open. @type {PhoneField | null} */
  #phone = null;
  end = putLettersAway;

  get #isOver() {
    return !["draft", "scheduled", "open"].includes(this.desk.election.status);
  }

  async load() {
    if (this.desk.codes.file && !this.#isOver) await this.#read();
    if (this.#batches.late.length && this.desk.election.status !== "draft") this.#chosen.kind = "late";
  }

  async #read() {
    this.#roll = await compared(this.desk);
    this.#phone = new PhoneField(this.desk);
  }

  #choose = this.desk.updating((change) => Object.assign(this.#chosen, change));

  /** Who gets a letter of each kind. @returns {Record<string, Holder[]>} */
  get #batches() {
    const { election, codes } = this.desk;
    const invitation = this.#roll?.holders.filter(({ code }) => code) ?? [];
    const reminder = election.status === "open" ? invitation.filter(({ hasBegun }) => !hasBegun) : [];
    return { invitation, reminder, late: invitation.filter(({ member }) => codes.late.has(member.voter)) };
  }

  view() {
    return html`${screenTitle(this.desk, t("stage.letters"))}${this.desk.problems()}${this.#content()}`;
  }

  #content() {
    const { desk } = this;
    if (this.#isOver) return html`<p>${t("letters.over")}</p>`;
    if (!this.#roll) return openFirst(desk, () => this.#read(), t("letters.need"));
    return html`
      ${this.#roll.doubt ? notice({ kind: "warn", text: this.#roll.doubt }) : nothing}
      ${desk.election.status === "draft" ? html`<p>${t(desk.meeting ? "letters.meeting" : "letters.draft")}</p>` : nothing}
      ${this.#batches.invitation.length ? this.#all() : nothing} ${this.#members(this.#roll.holders)} ${savedNote(desk)}
      <div class="actions">${button(t("codes.save.copy"), { onClick: () => desk.try(() => desk.codes.save()) })}</div>
    `;
  }

  #all() {
    const { desk } = this;
    const { kind, first } = this.#chosen;
    const kinds = Object.entries(this.#batches).filter(([, holders]) => holders.length);
    const wanted = this.#batches[kind];
    const ream = wanted.slice(Number(first), Number(first) + REAM);
    const unaddressed = wanted.filter(({ member }) => !member.postal).length;
    /** @type {[string, string][]} */
    const options = kinds.map(([value, { length: count }]) => [value, t(`letters.${value}`, { count })]);
    const buttons = radioButtons("letters", options, kind, (value) => this.#choose({ kind: value, first: "0" }));
    const print = async () => {
      const isPrinted = await this.#print(ream, kind === "reminder" ? kind : "invitation");
      if (isPrinted && kind !== "late" && ream.at(-1) === wanted.at(-1)) notePrinted(desk.election);
    };
    const merge = async () => {
      await saveForMerge(desk, await this.#current(wanted, kind));
      if (kind !== "late") notePrinted(desk.election);
    };
    return html`<section class="card">
      ${kinds.length > 1 ? html`<fieldset><legend>${t("letters.kind")}</legend>${buttons}</fieldset>` : nothing}
      ${this.#phone?.view()} ${this.#paperMenu()} ${wanted.length > REAM ? this.#reamMenu(wanted.length) : nothing}
      ${unaddressed ? html`<p>${t("letters.unaddressed", { count: unaddressed })}</p>` : nothing}
      <p class="soft">${t("letters.secret")}</p>
      <div class="actions">
        ${button(t("letters.print", { count: ream.length }), { kind: "main", onClick: print })}
        ${button(t("letters.merge"), { onClick: () => desk.try(merge) })}
      </div>
    </section>`;
  }

  #paperMenu() {
    /** @type {[string, string][]} */
    const options = [];
    for (const paper of ["A4", "Letter"])
      for (const side of ["left", "right"])
        options.push([`${paper} ${side}`, t(`letters.window.${side}`, { paper: t(`letters.paper.${paper}`) })]);
    return this.#field("format", { label: t("letters.paper"), hint: t("letters.how"), options });
  }

  /** @param {number} count */
  #reamMenu(count) {
    /** @type {[string, string][]} */
    const options = [];
    for (let first = 0; first < count; first += REAM)
      options.push([String(first), t("letters.range", { first: first + 1, last: Math.min(count, first + REAM) })]);
    return this.#field("first", { label: t("letters.part"), options });
  }

  /** @param {"format" | "first" | "find"} name @param {Omit<Parameters<typeof field>[0], "name">} options */
  #field(name, options) {
    return field({ name, value: this.#chosen[name], onInput: (value) => this.#choose({ [name]: value }), ...options });
  }

  /** @param {Holder[]} holders @param {"invitation" | "reminder" | "replacement"} kind */
  #print(holders, kind) {
    const [paper, window] = /** @type {["A4" | "Letter", "left" | "right"]} */ (this.#chosen.format.split(" "));
    return this.desk.try(async () => {
      await this.#phone?.save();
      await printLetters(this.desk, await this.#current(holders, kind), { kind, paper, window });
    });
  }

  /**
   * Those of them who still get such a letter, with their codes as they are now. Throws Stopped if nobody does.
   * @param {Holder[]} holders @param {string} kind
   */
  async #current(holders, kind) {
    const wanted = new Set(holders.map(({ member }) => member.voter));
    await this.#read();
    const current = (this.#batches[kind] ?? this.#batches.invitation).filter(({ member }) => wanted.has(member.voter));
    if (!current.length) throw new Stopped(t("refused.409"));
    return current;
  }

  /** @param {Holder[]} holders */
  #members(holders) {
    const isFound = searchFor(this.#chosen.find);
    const found = holders.filter(({ member }) => isFound(member));
    const rest = found.length - MAX_LISTED;
    return html`<section class="roll panel"><h2>${t("letters.one")}</h2><div>
      ${holders.length > MAX_LISTED ? this.#field("find", { label: t("letters.find"), type: "search" }) : nothing}
      ${holders.filter(({ id }) => id === this.#chosen.replaced).map((holder) => this.#replaced(holder))}
      ${found.length ? html`<ul class="people">${found.slice(0, MAX_LISTED).map((holder) => this.#line(holder))}</ul>` : html`<p>${t("roll.nobody")}</p>`}
      ${rest > 0 ? html`<p class="soft">${t("voters.rest", { count: rest })}</p>` : nothing}
    </div></section>`;
  }

  /** @param {Holder} holder */
  #line(holder) {
    const name = someOf([holder.member]);
    /** @param {string} key @param {() => unknown} onClick */
    const tool = (key, onClick) => linkButton(t(key), onClick, { name: t(`${key}.of`, { name }) });
    const replace = () =>
      offerNewCode(this.desk, holder.id, name, () => this.#read().then(() => this.#choose({ replaced: holder.id })));
    const tools = html`<span class="tools">${holder.code ? tool("letters.again", () => this.#print([holder], "invitation")) : nothing}
      ${this.desk.meeting?.code_file_lost_at ? nothing : tool("letters.replace", replace)}</span>`;
    return html`<li><div>${asWritten(name)}</div>${holder.hasBegun ? html`<span class="soft">${t("letters.used")}</span>` : tools}</li>`;
  }

  /** @param {Holder} holder */
  #replaced(holder) {
    return html`${notice({ kind: "good", text: t("letters.replaced", { name: someOf([holder.member]) }) })}
      <p>${button(t("letters.replaced.print"), { onClick: () => this.#print([holder], "replacement") })}</p>`;
  }
}

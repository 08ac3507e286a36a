// The letters with the voting codes: for everybody, as reminders, and for one member whose letter is lost.

import { searchFor } from "../../lists/members.mjs";
import { ask, asWritten, button, choice, dialog, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { compared } from "./compared.mjs";
import { giveCodes } from "./giving.mjs";
import { openFirst, someOf } from "./names.mjs";
import { savedNote } from "./notes.mjs";
import { printLetters, putLettersAway, saveForMerge } from "./printing.mjs";
import { Stopped } from "./prompt.mjs";

/** A browser's preview of more sheets takes minutes, and a printer's tray holds no more. */
const REAM = 500;
const SHOWN = 10;

export class Screen {
  /** @type {import("./compared.mjs").Holder[] | null} */
  #holders = null;
  #doubt = "";
  #kind = "invitation";
  /** @type {{paper: "A4" | "Letter", window: "left" | "right"}} */
  #form = { paper: /-(US|CA|MX)$/.test(navigator.language) ? "Letter" : "A4", window: "left" };
  #first = 0;
  #find = "";
  /** Whose code is to be replaced, or was just now. */
  #one = { id: "", name: "", isReplaced: false };

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  get #isOver() {
    return !["draft", "scheduled", "open"].includes(this.desk.election.status);
  }

  async load() {
    if (this.desk.codes.file && !this.#isOver) await this.#read();
    if (this.#of("late").length && this.desk.election.status !== "draft") this.#kind = "late";
  }

  end = putLettersAway;

  async #read() {
    const { holders, doubt } = await compared(this.desk);
    [this.#holders, this.#doubt] = [holders, doubt];
  }

  #of(kind) {
    const isWanted = {
      invitation: () => true,
      reminder: ({ hasBegun }) => !hasBegun,
      late: ({ member }) => this.desk.codes.late.has(member.voter),
    };
    return this.#holders?.filter((holder) => holder.code && isWanted[kind](holder)) ?? [];
  }

  view() {
    return html`<h1>${t("stage.letters")}</h1>${this.desk.problems()}${this.#content()}`;
  }

  #content() {
    const { desk } = this;
    if (this.#isOver) return html`<p>${t("letters.over")}</p>`;
    if (!this.#holders) return openFirst(desk, () => this.#read(), t("letters.need"));
    return html`
      <p>${t("codes.way")} <strong>${t(`codes.way.${desk.election.way}`)}</strong></p>
      ${this.#doubt ? notice({ kind: "warn", text: this.#doubt }) : nothing}
      ${desk.election.status === "draft" ? notice({ text: t(desk.meeting ? "letters.meeting" : "letters.draft") }) : nothing}
      ${this.#of("invitation").length ? this.#all() : nothing} ${this.#members()} ${savedNote(desk)}
      <div class="actions">${button(t("codes.save.copy"), { kind: "quiet", onClick: () => desk.try(() => desk.codes.save()) })}</div>
    `;
  }

  #all() {
    const { desk } = this;
    const wanted = this.#of(this.#kind);
    const count = wanted.slice(this.#first, this.#first + REAM).length;
    const unaddressed = wanted.filter(({ member }) => !member.postal).length;
    return html`
      <section class="card">
        ${this.#kinds()}
        <div class="two">${this.#menus()} ${wanted.length > REAM ? this.#reams(wanted.length) : nothing}</div>
        ${unaddressed ? html`<p>${t("letters.unaddressed", { count: unaddressed })}</p>` : nothing}
        <p class="soft">${t("letters.how")}</p>
        <p class="soft">${t("letters.secret")}</p>
        <div class="actions">
          ${button(t("letters.print", { count }), { kind: "main", busy: desk.busy, onClick: () => this.#printAll() })}
          ${button(t("letters.merge"), { busy: desk.busy, onClick: () => desk.try(() => saveForMerge(desk, wanted)) })}
        </div>
      </section>
    `;
  }

  #kinds() {
    const isOffered = { invitation: true, reminder: this.desk.election.status === "open", late: true };
    const kinds = Object.keys(isOffered).filter((kind) => isOffered[kind] && this.#of(kind).length);
    const line = (kind) =>
      choice({
        ...{ name: "letters", value: kind, label: t(`letters.${kind}`, { count: this.#of(kind).length }) },
        ...{ checked: kind === this.#kind, onChange: () => this.#choose(kind, 0) },
      });
    return kinds.length > 1
      ? html`<fieldset><legend>${t("letters.kind")}</legend>${kinds.map(line)}</fieldset>`
      : nothing;
  }

  #choose(kind, first) {
    [this.#kind, this.#first] = [kind, first];
    this.desk.page.update();
  }

  #menus() {
    const menu = (name, values) =>
      field({
        ...{
          name,
          label: t(`letters.${name}`),
          value: this.#form[name],
          onInput: (value) => (this.#form[name] = value),
        },
        options: values.map((value) => [value, t(`letters.${name}.${value}`)]),
      });
    return [menu("paper", ["A4", "Letter"]), menu("window", ["left", "right"])];
  }

  #reams(count) {
    const ream = (_, at) => [
      String(at * REAM),
      t("letters.range", { first: at * REAM + 1, last: Math.min(count, (at + 1) * REAM) }),
    ];
    return field({
      ...{ name: "ream", label: t("letters.part"), value: String(this.#first) },
      options: /** @type {[string, string][]} */ (Array.from({ length: Math.ceil(count / REAM) }, ream)),
      onInput: (value) => this.#choose(this.#kind, Number(value)),
    });
  }

  #printAll() {
    return this.#print(
      this.#of(this.#kind).slice(this.#first, this.#first + REAM),
      this.#kind === "reminder" ? "reminder" : "invitation",
    );
  }

  #print(holders, kind) {
    return this.desk.try(() => printLetters(this.desk, holders, { kind, ...this.#form }));
  }

  #members() {
    const isFound = searchFor(this.#find);
    const found = this.#holders.filter(({ member }) => isFound(member));
    const onInput = (value) => {
      this.#find = value;
      this.desk.page.update();
    };
    const rest = found.length - SHOWN;
    const isInMeeting = this.desk.meeting?.state === "running";
    return html`
      <section class="roll"><h2>${t("letters.one")}</h2>
        ${this.#holders.length > SHOWN ? field({ name: "find", label: t("letters.find"), type: "search", value: this.#find, onInput }) : nothing}
        ${this.#one.isReplaced ? this.#replaced() : nothing}
        ${found.length ? html`<ul class="people">${found.slice(0, SHOWN).map((holder) => this.#line(holder))}</ul>` : html`<p>${t("roll.nobody")}</p>`}
        ${rest > 0 ? html`<p class="soft">${t("voters.rest", { count: rest })}</p>` : nothing}
        ${dialog({
          ...{
            id: "replace",
            title: t("letters.replace.of", { name: this.#one.name }),
            text: html`${t("letters.replace.text")} ${isInMeeting ? notice({ kind: "warn", text: t("letters.replace.meeting") }) : nothing}`,
          },
          ...{ kind: "danger", yes: t("letters.replace"), no: t("cancel"), onYes: () => this.#replace() },
        })}
      </section>
    `;
  }

  #line(holder) {
    const name = someOf([holder.member]);
    const tool = (key, act) =>
      html`<button type="button" class="button quiet" aria-label=${t(`${key}.of`, { name })} @click=${act}>${t(key)}</button>`;
    const replace = () => {
      this.#one = { id: holder.id, name, isReplaced: false };
      this.desk.page.update();
      ask("replace");
    };
    const tools = html`<span class="tools">${holder.code ? tool("letters.again", () => this.#print([holder], "invitation")) : nothing}
      ${this.desk.meeting?.code_file_lost_at ? nothing : tool("letters.replace", replace)}</span>`;
    return html`<li><div>${asWritten(name)}</div>${holder.hasBegun ? html`<span class="soft">${t("letters.used")}</span>` : tools}</li>`;
  }

  #replace() {
    return this.desk.try(async () => {
      const voter = () => this.#holders.find(({ id }) => id === this.#one.id);
      await this.#read(); // Since the list was shown, the member may have voted, or a deputy have replaced it.
      if (voter().hasBegun) throw new Stopped(t("letters.used"));
      await giveCodes(this.desk, [voter()]);
      await this.#read();
      this.#one.isReplaced = true;
    });
  }

  #replaced() {
    const { name } = this.#one;
    const print = () =>
      this.#print(
        this.#holders.filter(({ id }) => id === this.#one.id),
        "replacement",
      );
    return html`${notice({ kind: "good", text: t("letters.replaced", { name }) })}
      <p>${button(t("letters.replaced.print"), { onClick: print })}</p>`;
  }
}

// @ts-check
// A candidate withdraws while the vote is scheduled or open, and stands again if that was a mistake.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { canWithdraw } from "../../lib/counting/withdrawal.mjs";
import { asWritten, button, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { submitting } from "../parts/form.mjs";
import { isRunning } from "../parts/next.mjs";
import { readSecrecy, secrecyNotice } from "../parts/secrecy.mjs";
import { readConcession } from "./concession.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{id: string, question: number, option: number, name: string, label: string, isWithdrawn: boolean}} Candidate
 */

/** @param {Schemas["ElectionView"]} election @returns {Candidate[]} */
export const candidatesOf = ({ questions, withdrawn }) =>
  questions.flatMap((asked, question) =>
    [...asked.options, ...(asked.declared ?? [])].flatMap((name, option) => {
      if (!canWithdraw({ rules: {}, ...asked }, option)) return [];
      const label = questions.length > 1 ? `${name} (${asked.text})` : name;
      const isWithdrawn = withdrawn[question].includes(option);
      return [{ id: `${question}-${option}`, question, option, name, label, isWithdrawn }];
    }),
  );

/** @param {Candidate} candidate @returns {[string, string]} */
const optionOf = ({ id, label, isWithdrawn }) => [id, isWithdrawn ? `${t("withdraw.done")} ${label}` : label];

/** For a menu. @param {Candidate[]} candidates @returns {[string, string][]} */
export const candidateOptions = (candidates) => [["", t("withdraw.choose")], ...candidates.map(optionOf)];

/** Those who face a Yes/No vote, which cannot change while it runs. @param {Schemas["ElectionView"]} election */
const yesNoCandidates = ({ nominees }) => [...new Set(nominees ?? [])].filter(Boolean);

/** @param {Schemas["ElectionView"]} election */
export const electsPeople = (election) => candidatesOf(election).length + yesNoCandidates(election).length > 0;

export class Withdrawals {
  #chosen = "";

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {() => unknown} [onChange] In a meeting, this reads the vote again.
   * @param {() => Schemas["ElectionView"]} [vote] In a meeting, its open vote. Nobody is mailed there.
   */
  constructor(desk, onChange, vote) {
    this.desk = desk;
    this.onChange = onChange;
    this.vote = vote;
    this.dialog = new Dialog(desk, "withdrawals");
  }

  get #election() {
    return this.vote?.() ?? this.desk.election;
  }

  /** Draws the link to the form, for a meeting's chair. */
  view() {
    if (this.desk.isObserver || !isRunning(this.#election) || !electsPeople(this.#election)) return nothing;
    return html`<div class="aside">${this.#withdrawn()} ${this.dialog.link(t("withdraw"))}${this.dialog.view(t("withdraw"), this.form())}</div>`;
  }

  form() {
    const names = yesNoCandidates(this.#election).join(", ");
    const remedy = t(this.vote ? "agenda.annul" : "live.again");
    return html`${candidatesOf(this.#election).length ? this.#choice() : nothing}
      ${names ? html`<p>${t("withdraw.yes_no", { names, remedy })}</p>` : nothing}`;
  }

  #withdrawn() {
    const names = candidatesOf(this.#election).flatMap(({ label, isWithdrawn }) => (isWithdrawn ? label : []));
    return names.length ? html`<p>${t("withdraw.done")} ${asWritten(names.join(", "))}</p>` : nothing;
  }

  #choice() {
    const { desk } = this;
    const candidates = candidatesOf(this.#election);
    const chosen = candidates.find(({ id }) => id === this.#chosen);
    const who = field({
      name: "candidate",
      label: t("withdraw.who"),
      hint: t("withdraw.hint"),
      options: candidateOptions(candidates),
      value: this.#chosen,
      error: desk.errorAt("candidate"),
      onInput: desk.updating((id) => (this.#chosen = id)),
    });
    const submit = submitting(() => (chosen ? this.#ask(chosen) : desk.refuse("candidate", t("withdraw.nobody"))));
    return html`<form novalidate @submit=${submit}>
      ${this.#withdrawn()} ${who}
      ${button(t(chosen?.isWithdrawn ? "withdraw.undo" : "withdraw.go"), { kind: "main", type: "submit" })}</form>`;
  }

  /** @param {Candidate} candidate */
  #ask({ question, option, name, label, isWithdrawn: undo }) {
    const { desk } = this;
    const election = this.#election;
    const key = undo ? "withdraw.undo" : "withdraw.go";
    const standing = candidatesOf(election).filter((other) => other.question === question && !other.isWithdrawn);
    /** @type {import("./concession.mjs").Concession} */
    let concession = {};
    let extent = "runoff";
    const { method, rules = {}, write_ins: writeIns } = election.questions[question];
    const { hasLists } = traitsOf(method);
    const hasNoRival =
      !hasLists && standing.length - 1 <= Number(rules.seats ?? 1) && rules.none_of_these === undefined && !writeIns;
    const remainder = standing.length === 1 ? t("withdraw.last") : hasNoRival ? t("withdraw.no_rival") : "";
    const consequence = () => {
      if (hasLists && !undo) return html`<p>${t("withdraw.go.text.lists")} ${remainder}</p>`;
      if (undo || !(concession.record || concession.takeBack))
        return html`<p>${t(`${key}.text`)} ${undo ? "" : remainder}</p>`;
      const options = menu("withdraw.extent", ["runoff", "seat"]);
      return html`<fieldset><legend>${t("withdraw.extent", { name })}</legend>
        ${radioButtons("withdraw-extent", options, extent, (chosen) => (extent = chosen))}</fieldset>`;
    };
    const text = async () => {
      concession = await readConcession(desk, election, { question, name });
      const warnings = await readSecrecy(election, { after: "withdraw", question, option });
      return html`${consequence()}
        ${secrecyNotice(warnings.filter(({ cause }) => cause === "withdrawal"))}`;
    };
    return confirmStep(desk, {
      title: t(`${key}.title`, { name: label }),
      text,
      yes: t(key),
      mail: this.vote ? undefined : { kind: "notice", withdrawal: { question, name, undo } },
      isMailOptional: true,
      onYes: (mail) =>
        desk.tryAt("candidate", async () => {
          // In this order, no failure in between costs anybody a seat.
          const concedes = !undo && extent === "runoff";
          if (concedes) await concession.record?.();
          const changed = await act(desk, "withdraw", { question, name, undo, mail }, election);
          if (!this.vote) desk.take(changed);
          if (!concedes) await concession.takeBack?.();
          this.#chosen = "";
          await this.onChange?.();
        }),
    });
  }
}

// @ts-check
// A candidate withdraws while the vote is scheduled or open, and stands again if that was a mistake.
// A withdrawal that would expose ballots is held instead, and the nodes publish it when that is safe.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { canWithdraw } from "../../lib/counting/withdrawal.mjs";
import { base64url } from "../../lib/format/bytes.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { menu, radioButtons } from "../parts/choices.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { submitting } from "../parts/form.mjs";
import { isRunning } from "../parts/next.mjs";
import { address } from "../parts/route.mjs";
import { secrecyNotice } from "../parts/secrecy.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { readConcession } from "./concession.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Concession } from "./concession.mjs"
 * @typedef {object} Candidate
 * @property {string} id
 * @property {number} question
 * @property {number} option
 * @property {string} name
 * @property {string} label
 * @property {boolean} isWithdrawn
 * @property {string} [salt] Only while her withdrawal is held.
 */

const SALT_BYTES = 32;

/** @param {Schemas["ElectionView"]} election @returns {Candidate[]} */
export const candidatesOf = ({ questions, withdrawn, held_withdrawals: holds = [] }) =>
  questions.flatMap((asked, question) =>
    [...asked.options, ...(asked.declared ?? [])].flatMap((name, option) => {
      if (!canWithdraw({ rules: {}, ...asked }, option)) return [];
      const label = questions.length > 1 ? `${name} (${asked.text})` : name;
      const isWithdrawn = withdrawn[question].includes(option);
      const salt = holds.find((hold) => hold.question === question && hold.option === option)?.salt;
      return [{ id: `${question}-${option}`, question, option, name, label, isWithdrawn, salt }];
    }),
  );

/** @param {Candidate} candidate @returns {[string, string]} */
function optionOf({ id, label, isWithdrawn, salt }) {
  if (salt) return [id, `${t("withdraw.held")} ${label}`];
  return [id, isWithdrawn ? `${t("withdraw.done")} ${label}` : label];
}

/** For a menu. @param {Candidate[]} candidates @returns {[string, string][]} */
export const candidateOptions = (candidates) => [["", t("withdraw.choose")], ...candidates.map(optionOf)];

/** Those who face a Yes/No vote, which cannot change while it runs. @param {Schemas["ElectionView"]} election */
const yesNoCandidates = ({ nominees }) => [...new Set(nominees ?? [])].filter(Boolean);

/** @param {Schemas["ElectionView"]} election */
export const electsPeople = (election) => candidatesOf(election).length + yesNoCandidates(election).length > 0;

/** Tells the committee whose withdrawals are held. @param {Schemas["ElectionView"]} election */
export function heldNotice(election) {
  const names = candidatesOf(election).flatMap(({ label, salt }) => (salt ? label : []));
  if (!names.length || !isRunning(election)) return nothing;
  return notice({ title: `${t("withdraw.held")} ${names.join(", ")}`, text: t("withdraw.held.text") });
}

/** Says what it means for the question if one more candidate leaves. @param {Schemas["ElectionView"]} election @param {number} question */
function remainderText(election, question) {
  const isStanding = (/** @type {Candidate} */ other) =>
    other.question === question && !other.isWithdrawn && !other.salt;
  const remaining = candidatesOf(election).filter(isStanding).length - 1;
  const { method, rules = {}, write_ins: writeIns } = election.questions[question];
  const hasNoRival =
    !traitsOf(method).hasLists &&
    remaining <= Number(rules.seats ?? 1) &&
    rules.none_of_these === undefined &&
    !writeIns;
  return remaining === 0 ? t("withdraw.last") : hasNoRival ? t("withdraw.no_rival") : "";
}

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

  /** The label of the action that starts the vote again. */
  get #remedy() {
    return t(this.vote ? "agenda.annul" : "live.again");
  }

  /** Draws the link to the form, for a meeting's chair. */
  view() {
    if (this.desk.isObserver || !isRunning(this.#election) || !electsPeople(this.#election)) return nothing;
    return html`<div class="aside">${this.#withdrawn()} ${this.dialog.link(t("withdraw"))}${this.dialog.view(t("withdraw"), this.form())}</div>`;
  }

  form() {
    const names = yesNoCandidates(this.#election).join(", ");
    return html`${candidatesOf(this.#election).length ? this.#choice() : nothing}
      ${names ? html`<p>${t("withdraw.yes_no", { names, remedy: this.#remedy })}</p>` : nothing}`;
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
      ${button(t(chosen?.isWithdrawn || chosen?.salt ? "withdraw.undo" : "withdraw.go"), { kind: "main", type: "submit" })}</form>`;
  }

  /** @param {Candidate} candidate */
  async #ask(candidate) {
    const { desk } = this;
    const election = this.#election;
    const { question, option } = candidate;
    const query = new URLSearchParams({ after: "withdraw", question: String(question), option: String(option) });
    /** @type {[Schemas["SecrecyView"], Concession] | undefined} */
    let answers;
    await desk.tryAt("candidate", async () => {
      const secrecy = api.get(`/api/elections/${election.id}/secrecy?${query}`);
      answers = await Promise.all([secrecy, readConcession(desk, election, candidate)]);
    });
    if (!answers) return;
    const [{ refused, warnings }, concession] = answers;
    const exposed = warnings.filter(({ cause }) => cause === "withdrawal");
    if (candidate.salt) return this.#askToDrop(candidate, concession);
    if (!candidate.isWithdrawn) return this.#askToWithdraw(candidate, concession, refused, exposed.length > 0);
    return refused ? this.#leadToCorrection(candidate) : this.#askToReinstate(candidate, concession, exposed);
  }

  /**
   * @param {Candidate} candidate @param {Concession} concession
   * @param {boolean} mustHold It would expose ballots that were cast. @param {boolean} shouldHold Or some that are to come.
   */
  #askToWithdraw({ question, name, label }, concession, mustHold, shouldHold) {
    const election = this.#election;
    const { hasLists } = traitsOf(election.questions[question].method);
    let extent = "runoff";
    const extents = menu("withdraw.extent", ["runoff", "seat"]);
    const consequence =
      !hasLists && (concession.record || concession.takeBack)
        ? html`<fieldset><legend>${t("withdraw.extent", { name })}</legend>
            ${radioButtons("withdraw-extent", extents, extent, (chosen) => (extent = chosen))}</fieldset>
            ${shouldHold ? html`<p>${t("withdraw.hold.concession")}</p>` : nothing}`
        : html`<p>${t(hasLists ? "withdraw.go.text.lists" : "withdraw.go.text")} ${remainderText(election, question)}</p>`;
    const reason = html`${notice({ kind: "warn", title: t("withdraw.hold.title"), text: t("withdraw.hold.text") })}
      <p>${t("withdraw.hold.otherwise", { remedy: this.#remedy })}</p>`;
    return confirmStep(this.desk, {
      title: t("withdraw.go.title", { name: label }),
      text: html`${mustHold ? reason : nothing} ${consequence}`,
      yes: t(mustHold ? "withdraw.hold" : "withdraw.go"),
      option: shouldHold && !mustHold ? { label: t("withdraw.hold"), about: t("withdraw.hold.few_left") } : undefined,
      mail: this.vote ? undefined : { kind: "notice", withdrawal: { question, name, undo: false } },
      isMailOptional: true,
      onYes: (mail, wantsHold) => {
        const salt = base64url(crypto.getRandomValues(new Uint8Array(SALT_BYTES)));
        const body = { question, name, mail, ...((mustHold || wantsHold) && { hold: true, salt }) };
        return this.#send(
          body,
          extent === "runoff" ? { record: concession.record } : { takeBack: concession.takeBack },
        );
      },
    });
  }

  /** @param {Candidate} candidate @param {Concession} concession @param {Schemas["SecrecyWarning"][]} warnings */
  #askToReinstate({ question, name, label }, { takeBack }, warnings) {
    return confirmStep(this.desk, {
      title: t("withdraw.undo.title", { name: label }),
      text: html`<p>${t("withdraw.undo.text")}</p> ${secrecyNotice(warnings)}`,
      yes: t("withdraw.undo"),
      mail: this.vote ? undefined : { kind: "notice", withdrawal: { question, name, undo: true } },
      isMailOptional: true,
      onYes: (mail) => this.#send({ question, name, undo: true, mail }, { takeBack }),
    });
  }

  /** @param {Candidate} candidate @param {Concession} concession */
  #askToDrop({ question, name, label, salt }, { takeBack }) {
    return confirmStep(this.desk, {
      title: t("withdraw.undo.title", { name: label }),
      text: t("withdraw.held.undo"),
      yes: t("withdraw.undo"),
      onYes: () => this.#send({ question, name, undo: true, hold: true, salt }, { takeBack }),
    });
  }

  /** Explains why she cannot stand again on this ballot. @param {Candidate} candidate */
  #leadToCorrection({ label }) {
    const { desk } = this;
    const text = t("withdraw.undo.exposes", { name: label, remedy: this.#remedy });
    if (this.vote || !mayDraft()) return desk.refuse("candidate", text);
    const onYes = () => (location.hash = address(this.#election.id, "reissue"));
    return confirmStep(desk, { title: t("withdraw.undo.title", { name: label }), text, yes: this.#remedy, onYes });
  }

  /** Sends the change and any concession, in an order in which no failure costs anybody a seat. @param {object} body @param {Concession} concession */
  #send(body, { record, takeBack }) {
    const { desk } = this;
    const election = this.#election;
    return desk.tryAt("candidate", async () => {
      await record?.();
      const changed = await act(desk, "withdraw", body, election);
      if (!this.vote) desk.take(changed);
      await takeBack?.();
      this.#chosen = "";
      await this.onChange?.();
    });
  }
}

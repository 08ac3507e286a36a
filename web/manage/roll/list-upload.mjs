// @ts-check
// A list is read here, compared with the roll, and then added to the roll or put in its place.

import { button, notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { ListField } from "./list-field.mjs";
import { refusals } from "./list-preview.mjs";
import { RollComparison } from "./roll-comparison.mjs";
import { changeRoll, nothingSent } from "./roll-sending.mjs";

const MAX_VOTERS = 1_000_000;
const MAX_MEMBERS = 10_000;

export class ListUpload {
  #sent = nothingSent(0);
  /** @type {unknown} */
  #result = nothing;
  #isSending = false;
  #isAskedFor = false;

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} onChanged */
  constructor(desk, onChanged) {
    this.desk = desk;
    this.onChanged = onChanged;
    this.list = new ListField(desk);
    this.comparison = new RollComparison(desk, this.list);
  }

  /** The roll was read again. @param {string[]} groups */
  follow(groups) {
    this.comparison.forget();
    this.list.expectGroups(groups);
  }

  result = () => this.#result;

  get hasSent() {
    return this.#result !== nothing;
  }

  get isOpen() {
    return (this.#isAskedFor ||= !this.list.isEmpty) || !this.desk.election.roll_size;
  }

  open() {
    this.#isAskedFor = true;
    this.desk.page.update();
    document.getElementById("roll")?.focus();
  }

  view() {
    const { desk, list } = this;
    const { done, count } = this.#sent;
    if (this.#isSending) return progress({ label: t("voters.sending", { done, count }), value: done, max: count });
    return html`${desk.mails ? nothing : html`<p>${t("codes.local")}</p>`}
      <section class="card">
        ${list.view({ label: t(desk.mails ? "voters.paste" : "codes.paste"), hint: t("voters.hint"), isDetailed: true })}
        ${list.voters.length ? [this.comparison.view(), this.#actions()] : nothing}
      </section>`;
  }

  /** To add is the usual thing, unless the list looks like a whole roll. */
  #actions() {
    const { changes, isReplacement } = this.comparison;
    if (!changes) return nothing;
    const { busy } = this.desk;
    const [added, changed, removed] = [changes.add.length, changes.change.length, changes.remove.length];
    const newcomers = this.comparison.withFreeNumbers(changes.add);
    /** @param {string} key @param {"main" | "plain"} kind */
    const add = (key, kind) =>
      button(t(newcomers.length ? key : "compare.keep", { count: newcomers.length }), {
        kind,
        busy,
        onClick: () => this.#send({ ...changes, add: newcomers, change: [], remove: [] }),
      });
    if (!changed && !removed) return html`<div class="actions">${add("voters.send", "main")}</div>`;
    const [title, text] = [t("compare.replace.title"), t("compare.replace.text", { added, changed, removed })];
    const step = { title, text, yes: t("compare.replace"), no: t("cancel"), onYes: () => this.#send(changes) };
    /** @param {"main" | "plain"} kind */
    const replace = (kind) => button(step.yes, { kind, busy, onClick: () => confirmStep(this.desk, step) });
    return html`<div class="actions">
        ${isReplacement ? [replace("main"), add("compare.only", "plain")] : [add("voters.send", "main"), replace("plain")]}
      </div>`;
  }

  /** After a failure the list stays in its field, and the comparison shows what is left to do. @param {import("./roll-sending.mjs").Changes} changes */
  async #send(changes) {
    const { desk, list } = this;
    const { add, change, remove } = changes;
    if (desk.election.roll_size + add.length - remove.length > (desk.meeting ? MAX_MEMBERS : MAX_VOTERS))
      return desk.refuse("", t("refused.RollTooLarge"));
    const { members, refused } = list.reading;
    const sent = nothingSent(add.length + change.length + remove.length);
    sent.already = this.comparison.unchanged;
    const withheld = members.length - add.length - sent.already;
    desk.codes.listed = members.filter(({ postal }) => postal.length);
    [this.#sent, this.#result, this.#isSending] = [sent, nothing, true];
    await desk.try(async () => {
      await changeRoll(desk, changes, sent).catch(async (error) => {
        await this.onChanged().catch(() => {}); // Without a connection, the same button can be pressed again.
        throw error;
      });
      list.fill("");
      this.#isAskedFor = false;
      this.#result = outcome({ ...sent, refused: [...refused, ...sent.refused] }, withheld);
      await this.onChanged();
    });
    this.#isSending = false;
    desk.page.update();
  }
}

/** @param {import("./roll-sending.mjs").Sent} sent @param {number} withheld How many lines the comparison has left out. */
function outcome({ accepted, already, changed, removed, isInvited, refused }, withheld) {
  const isReplaced = changed + removed > 0;
  const sentences = [
    isReplaced && t("compare.done.text", { added: accepted, changed, removed }),
    !isReplaced && already && t("voters.already", { count: already }),
    !isReplaced && withheld && t("compare.withheld", { count: withheld }),
    isInvited && t("voters.invited"),
  ];
  const title = isReplaced ? t("compare.done") : t("voters.sent", { count: accepted });
  return [notice({ kind: "good", title, text: sentences.filter(Boolean).join(" ") }), refusals(refused)];
}

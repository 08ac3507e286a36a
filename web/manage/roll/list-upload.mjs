// @ts-check
// A list is read here, compared with the roll, and then added to the roll or put in its place.

import { sortedById } from "../../lists/mixing.mjs";
import { button, notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { isCarried } from "../parts/keep.mjs";
import { Report } from "../parts/mail.mjs";
import { LastList } from "./last-list.mjs";
import { ListField } from "./list-field.mjs";
import { confirmRemoval } from "./removal.mjs";
import { RollComparison } from "./roll-comparison.mjs";
import { changeRoll, isAboutVoters, nothingSent, requireStillDraft } from "./roll-sending.mjs";
import { leftOutSentences, sentences } from "./table/words.mjs";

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
    this.lastList = new LastList(desk);
    if (desk.meeting && !desk.election.roll_size) this.lastList.load();
    this.comparison = new RollComparison(desk, this.list);
    if (this.list.kept.refusal) this.list.prepareTable();
  }

  /** The roll was read again. @param {string[]} groups */
  follow(groups) {
    this.comparison.forget();
    this.list.follow(groups);
  }

  result = () => this.#result;

  get hasSent() {
    return this.#result !== nothing;
  }

  get isOpen() {
    return (this.#isAskedFor ||= !this.list.isEmpty) || !this.desk.election.roll_size;
  }

  /** Whether the table takes the place of the screen. */
  get showsTable() {
    return this.list.isTableOpen && !this.#isSending;
  }

  open() {
    this.#isAskedFor = true;
    this.desk.page.update();
    document.getElementById("roll")?.focus();
  }

  /** Stores the short form's list if its table was confirmed there. One without addresses may be meant for codes alone. */
  async sendCarried() {
    const { list } = this;
    const { id, way, roll_size: size } = this.desk.election;
    const isReady = list.kept.isConfirmed && !list.needsLook && list.result.counts.byMail > 0;
    if (isCarried(id) && isReady && way === "mail" && !size) await this.#sendAll();
  }

  #sendAll = () => this.#send({ add: this.list.voters, change: [], remove: [] });

  /** An empty roll needs no comparison, so its list is sent straight from the table. */
  table() {
    const { desk, list } = this;
    const size = desk.election.roll_size;
    if (size)
      return list.table({
        note: list.kept.refusal ? html`<p>${t("list.stored.count", { count: size })}</p>` : nothing,
      });
    const label = t("voters.send", { count: list.voters.length });
    return list.table({ label, onContinue: this.#sendAll });
  }

  view() {
    const { desk, list } = this;
    const { done, count } = this.#sent;
    if (this.#isSending) return progress({ label: t("voters.sending", { done, count }), value: done, max: count });
    const mayInvite = desk.mails && !desk.meeting && desk.election.status !== "draft";
    const hint = t(mayInvite ? "voters.hint.late" : "voters.hint");
    const shortcut = (!desk.election.roll_size && this.lastList.offer(list)) || nothing;
    return html`${desk.mails ? nothing : html`<p>${t("codes.local")}</p>`}
      <section class="card">
        ${list.view({ label: t(desk.mails ? "voters.paste" : "codes.paste"), hint, shortcut })}
        ${list.isEmpty ? nothing : this.#nextStep()}
      </section>`;
  }

  #nextStep() {
    const { list } = this;
    if (!list.needsLook) return [this.comparison.view(), this.#actions()];
    return html`<div class="actions">${button(t("list.continue"), { kind: "main", onClick: () => list.openTable() })}</div>`;
  }

  /** To add is the usual thing, unless the list looks like a whole roll. */
  #actions() {
    const { changes, isReplacement } = this.comparison;
    if (!changes) return nothing;
    const [added, changed, removed] = [changes.add.length, changes.change.length, changes.remove.length];
    const newcomers = this.comparison.withFreeNumbers(changes.add);
    /** @param {string} key @param {"main" | "plain"} kind */
    const add = (key, kind) =>
      button(t(newcomers.length ? key : "compare.keep", { count: newcomers.length }), {
        kind,
        onClick: () => this.#send({ ...changes, add: newcomers, change: [], remove: [] }),
      });
    if (!changed && !removed) return html`<div class="actions">${add("voters.send", "main")}</div>`;
    const [title, text] = [t("compare.replace.title"), t("compare.replace.text", { added, changed, removed })];
    const onYes = () => this.#send(changes).then(() => sortedById(changes.remove).slice(0, this.#sent.removed));
    const step = { title, text, yes: t("compare.replace"), addsOthers: added > 0, onYes };
    /** @param {"main" | "plain"} kind */
    const replace = (kind) =>
      button(step.yes, { kind, onClick: () => confirmRemoval(this.desk, changes.remove, step) });
    return html`<div class="actions">
        ${isReplacement ? [replace("main"), add("compare.only", "plain")] : [add("voters.send", "main"), replace("plain")]}
      </div>`;
  }

  /**
   * After a failure the list stays, and the comparison shows what is left to do. If the nodes refused a voter, the
   * table comes first.
   * @param {import("./roll-sending.mjs").Changes} changes
   */
  async #send(changes) {
    const { desk, list } = this;
    const { add, change, remove } = changes;
    const sent = nothingSent(add.length + change.length + remove.length);
    this.#sent = sent;
    if (desk.election.roll_size + add.length - remove.length > (desk.meeting ? MAX_MEMBERS : MAX_VOTERS))
      return desk.refuse("", t("refused.RollTooLarge"));
    const { voters, result } = list;
    sent.already = this.comparison.unchanged;
    const withheld = voters.length - add.length - sent.already;
    desk.codes.listed = voters.filter(({ postal }) => postal.length);
    this.#result = nothing;
    this.#isSending = true;
    list.closeTable();
    await desk.try(async () => {
      try {
        await requireStillDraft(desk);
        await changeRoll(desk, changes, sent);
      } catch (error) {
        await this.onChanged().catch(() => {}); // Without a connection, the same button can be pressed again.
        if (!isAboutVoters(error)) throw error;
        return list.noteRefusal(desk.explain(error).text);
      }
      list.fill("");
      this.#isAskedFor = false;
      this.#result = outcome(sent, withheld, leftOutSentences(result), await invitationsAfter(desk, sent));
      await this.onChanged();
    });
    this.#isSending = false;
    if (list.kept.refusal) list.openTable();
    else if (desk.problem) desk.page.update();
    else desk.page.turn();
  }
}

/**
 * Says what became of the invitations, if any were sent. The voters are added even if that cannot be read.
 * @param {import("../desk.mjs").Desk} desk @param {import("./roll-sending.mjs").Sent} sent
 */
async function invitationsAfter(desk, { isInvited }) {
  if (!isInvited) return "";
  const mail = new Report(desk);
  return mail.load().then(
    () => t("voters.invited", { outcome: mail.outcome("invitation") }),
    () => "",
  );
}

/**
 * @param {import("./roll-sending.mjs").Sent} sent
 * @param {number} withheld How many rows the comparison has left out.
 * @param {string} leftOut What the table has left out.
 * @param {string} invitations
 */
function outcome({ accepted, already, changed, removed }, withheld, leftOut, invitations) {
  const isReplaced = changed + removed > 0;
  const text = sentences([
    isReplaced && t("compare.done.text", { added: accepted, changed, removed }),
    !isReplaced && already > 0 && t("voters.already", { count: already }),
    !isReplaced && withheld > 0 && t("compare.withheld", { count: withheld }),
    leftOut,
    invitations,
  ]);
  return notice({ kind: "good", title: isReplaced ? t("compare.done") : t("voters.sent", { count: accepted }), text });
}

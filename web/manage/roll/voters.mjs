// Who may vote: a list that is read here first, then sent piece by piece; below it the roll as it stands.

import { ask, button, choice, dialog, notice, progress } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { MissingCodes } from "../codes/missing.mjs";
import { lettersNote, savedNote } from "../codes/notes.mjs";
import { wayQuestion } from "../codes/way.mjs";
import { unusedGroups } from "../questions/groups.mjs";
import { skipsTrustees } from "../stages.mjs";
import { ListField } from "./list-field.mjs";
import { refusals } from "./list-preview.mjs";
import { RollComparison } from "./roll-comparison.mjs";
import { RollList } from "./roll-list.mjs";
import { addVoters, nothingSent, replaceRoll } from "./roll-sending.mjs";
import { VoterForm } from "./voter-form.mjs";

const MOST_VOTERS = 1_000_000;

export class Screen {
  /** @type {import("./roll-sending.mjs").Sent & {withheld: number, isReplaced: boolean} | null} */
  #sent = null;
  #isSending = false;

  constructor(desk) {
    this.desk = desk;
    this.roll = new RollList(desk, false, () => this.#changed());
    this.list = new ListField(desk);
    this.comparison = new RollComparison(desk, this.list);
    this.form = new VoterForm(desk, this.load);
    this.codeless = new MissingCodes(desk);
  }

  load = async () => {
    await Promise.all([this.roll.load(), this.#changed()]);
    this.list.expectGroups(this.roll.groups);
  };

  #changed() {
    this.comparison.forget();
    return this.codeless.load();
  }

  get #mayAdd() {
    const { status, late_voters: late } = this.desk.election;
    return !this.desk.isObserver && (status === "draft" || (late && status === "open"));
  }

  view() {
    const { desk } = this;
    const mayPrepare = desk.election.status === "draft" && !desk.isObserver;
    return html`
      <h1>${t("voters")}</h1>
      ${this.#sent && !this.#isSending ? this.#result() : nothing}
      ${savedNote(desk)} ${this.codeless.view()} ${this.#sent ? lettersNote(desk) : nothing}
      ${mayPrepare ? [unusedGroups(desk, this.roll.groups), wayQuestion(desk, this.load)] : nothing}
      ${this.#mayAdd ? this.#adding() : nothing} ${desk.problems()}
      ${this.roll.view()}
      ${mayPrepare && !desk.meeting ? [this.#late(), this.#paper()] : nothing}
      ${mayPrepare && desk.election.roll_size ? html`<div class="actions">${this.#onward()}</div>` : nothing}
    `;
  }

  #onward() {
    const kind = this.list.voters.length ? "plain" : "main";
    return button(t("onward"), {
      kind,
      onClick: () => this.desk.go(skipsTrustees(this.desk.election) ? "dates" : "trustees"),
    });
  }

  #adding() {
    if (this.#isSending) {
      const { done, count } = this.#sent;
      return progress({ label: t("voters.sending", { done, count }), value: done, max: count });
    }
    const hasList = this.list.voters.length > 0;
    return html`${this.desk.mails ? nothing : html`<p>${t("codes.local")}</p>`}
      ${this.list.view(hasList ? html`${this.comparison.view()} ${this.#actions()}` : nothing)}
      ${hasList ? nothing : this.form.view(this.roll.groups)}`;
  }

  /** To add is the usual thing, unless the list looks like a whole roll. */
  #actions() {
    const { busy } = this.desk;
    const { accepted, isWhole } = this.comparison;
    const count = (accepted?.add ?? this.list.voters).length;
    const mayReplace = accepted && accepted.change.length + accepted.remove.length > 0;
    const add = (words, kind) =>
      button(t(count ? words : "compare.keep", { count }), { kind, busy, onClick: () => this.#add() });
    if (this.comparison.isUnanswered) return notice({ kind: "warn", text: t("compare.answer") });
    if (!mayReplace) return html`<div class="actions">${add("voters.send", "main")}</div>`;
    const replace = (kind) => button(t("compare.replace"), { kind, busy, onClick: () => ask("replace") });
    const numbers = { added: count, changed: accepted.change.length, removed: accepted.remove.length };
    const isReplacing = isWhole && (this.comparison.found.unchanged > 0 || accepted.change.length > 0);
    return html`<div class="actions">
        ${isReplacing ? [replace("main"), add("compare.only", "plain")] : [add("voters.send", "main"), replace("plain")]}
      </div>
      ${dialog({
        ...{ id: "replace", title: t("compare.replace.title"), text: t("compare.replace.text", numbers) },
        ...{ yes: t("compare.replace"), no: t("cancel"), onYes: () => this.#replace(accepted) },
      })}`;
  }

  #result() {
    const { accepted, already, changed, removed, withheld, isReplaced, isInvited, refused } = this.#sent;
    const sentences = [
      isReplaced && t("compare.done.text", { added: accepted, changed, removed }),
      already && t("voters.already", { count: already }),
      withheld && t("compare.withheld", { count: withheld }),
      isInvited && t("voters.invited"),
    ];
    const title = isReplaced ? t("compare.done") : t("voters.sent", { count: accepted });
    return html`${notice({ kind: "good", title, text: sentences.filter(Boolean).join(" ") })}
      ${refused.length ? refusals(refused) : nothing}`;
  }

  #late() {
    const { desk } = this;
    const onChange = (late_voters) =>
      desk.try(async () => {
        desk.type({ late_voters });
        await desk.save();
      });
    return choice({
      ...{ name: "late", value: "late", type: "checkbox", label: t("voters.late"), about: t("voters.late.hint") },
      ...{ checked: desk.draft.late_voters, onChange },
    });
  }

  #paper() {
    const { desk } = this;
    const onChange = (paper) =>
      desk.try(async () => {
        desk.type({ paper });
        await desk.save();
      });
    const box = choice({
      ...{ name: "paper", value: "paper", type: "checkbox", label: t("paper.allow"), about: t("paper.allow.hint") },
      ...{ checked: Boolean(desk.draft.paper), onChange },
    });
    return html`<details class="rare" id="on-paper" ?open=${desk.election.paper}><summary>${t("stage.paper")}</summary>${box}</details>`;
  }

  async #add() {
    const { desk, comparison } = this;
    if (!comparison.found) {
      if (!(await desk.try(() => comparison.prepare()))) return;
      if (comparison.found?.changed.some(({ isGuess }) => isGuess)) return desk.refuse("", t("compare.look"));
    }
    if (comparison.isUnanswered) return;
    const { withheld } = comparison;
    const members = comparison.answered(this.list.voters.filter((member) => !withheld.has(member)));
    const sent = { ...nothingSent(members.length), withheld: withheld.size, isReplaced: false };
    await this.#send(sent, comparison.accepted?.add.length ?? members.length, async () => {
      await comparison.requireCurrent();
      await addVoters(desk, members, sent);
    });
  }

  /** @param {import("./roll-comparison.mjs").Accepted} accepted */
  #replace(accepted) {
    const { add, change, remove } = accepted;
    const sent = { ...nothingSent(add.length + change.length + remove.length), withheld: 0, isReplaced: true };
    return this.#send(sent, add.length - remove.length, () => replaceRoll(this.desk, accepted, sent));
  }

  /** After a failure the whole list stays in the field, and the comparison shows what is left to do. */
  async #send(sent, growth, work) {
    const { desk } = this;
    const { members, refused } = this.list.reading;
    if (desk.election.roll_size + growth > MOST_VOTERS) return desk.refuse("", t("refused.RollTooLarge"));
    desk.codes.listed = members.filter(({ postal }) => postal.length);
    [this.#sent, this.#isSending] = [sent, true];
    const done = await desk.try(work);
    this.#isSending = false;
    if (done) {
      this.list.drop(members.length);
      sent.refused = [...refused, ...sent.refused].sort((one, other) => one.line - other.line);
    } else if (sent.done === 0 || sent.isReplaced) this.#sent = null;
    const { problem } = desk;
    // Without a connection the comparison stays, so that the same button can be pressed again.
    if (done) this.comparison.forget();
    await desk.try(async () => {
      await desk.reload();
      await this.load();
    });
    if (problem) desk.refuse(problem.field, problem.text);
  }
}

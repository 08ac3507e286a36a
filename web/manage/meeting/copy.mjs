// @ts-check
// "Use this meeting again": says what comes along, and makes the copy exactly once.

import { timeLimit } from "../../lib/client/nodes.mjs";
import { api, Refused } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Desk } from "../desk.mjs";
import { checkbox } from "../parts/choices.mjs";
import { fromField, isSkipped } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { address } from "../parts/route.mjs";
import { isMember } from "../roll/earlier-voters.mjs";
import { noteCopied } from "./copy-tasks.mjs";
import { noteUnfinishedCopy, unfinishedCopyOf } from "./unfinished-copies.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { UnfinishedCopy } from "./unfinished-copies.mjs"
 */

const COPYING_MS = 300_000;
/** The servers refuse these before they record anything. */
const BEFORE_COPYING = ["BadDefinition", "NotOrganiser", "RoleMissing"];

export class Screen extends Component {
  #original = this.desk.election;
  /** The copy has a desk of its own while it gets its codes, because the page still shows the original. */
  #copyDesk = new Desk(/** @type {ConstructorParameters<typeof Desk>[0]} */ (this.desk.page), this.desk.onSignedOut);
  /** Those who come along. @type {Schemas["VoterView"][]} */
  #members = [];
  #hasErased = false;
  #isLeft = false;
  /** Whether the attempt at hand goes on with an earlier one. */
  #isResumed = false;
  #unfinished = unfinishedCopyOf(this.#original.id);
  form = new Form(this.desk, "copy-", this.#original.id, {
    title: this.#original.title,
    date: "",
    codes: !this.desk.meeting?.code_file_lost_at,
  });

  async load() {
    const roll = await wholeRoll(this.desk);
    this.#members = roll.filter(isMember);
    this.#hasErased = roll.some(({ erased }) => erased);
  }

  end() {
    this.#isLeft = true;
    this.#copyDesk.prompt?.decline();
  }

  get #hasCodes() {
    return Boolean(this.#original.organiser_key) && this.#members.length > 0;
  }

  get #renewsCodes() {
    return this.#hasCodes && this.form.values.codes;
  }

  view() {
    const { desk, form } = this;
    const unfinished = desk.busy && !this.#isResumed ? undefined : this.#unfinished;
    const setCodes = (/** @type {boolean} */ codes) => form.set({ codes });
    const hint = t(this.#original.way === "code" ? "reuse.codes.only" : "reuse.codes.hint");
    const date = form.field("date", {
      label: t("chair.date"),
      type: "datetime-local",
      // Half a date has no value, and drawing that would empty the field.
      onInput: (value) => document.querySelector("#copy-date:valid") && form.set({ date: value }),
    });
    const content = html`
      ${unfinished ? unfinishedNote(unfinished) : form.field("title", { label: t("reuse.title"), maxlength: 200 })}
      ${date}
      ${this.#hasCodes ? checkbox("copy-codes", t("reuse.codes"), form.values.codes, setCodes, hint) : nothing}
      <h2>${t("reuse.along")}</h2>${list(this.#along())}
      <h2>${t("reuse.behind")}</h2>${list(this.#behind())}
      ${desk.problems()}
      <div class="actions">
        ${button(t(unfinished ? "reuse.finish" : "copy.go"), { kind: "main", type: "submit" })}
        ${unfinished ? button(t("reuse.abandon"), { onClick: () => this.#abandon() }) : nothing}
      </div>`;
    return html`<h1>${t("reuse")}</h1>
      <p class="lead">${t("reuse.text")}</p>
      <div class="card">${form.view(content, (_, element) => this.#submit(element["copy-date"]))}</div>
      ${this.#copyDesk.meanwhile()}`;
  }

  #along() {
    const { attachments, trustees, way } = this.#original;
    const count = way === "code" && !this.#renewsCodes ? 0 : this.#members.length;
    const names = attachments.map(({ name }) => name).join(" · ");
    return [
      t("reuse.along.settings"),
      count > 0 && t("reuse.along.members", { count }),
      t(this.desk.meeting?.began_at ? "reuse.along.agenda" : "reuse.along.agenda.planned"),
      names && t("reuse.along.documents", { names }),
      trustees.some(({ node }) => !node) && t("reuse.along.trustees"),
    ];
  }

  #behind() {
    const hasBegun = this.desk.meeting?.began_at;
    return [
      t("reuse.behind.candidates"),
      hasBegun && t("reuse.behind.business"),
      t("reuse.behind.people"),
      this.#hasErased && t("reuse.behind.erased"),
      this.#original.way === "code" && this.#hasCodes && !this.#renewsCodes && t("reuse.behind.members"),
      this.#original.organiser_key && t("reuse.behind.codes"),
    ];
  }

  /** @param {UnfinishedCopy} [copy] */
  #note(copy) {
    this.#unfinished = copy;
    noteUnfinishedCopy(this.#original.id, copy);
  }

  #abandon() {
    const id = this.#unfinished?.id;
    this.#note();
    location.hash = id ? address(id, "summary") : "";
  }

  /** @param {HTMLInputElement} date */
  #submit(date) {
    const { desk, form } = this;
    if (desk.busy) return;
    this.#unfinished = unfinishedCopyOf(this.#original.id) ?? this.#unfinished; // Another tab may have begun one.
    this.#isResumed = Boolean(this.#unfinished);
    if (!this.#isResumed && !form.text("title")) return form.refuse("title", t("copy.title.missing"));
    if (!date.validity.valid) return form.refuse("date", t("chair.date.wrong"));
    if (isSkipped(date.value)) return form.refuse("date", t("dates.skipped"));
    return desk.try(() => this.#copy(this.#unfinished ?? { key: crypto.randomUUID(), title: form.text("title") }));
  }

  /** @param {UnfinishedCopy} copy */
  async #copy(copy) {
    const { desk } = this;
    const codes = this.#renewsCodes ? await import("../codes/renewing.mjs") : null;
    if (!copy.id) await codes?.openOldFile(desk, this.#members);
    const id = copy.id ?? (await this.#send(copy));
    await this.#copyDesk.open(id);
    if (this.#copyDesk.meeting?.state === "ended") {
      this.#note();
      throw new Stopped(t("reuse.deleted"));
    }
    const opens = fromField(this.form.values.date);
    if (opens) this.#copyDesk.take(await api.patch(this.#copyDesk.path, { opens_at: opens }));
    if (codes && this.#isLeft) return;
    await codes?.renewCodes(desk, this.#members, this.#copyDesk).catch((error) => {
      throw error.message === t("codes.declined") ? new Stopped(t("reuse.codes.missing")) : error;
    });
    this.#note();
    this.form.clear();
    if (this.#isLeft) return;
    if (codes) desk.codes.adopt(this.#copyDesk.codes);
    location.hash = address(id, "summary");
  }

  /** Returns the id of the new meeting. @param {UnfinishedCopy} copy */
  async #send(copy) {
    const path = `/api/meetings/${this.#original.id}/copy`;
    const headers = { "Idempotency-Key": copy.key };
    this.#note(copy);
    try {
      const answer = await api.ask("POST", path, { title: copy.title }, headers, { signal: timeLimit(COPYING_MS) });
      /** @type {Schemas["MeetingCopyView"]} */
      const meeting = await answer.json();
      noteCopied(meeting);
      this.#note({ ...copy, id: meeting.id });
      return meeting.id;
    } catch (error) {
      if (error instanceof Refused && BEFORE_COPYING.includes(error.refusal ?? "") && !this.#isResumed) this.#note();
      throw error;
    }
  }
}

/** @param {unknown[]} lines */
const list = (lines) => html`<ul>${lines.filter(Boolean).map((line) => html`<li>${line}</li>`)}</ul>`;

/** @param {UnfinishedCopy} copy */
function unfinishedNote({ title }) {
  const text = html`${asWritten(title)}<br />${t("reuse.unfinished.text")}`;
  return notice({ kind: "warn", title: t("reuse.unfinished"), text });
}

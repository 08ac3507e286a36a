// Who may vote: a list that is read here first, then sent piece by piece; below it the roll as it stands.

import { api } from "../ui/api.mjs";
import { button, choice, notice, progress, table } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { readRoll, textOf } from "./roll-file.mjs";
import { RollList } from "./roll-list.mjs";

const PIECE = 500;
const SHOWN = 5;
const MOST_REFUSED = 50;
/** A longer list stays out of the field: a browser would take too long to lay it out. */
const LONGEST_SHOWN = 200_000;
const KEPT = "roll:";

export class Screen {
  #text = "";
  #read = readRoll("");
  #fault = "";
  /** @type {{done: number, accepted: number, already: number, refused: import("./roll-file.mjs").Refused[]} | null} */
  #sent = null;
  #isSending = false;

  constructor(desk) {
    this.desk = desk;
    this.roll = new RollList(desk);
    this.#take(sessionStorage.getItem(KEPT + desk.election.id) ?? "");
  }

  load = () => this.roll.load();

  get #mayAdd() {
    const { status, late_voters: late } = this.desk.election;
    return status === "draft" || (late && status === "open");
  }

  view() {
    const { desk } = this;
    const isDraft = desk.election.status === "draft";
    return html`
      <h1>${t("voters")}</h1>
      ${this.#sent && !this.#isSending ? this.#result() : nothing}
      ${this.#mayAdd ? this.#adding() : nothing} ${desk.problems()}
      ${this.roll.view()}
      ${isDraft ? this.#late() : nothing}
      ${isDraft && desk.election.roll_size ? html`<div class="actions">${this.#onward()}</div>` : nothing}
    `;
  }

  #onward() {
    const kind = this.#read.voters.length ? "plain" : "main";
    return button(t("onward"), { kind, onClick: () => this.desk.go("trustees") });
  }

  #adding() {
    if (this.#isSending) {
      const { done } = this.#sent;
      return progress({
        label: t("voters.sending", { done, count: this.#read.voters.length }),
        value: done,
        max: this.#read.voters.length,
      });
    }
    const { voters, refused } = this.#read;
    const send = button(t("voters.send", { count: voters.length }), {
      kind: "main",
      busy: this.desk.busy,
      onClick: () => this.#send(),
    });
    return html`
      <section class="card" @dragover=${(event) => event.preventDefault()} @drop=${(event) => this.#drop(event)}>
        <label class="label" for="roll">${t(this.desk.election.roll_size ? "voters.more" : "voters.paste")}</label>
        <p class="hint" id="roll-hint">${t("voters.hint")}</p>
        <textarea class="input" id="roll" aria-describedby="roll-hint" spellcheck="false" .value=${this.#text}
          @input=${({ target }) => this.#typed(target.value)}></textarea>
        <p class="or"><span>${t("voters.or")}</span>
          <label class="button file">${t("voters.file")}<input type="file" accept=".csv,.txt,.tsv,text/*" @change=${({ target }) => this.#open(target.files[0])} /></label>
        </p>
        ${this.#fault ? notice({ kind: "bad", text: t(this.#fault) }) : nothing}
        ${voters.length || refused.length || this.#text.trim() ? html`<div role="status">${this.#preview()}</div>` : nothing}
        ${voters.length ? html`<div class="actions">${send}</div>` : nothing}
      </section>
    `;
  }

  #preview() {
    const { voters, refused } = this.#read;
    const line = ({ email, weight }) =>
      html`<li>${email}${weight === 1 ? nothing : ` (${t("roll.votes", { count: weight })})`}</li>`;
    const rest = voters.length - SHOWN;
    return html`
      <h2>${t("voters.found", { count: voters.length })}</h2>
      <ul class="first">${voters.slice(0, SHOWN).map(line)}${rest > 0 ? html`<li class="soft">${t("voters.rest", { count: rest })}</li>` : nothing}</ul>
      ${refused.length ? refusals(refused) : nothing}
    `;
  }

  #result() {
    const { accepted, already, refused } = this.#sent;
    const text = already ? t("voters.already", { count: already }) : "";
    return html`${notice({ kind: "good", title: t("voters.sent", { count: accepted }), text })}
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

  #typed(text) {
    this.#take(text, true);
    this.desk.page.update();
  }

  #take(text, isShown = text.length <= LONGEST_SHOWN) {
    [this.#text, this.#fault, this.#read] = [isShown ? text : "", "", readRoll(text)];
    try {
      // Addresses of people outlive neither the tab nor the sending.
      if (text) sessionStorage.setItem(KEPT + this.desk.election.id, text);
      else sessionStorage.removeItem(KEPT + this.desk.election.id);
    } catch {
      // A private window, or a long list: it lasts as long as the page.
    }
  }

  #drop(event) {
    event.preventDefault();
    this.#open(event.dataTransfer.files[0]);
  }

  async #open(file) {
    if (!file) return;
    try {
      this.#take(textOf(new Uint8Array(await file.arrayBuffer())));
    } catch {
      this.#fault = "voters.spreadsheet";
    }
    this.desk.page.update();
  }

  /** Piece by piece; after a failure the rest stays in the field. */
  async #send() {
    const { voters } = this.#read;
    this.#sent = { done: 0, accepted: 0, already: 0, refused: [] };
    this.#isSending = true;
    const done = await this.desk.try(async () => {
      for (let start = 0; start < voters.length; start += PIECE) {
        await this.#sendPiece(voters.slice(start, start + PIECE));
      }
    });
    this.#isSending = false;
    if (!done && this.#sent.done === 0) this.#sent = null;
    this.#take(
      done
        ? ""
        : voters
            .slice(this.#sent?.done ?? 0)
            .map(({ email, weight }) => `${email},${weight}`)
            .join("\n"),
    );
    const { problem } = this.desk;
    await this.desk.try(async () => {
      await this.desk.reload();
      await this.roll.load();
    });
    if (problem) this.desk.refuse(problem.field, problem.text);
  }

  async #sendPiece(piece) {
    const body = { voters: piece.map(({ email, weight }) => ({ email, weight })) };
    const { accepted, already, refused } = await api.post(`${this.desk.path}/roll`, body);
    this.#sent.done += piece.length;
    this.#sent.accepted += accepted;
    this.#sent.already += already;
    // The nodes are stricter than this page.
    for (const { line, value, reason } of refused) {
      if (!reason.endsWith("already"))
        this.#sent.refused.push({ line: piece[line - 1].line, value, reason: "address" });
    }
    this.desk.page.update();
  }
}

function refusals(refused) {
  const rows = refused
    .slice(0, MOST_REFUSED)
    .map(({ line, value, reason, of }) => [line, value, t(`voters.refused.${reason}`, { line: of })]);
  const columns = [{ label: t("voters.line") }, { label: t("voters.value") }, { label: t("voters.reason") }];
  return html`<div class="refusals">${table({ caption: t("voters.refused", { count: refused.length }), columns, rows })}</div>`;
}

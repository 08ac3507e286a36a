// @ts-check
// The minutes of an election or a meeting. A node words them. Here they get the code file's names, and are laid out.

import { api } from "../../ui/api.mjs";
import { button } from "../../ui/components.mjs";
import { saveFile } from "../../ui/files.mjs";
import { currentLanguage, t } from "../../ui/i18n.mjs";
import { oneAtATime } from "../../ui/live.mjs";
import { listedName } from "../../ui/named-votes.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { awaitsNames, membersOf } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { onPaper } from "./paper.mjs";
import { RemarksForm } from "./remarks.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["MinutesDocument"]} MinutesDocument
 * @typedef {MinutesDocument["body"][number]} Block
 * @typedef {Schemas["TableBlock"]["rows"][number][number]} Cell
 */

/** @param {Block} block */
const listsMembers = (block) => block.type === "table" && typeof block.rows[0]?.[0] === "object";

export class Minutes {
  /** @type {MinutesDocument | null} */
  #document = null;
  #language = "";
  /** Whether to list who was at a meeting. Null leaves that to the node. @type {boolean | null} */
  attendance = null;
  /** Called before they are printed, for a screen that can print something else too. */
  onPrint = () => {};

  /** @param {import("../desk.mjs").Desk} desk @param {import("../parts/autosave.mjs").Autosave[]} notes Those of a meeting. */
  constructor(desk, ...notes) {
    this.desk = desk;
    this.remarks = new RemarksForm(desk);
    this.forms = [...notes, this.remarks];
    for (const form of this.forms) form.onSaved = () => this.refresh();
  }

  /** Throws Refused, NoAnswer. */
  async load() {
    await Promise.all([this.refresh(), ...this.forms.map((form) => form.load())]);
  }

  /** Throws Refused, NoAnswer. */
  refresh = oneAtATime(async () => {
    this.#language = currentLanguage();
    const attendance = this.attendance === null ? "" : `&attendance=${this.attendance}`;
    this.#document = await api.get(`${this.desk.path}/minutes?language=${this.#language}${attendance}`);
  });

  /** A failure is not reported here, because printing and saving ask again. */
  refreshSoon() {
    const update = () => this.desk.page.update();
    this.refresh().then(update, update);
  }

  /** Only paper shows this. The browser's own "Print" waits for no save, so unsaved texts are printed at the top. */
  view() {
    if (!this.#document) return nothing;
    if (this.#language !== currentLanguage()) this.refreshSoon();
    const minutes = this.#withNames(this.#document);
    /** @type {Block[]} */
    const unsaved = this.forms
      .flatMap((form) => form.unsaved.filter(Boolean))
      .map((text) => ({ type: "text", style: "notice", text: t("minutes.edit.unsaved", { text }) }));
    return onPaper({ ...minutes, body: [...unsaved, ...minutes.body] });
  }

  print = () => this.#printFresh(true);

  /** The other ways to take the minutes along. */
  get menuItems() {
    const save = { label: t("minutes.save"), onClick: () => this.desk.try(() => this.#save()) };
    return this.#needsCodeFile
      ? [save, { label: t("minutes.nameless"), onClick: () => this.#printFresh(false) }]
      : [save];
  }

  /** Draws all of these as buttons, for a screen that has no menu. @param {"main" | "plain"} kind That of "Print". */
  buttons(kind) {
    return html`${button(t("results.print"), { kind, onClick: this.print })}
      ${this.menuItems.map(({ label, onClick }) => button(label, { onClick }))}`;
  }

  /** @param {boolean} wantsNames */
  async #printFresh(wantsNames) {
    this.onPrint();
    if (await this.desk.try(() => this.#complete(wantsNames))) setTimeout(print);
  }

  /** Those whom the minutes list. */
  get #members() {
    const { body = [], annexes = [], private_annex: privateAnnex = [] } = this.#document ?? {};
    const blocks = [...body, ...annexes.flat(), ...privateAnnex];
    const cells = blocks.flatMap((block) => (block.type === "table" ? block.rows.flat() : []));
    return cells.filter((cell) => typeof cell !== "string");
  }

  /** Whether the minutes list members whose names only the code file has. */
  get #needsCodeFile() {
    return awaitsNames(this.desk) && this.#members.length > 0;
  }

  /** Throws Stopped, Refused, NoAnswer. */
  async #complete(wantsNames = true) {
    for (const form of this.forms) await form.flush();
    await this.refresh();
    const { codes, election } = this.desk;
    if (wantsNames && this.#needsCodeFile) await codes.need();
    const { missing } = codes;
    if (election.way === "code") codes.compare(this.#members);
    // It stops only once, because the newest copy may be lost.
    if (codes.missing > missing) throw new Stopped(t("minutes.outdated"));
  }

  async #save() {
    const { asWordFile } = await import("./word.mjs");
    await this.#complete();
    const minutes = this.#withNames(/** @type {MinutesDocument} */ (this.#document));
    const file = await asWordFile(minutes);
    saveFile(`${minutes.title}.docx`, file, file.type);
  }

  /** @param {MinutesDocument} minutes */
  #withNames(minutes) {
    const { file } = this.desk.codes;
    return file ? withNames(minutes, (id) => listedName(membersOf(file)?.get(id) ?? {})) : minutes;
  }
}

/**
 * The document with the names that only this computer has, and sorted by them.
 * @param {MinutesDocument} minutes @param {(id: string) => string} nameOf Empty for an unknown member.
 * @returns {MinutesDocument}
 */
export function withNames(minutes, nameOf) {
  const { compare } = new Intl.Collator(minutes.language, { numeric: true });
  const named = (/** @type {Cell} */ cell) =>
    typeof cell === "string" ? cell : (!cell.erased && nameOf(cell.id)) || cell.text;
  /** @param {Block} block @returns {Block} */
  const filled = (block) => {
    if (block.type !== "table" || !listsMembers(block)) return block;
    return { ...block, rows: block.rows.map((row) => row.map(named)).sort(([a], [b]) => compare(a, b)) };
  };
  return {
    ...minutes,
    body: minutes.body.map(filled),
    annexes: minutes.annexes.map((annex) => annex.map(filled)),
    ...(minutes.private_annex && { private_annex: minutes.private_annex.map(filled) }),
  };
}

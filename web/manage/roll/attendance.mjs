// Who took part: numbers and names, to read, to print and to save. It shows no times.

import { asWritten, button, table } from "../../ui/components.mjs";
import { saveFile } from "../../ui/files.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames, openFirst } from "../codes/names.mjs";
import { label, sheet } from "../result/sheet.mjs";
import { rollPage, wholeRoll } from "./roll-pages.mjs";

const TOOK_PART = { took_part: "yes" };
const COLUMNS = ["number", "name", "email", "group", "weight"];

/** The same rows as `ballot organiser voters --csv` has, in the reader's language. */
export const voterSheet = (voters) =>
  sheet([
    [...COLUMNS, "took_part"].map((name) => t(`attendance.${name}`)),
    ...voters.map(({ number, name, email, group, weight, status }) => [
      ...[label(number), label(name), email, label(group), weight],
      t(status === "began" ? "attendance.yes" : "attendance.no"),
    ]),
  ]);

export class Screen {
  #voters = [];
  #isWhole = true;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  async load() {
    const { voters, next } = await rollPage(this.desk, TOOK_PART);
    [this.#voters, this.#isWhole] = [voters, !next];
  }

  view() {
    const { desk } = this;
    const { title, issued, on_paper: onPaper, roll_size: roll } = desk.election;
    const count = this.#isWhole ? this.#voters.length : issued + onPaper;
    return html`
      <h1>${t("stage.attendance")}</h1>
      <p class="lead">${asWritten(title)}: ${t("attendance.count", { count, roll })}</p>
      <p>${t("attendance.text")}</p>
      ${desk.problems()} ${lacksNames(desk) ? openFirst(desk, () => this.load()) : this.#list()}
    `;
  }

  #list() {
    const { desk } = this;
    return html`
      <div class="actions no-print">
        ${button(t("attendance.print"), { kind: "main", busy: desk.busy, onClick: () => this.#print() })}
        ${button(t("attendance.save"), { busy: desk.busy, onClick: () => this.#save() })}
      </div>
      ${this.#isWhole ? nothing : html`<p>${t("attendance.some", { count: this.#voters.length })}</p>`}
      ${this.#voters.length ? this.#table() : nothing}
    `;
  }

  /** Only the columns that tell something: an address only where a member has no name. */
  #table() {
    const tells = { email: ({ name, email }) => !name && email, weight: ({ weight }) => weight !== 1 };
    const shown = COLUMNS.filter((name) => this.#voters.some(tells[name] ?? ((voter) => voter[name])));
    const cell = (voter, name) => (name === "weight" ? t("attendance.votes", voter) : asWritten(voter[name] ?? ""));
    return table({
      caption: t("attendance.caption"),
      columns: shown.map((name) => ({ label: t(`attendance.${name}`), number: name === "weight" })),
      rows: this.#voters.map((voter) => shown.map((name) => cell(voter, name))),
    });
  }

  async #print() {
    const load = async () => {
      [this.#voters, this.#isWhole] = [await wholeRoll(this.desk, TOOK_PART), true];
    };
    if (this.#isWhole || (await this.desk.try(load))) print();
  }

  #save() {
    const name = `${this.desk.election.title} - ${t("stage.attendance")}.csv`;
    return this.desk.try(async () => saveFile(name, voterSheet(await wholeRoll(this.desk)), "text/csv"));
  }
}

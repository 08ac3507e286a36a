// @ts-check
// The dialog with a result's files: its figures, a picture of each question, the ballots, and for admins the whole log.

import { timeLimit } from "../../lib/client/nodes.mjs";
import { paperStatements } from "../../lib/statements/count.mjs";
import { api } from "../../ui/api.mjs";
import { BallotFiles } from "../../ui/ballot-files.mjs";
import { resultImage, savePicture } from "../../ui/charts/image.mjs";
import { textOf } from "../../ui/charts/wording.mjs";
import { storiesOf } from "../../ui/charts.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { saveFile } from "../../ui/files.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { resultSheet } from "./files.mjs";

/** @typedef {import("#api").Schemas["ResultsView"]} Results */

const EXPORT_MS = 3_600_000;

export class Downloads extends Component {
  dialog = new Dialog(this.desk, "downloads");
  #ballotFiles = new BallotFiles(this.desk.page);

  /** @param {Results} results */
  view(results) {
    return this.dialog.view(t("results.files"), () => this.#content(results));
  }

  /** @param {Results} results */
  #content(results) {
    const { id, title } = this.desk.election;
    const saveSheet = () => saveFile(`${title}.csv`, resultSheet(results), "text/csv");
    return html`
      <div class="actions">
        ${button(t("results.csv"), { onClick: saveSheet })}
        ${button(t("results.again"), { onClick: () => this.desk.try(() => this.#saveElection()) })}
      </div>
      <h3>${t("results.pictures")}</h3>
      <div id="pictures">${storiesOf(results).map((story, number) => pictureLine(results, story, number))}</div>
      <h3>${t("decision.ballots")}</h3>
      <div id="ballot-files">${this.#ballotFiles.lines(id, results.questions)}</div>
      ${api.user?.roles.includes("admin") ? this.#wholeLog() : nothing}
    `;
  }

  #wholeLog() {
    const save = async () => {
      const response = await api.ask("GET", "/api/ledger/export", undefined, {}, { signal: timeLimit(EXPORT_MS) });
      saveFile(`${location.hostname}.ballots`, await response.blob(), "application/octet-stream");
    };
    return html`
      <div class="actions">${button(t("results.record"), { onClick: () => this.desk.try(save) })}</div>
      <p class="hint">${t("results.record.hint")}</p>
    `;
  }

  /** The file opens as the same draft that a copy would be. */
  async #saveElection() {
    const { path, election } = this.desk;
    const copy = await api.get(`${path}/file`);
    saveFile(`${election.title}.json`, `${JSON.stringify(copy, null, 2)}\n`, "application/json");
  }
}

/** @param {Results} results @param {import("../../ui/charts/story.mjs").Story} story @param {number} number */
function pictureLine(results, story, number) {
  const { title } = results;
  const note = `${textOf(...paperStatements(results))} ${t("site")}`.trim();
  /** @param {"png" | "svg"} format */
  const offer = (format) =>
    button(format.toUpperCase(), {
      describedBy: `picture-${number}`,
      onClick: () => savePicture(resultImage({ title, story, note }), title, format),
    });
  return html`<p class="ballot-file">
    <span id="picture-${number}">${asWritten(story.question.text)}</span> ${offer("png")} ${offer("svg")}</p>`;
}

// @ts-check
// The ballots of a counted election as files, to be counted again with other tools.

import { traitsOf } from "../lib/counting/traits.mjs";
import { api, explain } from "./api.mjs";
import { asWritten, button, notice } from "./components.mjs";
import { saveFile } from "./files.mjs";
import { t } from "./i18n.mjs";
import { html, nothing } from "./page.mjs";

/** BLT has preferences, and no points, grades, heaped votes or lists. */
const WITHOUT_BLT = ["points", "grades", "votes", "list"];

export class BallotFiles {
  #problem = "";

  /** @param {{update: () => void}} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {string} id @param {import("#api").Schemas["Question"][]} questions */
  view(id, questions) {
    return html`<details class="card no-print" id="ballot-files">
      <summary>${t("decision.ballots")}</summary>${this.lines(id, questions)}
    </details>`;
  }

  /** Draws each question with a button for each format. @param {string} id @param {import("#api").Schemas["Question"][]} questions */
  lines(id, questions) {
    /** @param {import("#api").Schemas["Question"]} question @param {number} number */
    const line = ({ text, method }, number) => {
      const offer = (/** @type {string} */ format) =>
        button(format.toUpperCase(), {
          describedBy: `ballots-${number}`,
          onClick: () => this.#save(`/api/elections/${id}/ballot-file?question=${number}&form=${format}`, text, format),
        });
      const formats = [...(WITHOUT_BLT.includes(traitsOf(method).marking) ? [] : ["blt"]), "csv", "json"];
      return html`<p class="ballot-file"><span id="ballots-${number}">${asWritten(text)}</span> ${formats.map(offer)}</p>`;
    };
    return html`${questions.map(line)} ${this.#problem ? notice({ kind: "bad", text: this.#problem }) : nothing}`;
  }

  /** @param {string} path @param {string} name @param {string} format */
  async #save(path, name, format) {
    try {
      const file = await (await api.ask("GET", path)).blob();
      saveFile(`${[...name].slice(0, 60).join("")}.${format}`, file, "application/octet-stream");
      this.#problem = "";
    } catch (error) {
      this.#problem = explain(error).text;
    }
    this.page.update();
  }
}

// @ts-check
// Asks a node which questions a contest makes while it is being typed.

import { api } from "../../ui/api.mjs";
import { Component } from "../parts/component.mjs";
import { tidyContest } from "./tidy.mjs";

const TYPING_MS = 300;

export class Preview extends Component {
  #asked = "";
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** By the id of their contest. @type {Map<string, import("#api").Schemas["Question"][]>} */
  #questions = new Map();

  /** Returns the latest answer, and draws the page again when a newer one comes. @param {import("./contest.mjs").Contest} contest */
  questionsOf(contest) {
    const body = {
      contests: [tidyContest({ ...contest, text: contest.text || "…" })],
      language: this.desk.draft.language,
    };
    const asked = JSON.stringify(body);
    const ask = async () => {
      const review = await api.post("/api/review", body).catch(() => null);
      if (asked !== this.#asked) return;
      this.#questions.set(contest.id, review?.questions ?? []);
      this.desk.page.update();
    };
    if (asked !== this.#asked) {
      this.#asked = asked;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(ask, TYPING_MS);
    }
    return this.#questions.get(contest.id) ?? [];
  }
}

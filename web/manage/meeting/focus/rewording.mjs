// @ts-check
// After an amendment is carried, the chair enters the motion's new wording or keeps the old one.

import { api } from "../../../ui/api.mjs";
import { asWritten, button, notice } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { titleOf } from "../../contests/starting-points.mjs";
import { Edit } from "../../draft/edit.mjs";
import { Form } from "../../parts/form.mjs";
import { Stopped } from "../../parts/prompt.mjs";

/**
 * @import { Entry, Vote } from "../business.mjs"
 * @typedef {Form<{text: string, full_text: string, isKept: boolean}>} Wording
 */

export class Rewording {
  /** By the motion and its carried amendments, so that each further amendment asks again. @type {Record<string, Wording>} */
  #forms = {};

  /** @param {import("./steps.mjs").Steps} steps */
  constructor(steps) {
    this.steps = steps;
    this.desk = steps.desk;
  }

  /** @param {Vote} vote @param {Entry} entry */
  #form(vote, { amendments = [] }) {
    const subject = [vote.id, ...amendments].join(":");
    const [{ text, full_text: fullText = "" }] = vote.questions;
    this.#forms[subject] ??= new Form(this.desk, "wording-", subject, { text, full_text: fullText, isKept: Boolean() });
    return this.#forms[subject];
  }

  /** Whether the chair has yet to say which wording the room votes on. @param {Vote} vote @param {Entry} entry */
  isAsked(vote, entry) {
    return !this.desk.isObserver && !this.#form(vote, entry).values.isKept;
  }

  /** Quotes each carried amendment. @param {{amendments?: string[]}} entry @param {string} text @param {"warn" | "info"} [kind] */
  #amendments({ amendments = [] }, text, kind = "warn") {
    const quotes = amendments.map((id) => {
      const { results } = this.steps.business;
      const lastRound = results.get(id)?.decision?.[0]?.rounds?.at(-1);
      const wording = results.get(lastRound?.election ?? id)?.questions[lastRound?.question ?? 0];
      const words = wording ? [wording.text, wording.full_text] : [this.steps.business.item(id)?.title];
      return html`${asWritten(words.filter(Boolean).join(" – "))}<br />`;
    });
    const title = t("desk.reword.carried", { count: amendments.length });
    return notice({ kind, title, text: html`${quotes}${text}` });
  }

  /** Keeps the carried amendments in sight after a rewording, because no program can tell whether it applied them. @param {Vote} vote */
  checkNotice(vote) {
    const { business } = this.steps;
    const amendments = [...business.results]
      .filter(([id, { decision }]) => business.item(id)?.amends === vote.id && decision?.[0]?.verdict === "carried")
      .map(([id]) => id)
      .filter((id) => business.firstRoundOf(id) === id); // All rounds of an amendment have the same decision.
    return amendments.length ? this.#amendments({ amendments }, t("desk.reword.check"), "info") : nothing;
  }

  /** Says that the wording lacks the amendments. @param {Entry} entry */
  keptNotice(entry) {
    return this.#amendments(entry, t("desk.reword.kept"));
  }

  /** @param {Vote} vote @param {Entry} entry @returns {Pick<import("./card.mjs").Card, "body" | "buttons">} */
  card(vote, entry) {
    const form = this.#form(vote, entry);
    const body = html`${this.#amendments(entry, t("desk.reword.ask"))}
      ${form.field("text", { label: t("desk.reword.text"), lines: true, maxlength: 2000 })}
      ${vote.questions[0].full_text ? form.field("full_text", { label: t("desk.reword.full"), lines: true }) : nothing}`;
    const buttons = [
      button(t("desk.reword.save"), { kind: "main", onClick: () => this.#save(vote, form) }),
      button(t("desk.reword.keep"), { onClick: () => form.set({ isKept: true }) }),
    ];
    return { body, buttons };
  }

  /** @param {Vote} vote @param {Wording} form */
  #save(vote, form) {
    const wording = { text: form.text("text").replace(/\s+/g, " "), full_text: form.text("full_text") };
    const [{ text, full_text: fullText = "" }] = vote.questions;
    if (!wording.text) return form.refuse("text", t("chair.floor.missing"));
    if (wording.text === text && wording.full_text === fullText) return form.refuse("text", t("desk.reword.same"));
    return this.steps.controls.run(async () => {
      const saved = await api.get(`/api/elections/${vote.id}?consistency=linearizable`);
      const [current] = saved.questions;
      if (current.text !== text || (current.full_text ?? "") !== fullText) throw new Stopped(t("desk.reword.changed"));
      const edit = new Edit(saved);
      const [motion] = edit.draft.contests;
      if (edit.draft.title === titleOf(motion)) edit.draft.title = titleOf(wording);
      Object.assign(motion, wording);
      edit.typed();
      await edit.save();
      form.clear();
    });
  }
}

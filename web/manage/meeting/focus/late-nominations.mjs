// @ts-check
// Takes nominations from the floor after an unopposed candidate has left her seat open.

import { api } from "../../../ui/api.mjs";
import { button } from "../../../ui/components.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { Dialog } from "../../parts/dialog.mjs";
import { Form } from "../../parts/form.mjs";
import { IN_TAB } from "../../parts/keep.mjs";
import { namesIn } from "../../result/next-round.mjs";

/**
 * @import { Results, Vote } from "../business.mjs"
 * @typedef {Form<Record<string, string>>} Names By the number of their position.
 */

export class LateNominations {
  /** By vote. @type {Record<string, Names>} */
  #forms = {};

  /** @param {import("./steps.mjs").Steps} steps */
  constructor(steps) {
    this.steps = steps;
    this.desk = steps.desk;
    this.dialog = new Dialog(this.desk, "late-nominations");
  }

  /** Draws the button and its form, unless the item has officers who were declared elected. @param {Vote} vote @param {Results} results */
  view(vote, { unopposed: positions = [] }) {
    const hasOfficers = vote.declared_at && positions.some(({ names }) => names.length);
    if (this.desk.isObserver || hasOfficers) return nothing;
    this.#forms[vote.id] ??= new Form(this.desk, "nominees-", vote.id, {}, IN_TAB);
    const form = this.#forms[vote.id];
    const fields = positions.map(({ position }, number) =>
      form.field(String(number), {
        label: t("round.names.for", { question: position }),
        value: form.values[number] ?? "",
        lines: true,
      }),
    );
    const content = html`${fields} <p>${t("desk.nominees.text")}</p>
      ${button(t("desk.nominees.save"), { kind: "main", type: "submit" })}`;
    return [
      this.dialog.button(t("desk.nominees")),
      this.dialog.view(
        t("desk.nominees"),
        form.view(content, () => this.#save(vote, form)),
      ),
    ];
  }

  /** @param {Vote} vote @param {Names} form */
  #save(vote, form) {
    const nominated = Object.entries(form.values).flatMap(([number, text]) =>
      namesIn(text).map((name) => ({ question: Number(number), name })),
    );
    if (!nominated.length) return form.refuse("0", t("desk.nominees.missing"));
    return this.steps.controls.run(async () => {
      const repeat = /** @type {Vote} */ (await api.post(`/api/elections/${vote.id}/repeat`, { nominated }));
      form.clear();
      this.dialog.close();
      this.steps.business.choose(repeat.id);
    });
  }
}

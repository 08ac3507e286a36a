// @ts-check
// Annuls the vote at hand, open or over, and makes its repeat the next vote, which can then be amended like any other.

import { isNamed } from "../../lib/scheme/name.mjs";
import { button, notice } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "../choices.mjs";
import { act } from "../codes/acts.mjs";
import { candidatesOf } from "../dashboard/withdrawals.mjs";
import { Form } from "../form.mjs";
import { keyed } from "../keyed.mjs";

export class Annulling {
  /** By vote. @type {Record<string, Form<{reason: string, reinstate: boolean}>>} */
  #forms = {};

  /** @param {import("./controls.mjs").Controls} controls */
  constructor(controls) {
    this.controls = controls;
  }

  /** @param {import("#api").Schemas["ElectionView"]} vote */
  view(vote) {
    const { desk } = this.controls;
    if (desk.isObserver || annulment(vote)) return nothing;
    this.#forms[vote.id] ??= new Form(desk, "annul-", vote.id, { reason: "", reinstate: Boolean(vote.first_round) });
    const form = this.#forms[vote.id];
    const withdrawn = candidatesOf(vote).flatMap(({ name, isWithdrawn }) => (isWithdrawn ? name : []));
    const label = t("agenda.annul.reinstate", { names: withdrawn.join(", ") });
    const reinstating = checkbox("annul-reinstate", label, form.values.reinstate, (reinstate) =>
      form.set({ reinstate }),
    );
    const content = html`<p>${t("agenda.annul.text", { title: vote.title })}</p>
      ${vote.status === "tallied" && !isNamed(vote) ? notice({ kind: "warn", text: t("secrecy.counted") }) : nothing}
      ${form.field("reason", { label: t("agenda.annul.reason"), hint: t("agenda.annul.reason.hint"), maxlength: 1000 })}
      ${withdrawn.length ? reinstating : nothing}
      <p>${button(t("agenda.annul.yes"), { kind: "danger", type: "submit", busy: desk.busy })}</p>`;
    const annul = form.view(content, ({ reason, reinstate }) => {
      if (!reason.trim()) return form.refuse("reason", t("agenda.reason.missing"));
      return this.controls.run(async () => {
        if (vote.status === "open" && vote.way !== "mail") await act(desk, "cancel", {}, vote);
        await act(desk, "annul", { reason, repeat: null, ...(withdrawn.length > 0 && { reinstate }) }, vote);
        form.clear();
      });
    });
    return keyed(
      vote.id,
      html`<details class="rare" id="annul" ?open=${form.isResumed}><summary>${t("agenda.annul")}</summary>${annul}</details>`,
    );
  }
}

// @ts-check
// Annuls any vote that was opened, and makes its repeat the next vote, which can then be amended like any other.

import { isNamed } from "../../lib/scheme/name.mjs";
import { DEPARTURES } from "../../lib/statements/decision.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, button, notice } from "../../ui/components.mjs";
import { annulment } from "../../ui/corrections.mjs";
import { t } from "../../ui/i18n.mjs";
import { keyed } from "../../ui/keyed.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { candidatesOf } from "../dashboard/withdrawals.mjs";
import { checkbox } from "../parts/choices.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form } from "../parts/form.mjs";
import { prompt } from "../parts/prompt.mjs";

/** @import { Schemas } from "#api" */

/**
 * Who withdrew or left by a ruling, and so is left out of the repeat.
 * @param {Schemas["ElectionView"]} vote @param {Schemas["RulingView"][]} rulings Those of all its rounds.
 */
function leftOut(vote, rulings) {
  const candidates = candidatesOf(vote);
  const unopposed = (vote.unopposed ?? []).flatMap(({ names }) => names);
  const standing = [...candidates.map(({ name }) => name), ...(vote.nominees ?? []), ...unopposed];
  const withdrawn = candidates.flatMap(({ name, isWithdrawn }) => (isWithdrawn ? name : []));
  const departed = rulings.flatMap((ruling) =>
    DEPARTURES.includes(ruling.kind) && !ruling.taken_back ? ruling.candidates : [],
  );
  return [...new Set([...withdrawn, ...departed.filter((name) => standing.includes(name))])];
}

/**
 * Signs the rulings that the annulment of a round records anew, once the chair has seen them. Throws as `act`.
 * @param {import("../desk.mjs").Desk} desk @param {Schemas["ElectionView"]} round
 */
async function signDepartures(desk, round) {
  const { rulings } = await api.get(`/api/elections/${round.id}/annul`);
  if (!rulings.length) return [];
  const lines = rulings.map(
    ({ candidates, kind, reason }) =>
      html`<li><strong>${asWritten(candidates.join(", "))}</strong> · ${t(`rulings.kind.${kind}`)}<br />${asWritten(reason)}</li>`,
  );
  const content = () => html`<p>${t("agenda.annul.departures")}</p><ul>${lines}</ul>`;
  await prompt(desk, { title: t("agenda.sign"), content, yes: t("agenda.sign.yes") });
  const { ordersFor } = await loadCodeTools();
  /** @type {string[]} */
  const orders = [];
  for (const id of new Set(rulings.map(({ election }) => election))) {
    const inRound = rulings.filter(({ election }) => election === id);
    const signed = await ordersFor(
      desk,
      { id },
      inRound.map((ruling) => ["rulings", ruling]),
    );
    for (const [position, ruling] of inRound.entries()) orders[rulings.indexOf(ruling)] = signed[position];
  }
  return orders;
}

/** Warns if this is an amendment whose motion was put already. @param {import("../desk.mjs").Desk} desk @param {{id: string}} vote */
function heldMotionNotice({ meeting }, { id }) {
  const amends = meeting?.agenda?.items.find((item) => item.id === id)?.amends;
  const motion = meeting?.votes.find((vote) => vote.id === amends && vote.eid && !annulment(vote));
  if (!motion) return nothing;
  const title = t("desk.motion_held", { title: motion.title });
  return notice({ kind: "warn", title, text: t("desk.motion_held.text") });
}

export class Annulling {
  /** By vote. @type {Record<string, Form<{reason: string, reinstate: boolean}>>} */
  #forms = {};

  /** @param {import("./controls.mjs").Controls} controls @param {(id: string) => void} onRepeat */
  constructor(controls, onRepeat) {
    this.controls = controls;
    this.onRepeat = onRepeat;
    this.dialog = new Dialog(controls.desk, "annul");
  }

  /** @param {{id: string}} vote */
  #formFor({ id }) {
    this.#forms[id] ??= new Form(this.controls.desk, "annul-", id, { reason: "", reinstate: Boolean() });
    return this.#forms[id];
  }

  /** Opens the form with this reason, unless one is typed. @param {{id: string}} vote @param {string} reason */
  propose(vote, reason) {
    const form = this.#formFor(vote);
    if (!form.text("reason")) form.set({ reason });
    this.dialog.open();
  }

  /** @param {Schemas["ElectionView"]} vote @param {Schemas["RulingView"][]} rulings */
  view(vote, rulings) {
    const { desk } = this.controls;
    if (desk.isObserver || annulment(vote)) return nothing;
    const form = this.#formFor(vote);
    const gone = leftOut(vote, rulings);
    const label = t("agenda.annul.reinstate", { names: gone.join(", ") });
    const reinstating = checkbox("annul-reinstate", label, form.values.reinstate, (reinstate) =>
      form.set({ reinstate }),
    );
    const content = html`<p>${t("agenda.annul.text", { title: vote.title })}</p>
      ${vote.status === "tallied" && !isNamed(vote) ? notice({ kind: "warn", text: t("secrecy.counted") }) : nothing}
      ${heldMotionNotice(desk, vote)}
      ${form.field("reason", { label: t("agenda.annul.reason"), hint: t("agenda.annul.reason.hint"), maxlength: 1000 })}
      ${gone.length ? reinstating : nothing}
      ${gone.length && vote.first_round ? html`<p class="soft">${t("desk.annul.no_repeat")}</p>` : nothing}
      <p>${button(t("agenda.annul.yes"), { kind: "main", type: "submit" })}</p>`;
    const annul = form.view(content, async ({ reason, reinstate }) => {
      if (!reason.trim()) return form.refuse("reason", t("agenda.reason.missing"));
      await this.controls.run(async () => {
        if (vote.status === "open" && vote.way !== "mail") await act(desk, "cancel", {}, vote);
        const needsOrders = gone.length > 0 && !reinstate && vote.first_round && vote.way !== "mail";
        const rulingOrders = needsOrders && !desk.meeting?.code_file_lost_at ? await signDepartures(desk, vote) : [];
        const fields = {
          reason,
          repeat: null,
          ...(gone.length > 0 && { reinstate }),
          ...(rulingOrders.length > 0 && { ruling_orders: rulingOrders }),
        };
        const repeat = await act(desk, "annul", fields, vote);
        this.onRepeat(repeat.id);
        form.clear();
        this.dialog.close();
      });
    });
    return keyed(
      vote.id,
      html`<div class="aside">${this.dialog.link(t("agenda.annul"))}${this.dialog.view(t("agenda.annul"), annul)}</div>`,
    );
  }
}

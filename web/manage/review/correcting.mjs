// @ts-check
// Sends a correction, which replaces the vote that it corrects.

import { timeLimit } from "../../lib/client/nodes.mjs";
import { api, Refused } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { loadCodeTools } from "../codes/loading.mjs";
import { correctionBody } from "../contests/draft.mjs";
import { openAndInvite } from "../draft/sending.mjs";
import { radioButtons } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { address } from "../parts/route.mjs";
import { OwnKey } from "../simple/own-key.mjs";

/** A long roll takes a while to copy and to open. */
const PATIENCE_MS = 600_000;

export class Correcting extends Component {
  /** After a lost answer, the same request goes on where it stopped. */
  #key = crypto.randomUUID();
  /** How many voters no email reaches. */
  #unreached = 0;
  /** Why it cannot be sent as a secret vote, once a node has said so. @type {Refused | null} */
  #exposure = null;
  /** What the organiser has chosen to do about that. */
  #secrecy = "";
  form = new Form(this.desk, "", `reissue:${this.desk.election.id}`, { reason: "" });
  ownKey = new OwnKey(this.desk);
  scheme = this.desk.election.scheme;
  offersKey = false;

  async load() {
    const { election, mails } = this.desk;
    this.#unreached = mails
      ? (await wholeRoll(this.desk, { has_email: "no" })).filter(({ erased }) => !erased).length
      : election.roll_size;
    // A key serves one vote, so an organiser who holds the only one makes a new one.
    if (holdsTheOnlyKey(election) && election.way === "mail" && !election.first_round) await this.ownKey.require();
  }

  /** @returns {import("../parts/next.mjs").Step[]} */
  get faults() {
    const isLate = Date.parse(this.desk.draft.closes_at ?? "") <= Date.now();
    return isLate ? [{ screen: "dates", key: "next.dates" }] : [];
  }

  /** Trustees must make new keys, and a code file must sign the opening. */
  get #needsMoreSteps() {
    const { trustees, way } = this.desk.election;
    return !this.ownKey.isChosen && (way !== "mail" || trustees.some(({ node }) => !node));
  }

  get label() {
    return t(this.#needsMoreSteps ? "reissue.continue" : "reissue.send");
  }

  /** @returns {import("#api").Schemas["TrialBody"]} */
  get mail() {
    const { reason } = this.form.values;
    const { basis: _, ...reissue } = correctionBody(this.desk.election, this.desk.draft);
    return this.#needsMoreSteps ? { kind: "cancellation", reason } : { kind: "invitation", reason, reissue };
  }

  voters() {
    return html`<strong class="voters">${t("open.voters", { count: this.desk.election.roll_size })}</strong>`;
  }

  mailFields() {
    return this.desk.mails ? this.form.field("reason", { label: t("reissue.reason"), maxlength: 1000 }) : nothing;
  }

  fields() {
    const key = html`<section class="panel"><h2>${t("reissue.key")}</h2>
      <div><p>${t("reissue.key.text")}</p>${this.ownKey.view()}</div></section>`;
    return html`${this.desk.election.converted ? notice({ kind: "warn", text: t("reissue.converted") }) : nothing}
      ${this.ownKey.isChosen ? key : nothing} ${this.#secrecyChoice()}`;
  }

  #secrecyChoice() {
    if (!this.#exposure) return nothing;
    const { cause, values } = this.#exposure;
    /** @type {import("../parts/choices.mjs").Option[]} */
    const options = [["named", t("naming.choose"), t("naming.hint")]];
    if (cause === "minority_exposed")
      options.push([
        "except",
        t("secrecy.choice.except", { count: Number(values.count) }),
        t("secrecy.choice.except.about"),
      ]);
    const choose = this.desk.updating((value) => (this.#secrecy = value));
    return html`<section class="panel"><h2>${t("secrecy.choice.title")}</h2>
      <fieldset><legend>${t("secrecy.choice")}</legend>${radioButtons("secrecy", options, this.#secrecy, choose)}</fieldset></section>`;
  }

  consequences() {
    const { issued, on_paper: onPaper, proxies_given: proxies, withdrawn } = this.desk.election;
    const count = issued + onPaper;
    const sentences = [
      t(this.#needsMoreSteps ? "reissue.later" : "reissue.links"),
      this.#unreached && t("reissue.unreached", { count: this.#unreached }),
      withdrawn.flat().length > 0 && t("reissue.withdrawn"),
      proxies && t("reissue.proxies"),
    ];
    const title = count ? t("reissue.voted", { count }) : t("reissue.nobody");
    return { title, text: sentences.filter(Boolean).join(" ") };
  }

  /** Returns the address that follows. Throws Stopped, Refused, NoAnswer. */
  async send() {
    const { desk } = this;
    const original = desk.election.id;
    let corrected = await this.#replace();
    if (this.ownKey.isChosen) {
      corrected = await api.get(`/api/elections/${corrected.id}?consistency=linearizable`);
      await this.ownKey.enrol(corrected);
      corrected = await openAndInvite(desk, corrected, { reason: this.form.values.reason });
    }
    this.form.clear();
    if (desk.election?.id === original) desk.discard();
    return address(corrected.id, corrected.status === "open" ? "sent" : "next");
  }

  /** Returns the corrected election. @returns {Promise<import("../desk.mjs").Election>} */
  async #replace() {
    const { desk } = this;
    const { election, draft, path } = desk;
    const isSigned = election.way !== "mail" && election.status !== "cancelled";
    const query = isSigned ? `?order=${await (await loadCodeTools()).orderFor(desk, election, "cancel", {})}` : "";
    const body = { ...correctionBody(election, draft), reason: this.form.values.reason };
    if (this.ownKey.isChosen) Object.assign(body, { send: false, mail: false });
    if (this.#secrecy === "named") Object.assign(body, { named: true });
    if (this.#secrecy === "except") Object.assign(body, { exposed_voters: this.#exposure?.values.count });
    try {
      const headers = { "Idempotency-Key": this.#key };
      return await (
        await api.ask("POST", `${path}/reissue${query}`, body, headers, { signal: timeLimit(PATIENCE_MS) })
      ).json();
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      this.#key = crypto.randomUUID();
      if (error.refusal === "NotSecret") this.#exposure = error;
      // If only the opening failed, the corrected draft shows what it lacks.
      const { replaced_by: replacement } = await api.get(path);
      if (error.refusal === "IdempotencyKeyReused") {
        // The correction was edited after its answer got lost. If the first one took effect, this one did not.
        if (!replacement) return this.#replace();
        throw new Stopped(t("reissue.sent.earlier"));
      }
      if (!replacement || error.refusal === "CannotReissue") throw error;
      return api.get(`/api/elections/${replacement}`);
    }
  }
}

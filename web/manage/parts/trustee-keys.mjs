// @ts-check
// Trustees who take turns, on every screen that shows them: whom everybody is waiting for, and the fingerprints that
// the organiser compares with them. This browser computes the fingerprints itself.

import { traitsOf } from "../../schemes/index.mjs";
import { api, recoverFrom } from "../../ui/api.mjs";
import { asWritten, choice, notice, progress as progressBar } from "../../ui/components.mjs";
import { fingerprintView } from "../../ui/fingerprint.mjs";
import { has, parts, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "./component.mjs";
import { keep, kept } from "./keep.mjs";
import { holdsTheOnlyKey } from "./next.mjs";
import { Stopped } from "./prompt.mjs";

/**
 * @import { Fingerprint, TrusteeProgress, Turns } from "../../schemes/interface.mjs"
 * @typedef {{progress: TrusteeProgress, fingerprints: Fingerprint[], fault: string}} Known
 * @typedef {import("#api").Schemas["ElectionView"]} Election
 */

const AGAIN_MS = 1500;
const COUNTING = ["shuffle", "shares"];
const TURNS = ["enrol", "deal", "confirm", ...COUNTING];

/** @param {{scheme?: string}} election */
export const takesTurns = (election) => Boolean(traitsOf(election).takesTurns);

/** @param {{scheme?: string}} election */
async function loadTurns(election) {
  const { loadScheme } = await import("./scheme.mjs");
  return /** @type {Turns} */ ((await loadScheme(election)).turns);
}

/** @param {Fingerprint[]} fingerprints */
const recordOf = (fingerprints) => `compared:${fingerprints.map(({ text }) => text).sort()}`;

/** @param {Fingerprint[]} fingerprints */
export const fingerprintList = (fingerprints) =>
  fingerprints.map(({ text, k, names }) => {
    const listed = asWritten(names.join(", "));
    const holders = names.length > 1 ? parts("prints.holders", { k, n: names.length, names: listed }) : listed;
    return html`<p>${holders}</p>${fingerprintView(text)}`;
  });

export class TrusteeKeys extends Component {
  /** @type {Map<string, Known>} By election. */
  #known = new Map();
  /** @type {Set<string>} The elections that are about to be read again. */
  #scheduled = new Set();
  /** @type {Map<string, boolean>} For a browser that keeps nothing. */
  #compared = new Map();

  /** @type {Map<string, () => unknown>} By election, for an organiser who holds its only key. */
  #countForms = new Map();
  page = /** @type {any} */ (this.desk.page);

  /** Throws Refused, NoAnswer. @param {{id: string, scheme?: string}} election */
  async load({ id, scheme }) {
    if (!takesTurns({ scheme })) return;
    const { fingerprintsIn, path } = await loadTurns({ scheme });
    const answer = /** @type {Promise<Known["progress"]>} */ (api.get(path(id)));
    const [progress] = await Promise.all([answer, has("prints.agree") || this.page.learn("trustee-keys")]);
    const { election } = this.desk;
    if (
      COUNTING.includes(progress.stage) &&
      id === election?.id &&
      holdsTheOnlyKey(election) &&
      !this.#countForms.has(id)
    )
      this.#countForms.set(id, await (await import("../only-key.mjs")).countForm(this.desk, id));
    if (JSON.stringify(progress) === JSON.stringify(this.#known.get(id)?.progress)) return;
    /** @type {Known} */
    const known = { progress, fingerprints: [], fault: "" };
    try {
      known.fingerprints = await fingerprintsIn(progress);
    } catch (/** @type {any} */ error) {
      known.fault = error.message;
    }
    this.#known.set(id, known);
  }

  /** The newest that is known. It is read again for as long as a screen keeps asking. @param {Election} election */
  of(election) {
    const { id } = election;
    if (!takesTurns(election)) return undefined;
    if (!this.#scheduled.has(id)) {
      this.#scheduled.add(id);
      const again = async () => {
        await this.load(election).catch((error) => {
          recoverFrom(error);
          return new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
        });
        this.#scheduled.delete(id);
        this.page.update();
      };
      setTimeout(again, this.#known.has(id) ? AGAIN_MS : 0);
    }
    return this.#known.get(id);
  }

  /**
   * Whom everybody is waiting for, if anybody. An organiser who holds the only key gets the form that counts instead.
   * @param {Election} election @param {unknown} [more] Follows the text.
   */
  waiting(election, more = nothing) {
    const progress = this.of(election)?.progress;
    if (holdsTheOnlyKey(election)) return this.#countForms.get(election.id)?.() ?? nothing;
    if (!progress?.trustees.length || !TURNS.includes(progress.stage)) return nothing;
    const { stage, waiting_for: names, needed, complaint } = progress;
    if (!names.length) return progressBar({ label: t("turns.servers") });
    const key = stage === "enrol" ? "turns.enrol" : needed < names.length ? "turns.waiting.some" : "turns.waiting";
    const title = t(key, { names: names.join(", "), needed });
    const isOwnTurn = progress.trustees.some(({ own, turn }) => own && turn);
    const own = html`<a href="/trustee/#${election.id}" target="_blank">${t("turns.own")}</a>`;
    return html`${complaint ? notice({ kind: "warn", text: t("turns.complaint", complaint) }) : nothing}
      ${notice({ kind: "warn", title, text: html`${t(`turns.${stage}.text`)} ${isOwnTurn ? own : nothing} ${more}` })}`;
  }

  /** What the organiser compares before an opening, once the key is made. @param {Election} election */
  comparison(election) {
    const known = this.of(election);
    if (known?.fault) return notice({ kind: "bad", text: t("prints.wrong", { detail: known.fault }) });
    if (known?.progress.stage !== "ready" || holdsTheOnlyKey(election)) return nothing;
    const { fingerprints } = known;
    const [label, checked] = [t("prints.agree"), this.wereCompared(fingerprints)];
    const onChange = (/** @type {boolean} */ isCompared) => this.noteCompared(fingerprints, isCompared);
    const agreement = choice({ name: "compared", value: "yes", type: "checkbox", label, checked, onChange });
    return html`<section class="card under"><h2>${t("prints")}</h2>
      <p>${t("prints.text")}</p>${fingerprintList(fingerprints)}${agreement}</section>`;
  }

  /** @param {Fingerprint[]} fingerprints */
  wereCompared(fingerprints) {
    const record = recordOf(fingerprints);
    return fingerprints.length > 0 && (this.#compared.get(record) ?? kept(record) === true);
  }

  /** @param {Fingerprint[]} fingerprints @param {boolean} isCompared */
  noteCompared(fingerprints, isCompared) {
    this.#compared.set(recordOf(fingerprints), isCompared);
    keep(recordOf(fingerprints), isCompared);
    this.page.update();
  }

  /** @param {Election} election */
  isCompared(election) {
    return this.wereCompared(this.of(election)?.fingerprints ?? []);
  }

  /** Call it right before an opening. Throws Stopped, Refused, NoAnswer. @param {Election} election */
  async requireCompared(election) {
    if (!takesTurns(election)) return;
    await this.load(election);
    if (this.of(election)?.progress.stage !== "ready") throw new Stopped(t("prints.unready"));
    if (holdsTheOnlyKey(election) && !this.isCompared(election))
      this.noteCompared([await (await import("../only-key.mjs")).testOwnKey(this.desk, election.id)], true);
    if (!this.isCompared(election)) throw new Stopped(t("prints.missing"));
  }

  /**
   * Without an order, nothing binds the servers to the key that was compared, so it is checked after the opening.
   * Throws Stopped.
   * @param {Election} draft @param {{definition: string | null}} opened
   */
  async requireSameKey(draft, opened) {
    if (!takesTurns(draft)) return;
    const { fingerprintsInDefinition } = await loadTurns(draft);
    const fingerprints = await fingerprintsInDefinition(draft.id, opened.definition ?? "");
    if (!this.wereCompared(fingerprints)) throw new Stopped(t("prints.changed"));
  }
}

// @ts-check
// What the checker knows and does. It reads the election first, so that checking a test needs no request.

import { anonymous } from "../lib/client/account.mjs";
import { bestStore } from "../lib/client/store.mjs";
import { loadVoting } from "../lib/scheme/voter.mjs";
import { api, isOutsider } from "../ui/api.mjs";
import { CodeSignIn } from "../ui/code-signin.mjs";
import { t } from "../ui/i18n.mjs";
import { openLog } from "../ui/open-log.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Work } from "../ui/work.mjs";
import { scan } from "./camera.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Log } from "../lib/client/log.mjs"
 * @import { BallotTests, Checker } from "../schemes/interface.mjs"
 *
 * @typedef {"loading" | "signIn" | "unopened" | "untestable" | "start" | "answers" | "passed" | "failed" | "recorded"} Screen
 */

export const TEXT_FIELD = "test-text";

export class Checking extends Work {
  /** @type {Screen} */
  screen = "loading";
  text = "";
  /** @type {{log: Log, tests: BallotTests, checker: Checker} | null} Once the election is proven. */
  #election = null;
  /** @type {Awaited<ReturnType<Checker["check"]>> | null} */
  checked = null;
  /** @type {AbortController | null} While the camera runs. */
  scanning = null;
  /** @type {CodeSignIn | null} */
  signIn = null;
  /** @type {{shown: Schemas["ElectionView"], ballots: {member: Schemas["ElectorView"], fingerprint?: string}[]} | null} */
  recorded = null;

  /** @param {import("../ui/page.mjs").Page} page @param {string} id The election's. */
  constructor(page, id) {
    super(page);
    this.id = id;
  }

  get definition() {
    return this.#election?.checker.definition;
  }

  /** @param {Screen} screen */
  show(screen) {
    this.scanning?.abort();
    this.scanning = null;
    this.screen = screen;
    this.problem = null;
    this.page.turn();
  }

  open() {
    return this.#asMember(() => this.#readElection());
  }

  async #readElection() {
    const path = /** @type {const} */ (`/api/elections/${this.id}/status`);
    const { opened_at: openedAt, scheme } = await anonymous(api.nodes)
      .get(path)
      .catch((error) => (isOutsider(error) ? api.get(path) : Promise.reject(error)));
    if (!openedAt) return this.show("unopened");
    const tests = await (await loadVoting({ scheme: scheme ?? undefined })).loadTests?.();
    if (!tests) return this.show("untestable");
    const log = await openLog(api.nodes, await bestStore("ballots"), api);
    this.#election = { log, tests, checker: await tests.checker(log, this.id, openedAt) };
    this.show("start");
  }

  /** Does the work, and asks who the reader is only if the server wants to know. @param {() => Promise<void>} work */
  #asMember(work) {
    return this.try(() =>
      work().catch((error) => (isOutsider(error) ? this.#askWho(work, error) : Promise.reject(error))),
    );
  }

  /** @param {() => Promise<void>} work What follows the sign-in. @param {unknown} [refusal] */
  async #askWho(work, refusal) {
    const { way, organiser_key: hasCodes, fingerprint } = await api.get(`/api/elections/${this.id}/sign-in`);
    const mail = new SignIn(this.page, work);
    mail.showRefusal(refusal);
    const options = { election: { id: this.id, fingerprint }, mail: way === "code" ? undefined : mail };
    this.signIn = hasCodes ? new CodeSignIn(this.page, work, options) : /** @type {any} */ (mail);
    this.show("signIn");
  }

  check() {
    return this.try(async () => {
      this.checked = (await this.#election?.checker.check(this.text)) ?? null;
      this.show("answers");
    });
  }

  /** @override @param {any} error */
  explain(error) {
    if (!error.fault) return super.explain(error);
    return { field: TEXT_FIELD, text: `${t(`test.fault.${error.fault}`)} ${t("test.fault.advice")}` };
  }

  async scan() {
    const scanning = new AbortController();
    this.scanning = scanning;
    this.problem = null;
    this.page.update();
    const video = /** @type {HTMLVideoElement} */ (document.getElementById("camera"));
    const text = await scan(video, scanning.signal).catch(() => null);
    if (scanning.signal.aborted) return;
    this.stopScanning();
    if (!text) return this.refuse(TEXT_FIELD, t("test.camera"));
    this.text = text;
    await this.check();
  }

  stopScanning() {
    this.scanning?.abort();
    this.scanning = null;
    this.page.update();
  }

  startOver() {
    this.text = "";
    this.checked = null;
    this.show("start");
  }

  /** Looks each ballot up by its member's id. A search by fingerprint would let a page show two voters the same one. */
  showRecorded() {
    const find = () => this.#findRecorded();
    return api.user ? this.#asMember(find) : this.try(() => this.#askWho(find));
  }

  async #findRecorded() {
    if (!this.#election) return;
    const { log, tests } = this.#election;
    const shown = await api.get(`/api/elections/${this.id}?consistency=linearizable`);
    const ballots = [];
    for (const member of (shown.voters ?? []).filter(({ represented }) => !represented)) {
      const recorded = await tests.recorded(log, shown, member, api.keep.load()?.code ?? "");
      ballots.push({ member, fingerprint: recorded?.fingerprint });
    }
    this.recorded = { shown, ballots };
    this.show("recorded");
  }
}

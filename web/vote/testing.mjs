// @ts-check
// The ballot's fingerprint in the booth: on the review, where the voter may test it, and after the cast.

import { api, explain } from "../ui/api.mjs";
import { button, notice } from "../ui/components.mjs";
import { fingerprintView } from "../ui/fingerprint.mjs";
import { t } from "../ui/i18n.mjs";
import { copyText, html, nothing } from "../ui/page.mjs";
import { isClosed, wrong } from "./screens.mjs";

/**
 * @import { BallotTests, UncastBallot } from "../schemes/interface.mjs"
 * @import { Booth } from "./booth.mjs"
 *
 * @typedef {object} Visit What belongs to one visit of a screen. It is only in memory, and ends with that visit.
 * @property {Promise<void>} [work]
 * @property {string} [problem]
 * @property {UncastBallot} [ballot] On the review.
 * @property {boolean} [isResealed] Whether the review has shown another fingerprint before.
 * @property {string} [test]
 * @property {boolean} [isCopied]
 * @property {string} [recorded] The fingerprint of the recorded ballot.
 */

export class BallotTesting {
  /** @type {Visit} */
  #visit = {};
  /** @type {typeof import("../ui/qr.mjs").qrCode | undefined} */
  #drawQr;
  #booth;
  #tests;

  /** @param {Booth} booth @param {BallotTests} tests */
  constructor(booth, tests) {
    this.#booth = booth;
    this.#tests = tests;
  }

  /** @param {Booth} booth @param {() => Promise<BallotTests>} loadTests */
  static async open(booth, loadTests) {
    // A server that saw a request only from those who test would know who does not.
    const loadingQr = import("../ui/qr.mjs").catch(() => undefined);
    const [tests] = await Promise.all([loadTests(), booth.page.learn("ballot-test")]);
    const testing = new BallotTesting(booth, tests);
    testing.#drawQr = (await loadingQr)?.qrCode;
    return testing;
  }

  /** Forgets ballot and test, and begins what the booth's new screen needs. */
  begin() {
    const last = this.#visit;
    const isResealed = this.#booth.screen === "review" && Boolean(last.ballot || last.test || last.isResealed);
    /** @type {Visit} */
    const visit = { isResealed };
    this.#visit = visit;
    visit.work = this.#prepare(visit)
      .catch((error) => void (visit.problem = explain(error).text))
      .then(() => this.#booth.page.update());
  }

  /** @param {Visit} visit */
  async #prepare(visit) {
    const booth = this.#booth;
    if (booth.screen === "review") visit.ballot = await this.#tests.seal(booth.election, booth.answers);
    if (booth.screen === "recorded" && visit === this.#visit) visit.recorded = await this.#keptFingerprint();
    if (booth.screen === "voted" && visit === this.#visit) visit.recorded = await this.#provenFingerprint();
  }

  async #keptFingerprint() {
    const { store, id, scheme } = this.#booth;
    const kept = await store.load(id);
    return kept?.body && scheme?.fingerprintOf?.(kept);
  }

  async #provenFingerprint() {
    if (!api.user) return undefined;
    const { log, member: id, code } = await this.#booth.voter();
    const shown = await api.get(`/api/elections/${/** @type {string} */ (this.#booth.id)}?consistency=linearizable`);
    const voters = shown.voters ?? [];
    const member = id ? voters.find((voter) => voter.id === id) : voters.find((voter) => !voter.as_proxy);
    return member && (await this.#tests.recorded(log, shown, member, code))?.fingerprint;
  }

  /** Seals another ballot if the review is shown, and says so. */
  reseal() {
    if (this.#booth.screen !== "review" || this.isShowingTest) return;
    this.begin();
    this.#booth.page.update();
  }

  /** Waits until the review has its fingerprint. */
  async whenSealed() {
    if (this.#visit.problem) this.begin();
    await this.#visit.work;
  }

  /** Returns the ballot whose fingerprint is shown, if there is one, and erases its seed. */
  release() {
    return this.#visit.ballot?.release();
  }

  /** Whether a fingerprint that the voter may have noted is gone, and the next one is not shown yet. */
  get isResealing() {
    const { isResealed, ballot, problem } = this.#visit;
    return Boolean(isResealed && !ballot && !problem);
  }

  get isShowingTest() {
    return Boolean(this.#visit.test);
  }

  #showTest() {
    const { ballot } = this.#visit;
    if (!ballot || this.#booth.isBusy) return;
    this.#visit = { test: ballot.test() };
    history.pushState({ screen: "review" }, ""); // Going back seals anew.
    this.#booth.page.turn();
  }

  /** Draws what stands below "Cast my vote". It is never folded away, or a page could cheat all who do not unfold it. */
  reviewPart() {
    const { ballot, problem, isResealed } = this.#visit;
    if (problem) return wrong(problem);
    return html`<section class="seal">
      ${isResealed ? notice({ kind: "warn", text: t("test.anew") }) : nothing}
      <p class="hint">${t(ballot ? "test.fingerprint" : "test.sealing")}</p>
      ${ballot ? html`${fingerprintView(ballot.fingerprint)}${button(t("test.link"), { kind: "quiet", onClick: () => this.#showTest() })}` : nothing}
    </section>`;
  }

  /** Draws the test. It has no fingerprint and no link: the voter must bring the first, and find the checker herself. */
  testScreen() {
    const visit = this.#visit;
    const text = visit.test ?? "";
    const copy = async () => {
      visit.isCopied = await copyText(text);
      if (!visit.isCopied) getSelection()?.selectAllChildren(/** @type {Node} */ (document.getElementById("test")));
      this.#booth.page.update();
    };
    return html`
      <h1>${t("test.title")}</h1>
      <ol>
        <li>${t("test.step.open", { link: t("test.checker") })}</li>
        <li>${t("test.step.scan")}</li>
        <li>${t("test.step.back")}</li>
      </ol>
      <section class="card onward test">
        ${this.#drawQr?.(text, t("test.qr")) ?? nothing}
        <p><code id="test" dir="ltr" translate="no">${text}</code></p>
        <div class="actions">${button(t("test.copy"), { onClick: copy })}
          <span role="status">${visit.isCopied ? t("vote.private.copied") : ""}</span></div>
      </section>
      <div class="actions">${button(t("test.back"), { kind: "main", onClick: () => history.back() })}</div>
    `;
  }

  /** Draws the fingerprint of the ballot that counts. */
  recordedPart() {
    const { recorded, problem } = this.#visit;
    if (problem)
      return html`${wrong(problem)}<p>${button(t("test.recorded.show"), { onClick: () => this.begin() })}</p>`;
    if (!recorded || this.#booth.isForgotten) return nothing;
    const { screen, hasSent } = this.#booth;
    const comparison = hasSent ? "test.recorded.earlier" : "test.recorded.compare";
    return html`<section class="seal">
      <p class="hint">${t("test.recorded")}</p>
      ${fingerprintView(recorded)}
      <p class="hint">${t(screen === "voted" ? comparison : "test.recorded.confirm")}</p>
    </section>`;
  }

  /** Leads from the invitation to the checker, on the screens that a second device begins with. */
  checkerLink() {
    const { screen, id, shown } = this.#booth;
    const isEntrance = ["welcome", "whose", "choose", "stopped"].includes(screen) && shown?.eid;
    const label = isClosed(shown) ? "test.recorded.show" : "test.checker";
    return isEntrance ? html`<p class="seal"><a href="/test/#${id}">${t(label)}</a></p>` : nothing;
  }
}

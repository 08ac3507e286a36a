// @ts-check
// Closing a vote in the room, also for a show of hands. It cannot be undone, so the chair is asked while a ballot is missing.

import { api } from "../../ui/api.mjs";
import { ask, asWritten, button, dialog } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { awaitsNames, someOf } from "../parts/names.mjs";
import { votesIn } from "../parts/next.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { readSecrecy, secrecyLine } from "../parts/secrecy.mjs";
import { nameOf } from "../roll/member-list.mjs";
import { proxyWarning } from "./focus/proxy-warnings.mjs";

export class Closing {
  /** Draws the question to the chair, given how many have voted by now. @type {(voted: number) => unknown} */
  dialog = () => nothing;

  /**
   * @param {import("../desk.mjs").Desk} desk @param {import("./hands.mjs").Hands} hands They are recorded with the close.
   * @param {import("./unfinished-ballots.mjs").UnfinishedBallots} unfinished
   */
  constructor(desk, hands, unfinished) {
    this.unfinished = unfinished;
    this.desk = desk;
    this.hands = hands;
  }

  /** @param {{id: string}} vote The open one. @param {boolean} byHand Whether all who have not voted then raise their hands. */
  button({ id }, byHand) {
    const onClick = async () => {
      this.dialog = () => nothing;
      await this.hands.whileClosing(() => this.#begin(id, byHand));
      if (document.getElementById("closing")) ask("closing");
    };
    if (byHand) return linkButton(t("hands.all"), onClick);
    return button(t("chair.close"), { kind: "main", onClick });
  }

  /** @param {string} id @param {boolean} byHand */
  async #begin(id, byHand) {
    const { desk, hands } = this;
    const path = /** @type {const} */ (`/api/elections/${id}`);
    const vote = await api.get(path);
    if (vote.status !== "open" || votesIn(vote) >= vote.roll_size) return hands.close(vote);
    if (awaitsNames(desk)) await desk.codes.need();
    const readMissing = () => wholeRoll({ election: desk.election, codes: desk.codes, path }, { took_part: "no" });
    const missing = byHand ? [] : await readMissing();
    const exposed = await readSecrecy(vote, { after: byHand ? "hands" : "close" });
    const uncast = byHand ? nothing : await this.#readUncast();
    const text = html`${uncast}<p><strong>${t("chair.turnout", { cast: votesIn(vote), count: vote.roll_size })}</strong></p>
      ${missing.length ? html`<p>${t("chair.close.missing", { count: missing.length })}<br />${asWritten(someOf(missing, nameOf))}</p>` : nothing}
      ${this.unfinished.beforeClosing(vote)} ${secrecyLine(exposed, { isOpened: true })}
      <p>${t(byHand ? "hands.all.text" : "chair.close.text")}</p>`;
    const onYes = () => hands.whileClosing(async () => hands.close(vote, byHand ? await readMissing() : []));
    const [title, yes] = byHand ? [t("hands.all"), t("hands.all.yes")] : [t("chair.close.ask"), t("chair.close.yes")];
    const complete = t("chair.turnout", { cast: vote.roll_size, count: vote.roll_size });
    this.dialog = (voted) => {
      const words = byHand || voted < vote.roll_size ? { title, text } : { title: t("chair.close"), text: complete };
      return dialog({ id: "closing", ...words, yes, no: t("chair.close.no"), onYes });
    };
  }

  /** Reads the warning anew, because the holder may be casting at this moment. */
  async #readUncast() {
    const { desk } = this;
    if (!desk.election.proxies) return nothing;
    const { entries } = await api.get(`${desk.meetingPath}/open-business`);
    return proxyWarning(entries, "directed_uncast");
  }
}

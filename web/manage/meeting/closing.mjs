// @ts-check
// Closing a vote in the room. It cannot be undone, so the chair is asked while a ballot is missing.

import { api } from "../../ui/api.mjs";
import { ask, asWritten, dialog, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../codes/names.mjs";
import { votesIn } from "../next.mjs";
import { wholeRoll } from "../roll/roll-pages.mjs";
import { readSecrecy, secrecyNotice } from "../secrecy.mjs";
import { nameOf } from "./members.mjs";

/** @import { Schemas } from "#api" */

/** More names than these nobody would call out. */
const NAMED = 30;

/** For ballots whose member has a credential. Nobody knows whose they are. @param {number} count */
export const unfinishedNote = (count) =>
  count > 0 ? notice({ kind: "warn", title: t("chair.begun", { count }), text: t("chair.begun.text") }) : nothing;

export class Closing {
  /**
   * The vote as it was when the chair was asked, and who had not begun.
   * @type {{vote: Schemas["ElectionView"], missing: Schemas["VoterView"][], exposed: Schemas["SecrecyWarning"][]} | null}
   */
  #asked = null;

  /**
   * @param {import("../desk.mjs").Desk} desk
   * @param {(work: () => Promise<unknown>) => Promise<unknown>} run Does the work, and reads the meeting again.
   * @param {import("./hands.mjs").Hands} hands They are recorded with the close.
   */
  constructor(desk, run, hands) {
    this.hands = hands;
    this.desk = desk;
    this.run = run;
  }

  /** @param {{id: string}} shown The open vote. */
  async close({ id }) {
    const { desk } = this;
    this.#asked = null;
    await this.hands.settled();
    await this.run(async () => {
      const path = /** @type {const} */ (`/api/elections/${id}`);
      const vote = await api.get(path);
      if (vote.status !== "open" || votesIn(vote) >= vote.roll_size) return this.hands.close(vote);
      if (lacksNames(desk) && !desk.meeting?.code_file_lost_at) await desk.codes.need();
      const missing = await wholeRoll({ election: desk.election, codes: desk.codes, path }, { took_part: "no" });
      this.#asked = { vote, missing, exposed: await readSecrecy(vote, { after: "close" }) };
    });
    if (this.#asked && document.getElementById("closing")) ask("closing");
  }

  view() {
    if (!this.#asked) return nothing;
    const { vote, missing, exposed } = this.#asked;
    const names = missing.map(nameOf);
    const listed = [...names.slice(0, NAMED), ...(names.length > NAMED ? ["…"] : [])].join(", ");
    const text = html`
      <p><strong>${t("chair.turnout", { cast: votesIn(vote), count: vote.roll_size })}</strong></p>
      ${missing.length ? html`<p>${t("chair.close.missing", { count: missing.length })}<br />${asWritten(listed)}</p>` : nothing}
      ${unfinishedNote(vote.issued - vote.cast)} ${secrecyNotice(exposed)}
      <p>${t("chair.close.text")}</p>`;
    const onYes = () => this.run(() => this.hands.close(vote));
    return dialog({
      id: "closing",
      title: t("chair.close.ask"),
      text,
      yes: t("chair.close.yes"),
      no: t("chair.close.no"),
      onYes,
    });
  }
}

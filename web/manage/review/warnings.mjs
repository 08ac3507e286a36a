// @ts-check
// What an organiser should know about a saved draft's roll, keys and nominations before it opens.

import { api } from "../../ui/api.mjs";
import { roundChangeNotices } from "../../ui/charts/rounds.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { MissingCodes } from "../codes/missing.mjs";
import { aboutLetters } from "../codes/notes.mjs";
import { departuresNotice } from "../nominations/departures.mjs";
import { Component } from "../parts/component.mjs";
import { hasBegunSending, keptFile, keptList } from "../parts/keep.mjs";
import { holdsTheOnlyKey, trusteesWithoutKey } from "../parts/next.mjs";
import { WeightClasses } from "../roll/weight-classes.mjs";
import { restoreWarning } from "./after-restore.mjs";

export class Warnings extends Component {
  /** @type {Parameters<typeof departuresNotice>[0]} */
  #nominations = null;
  classes = new WeightClasses(this.desk);
  codeless = new MissingCodes(this.desk);

  async load() {
    const { id, nominations } = this.desk.election;
    await Promise.all([this.classes.load(), this.codeless.load()]);
    if (nominations) this.#nominations = await api.get(`/api/nominations/${id}`);
  }

  view() {
    const { election, trusteeKeys } = this.desk;
    return html`${restoreWarning(election)} ${this.#unsentList()} ${roundChangeNotices(election)}
      ${departuresNotice(this.#nominations)} ${this.codeless.view()} ${this.classes.warnings()}
      ${trusteeKeys.waiting(election)} ${trusteeKeys.comparison(election)} ${this.#keysNeeded()}
      ${election.organiser_key ? notice({ title: t("stage.letters"), text: aboutLetters(election) }) : nothing}`;
  }

  /** Warns of a list that was pasted or opened under "Voters", and that sending would leave out. */
  #unsentList() {
    const { id, roll_size: size } = this.desk.election;
    if (!size || hasBegunSending(id) || !(keptList(id) || keptFile(id))) return nothing;
    const text = html`${t("summary.list")} <a href=${this.desk.addressOf("voters")}>${t("open.to.voters")}</a>`;
    return notice({ kind: "warn", text });
  }

  /** Says how many keys the count needs, and warns if one lost key or passphrase would make the count impossible. */
  #keysNeeded() {
    const { election } = this.desk;
    const count = election.trustees.length;
    if (!count || trusteesWithoutKey(election)) return nothing;
    if (election.keys_needed < count)
      return html`<p>${t("trustees.needed", { needed: election.keys_needed, count })}</p>`;
    if (holdsTheOnlyKey(election)) return notice({ kind: "warn", title: t("own.only"), text: t("simple.key.lost") });
    const text = html`${t("trustees.all")} <a href=${this.desk.addressOf("trustees")}>${t("open.to.trustees")}</a>`;
    return notice({ kind: "warn", title: t("trustees.all.title"), text });
  }
}

// @ts-check
// Somebody who withdraws from a runoff about terms or named seats already has a seat. If she concedes, she keeps it.

import { api } from "../../ui/api.mjs";
import { t } from "../../ui/i18n.mjs";
import { act } from "../codes/acts.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {{record?: () => Promise<unknown>, takeBack?: () => Promise<unknown>}} Concession
 */

/**
 * It can be recorded if this candidate of a running round is in such a tie, and taken back if she has conceded.
 * @param {import("../desk.mjs").Desk} desk @param {Schemas["ElectionView"]} round
 * @param {{question: number, name: string}} candidate @returns {Promise<Concession>}
 */
export async function readConcession(desk, round, candidate) {
  const { first_round: id } = round;
  const question = round.continues?.[candidate.question] ?? null;
  if (!id || question === null) return {};
  const name = round.respelled?.[candidate.question]?.[candidate.name] ?? candidate.name;
  /** @type {Schemas["ResultsView"]} */
  const { decision, rulings = [] } = await api.get(`/api/elections/${id}/results`);
  const inForce = rulings.filter((ruling) => ruling.question === question && !ruling.taken_back);
  const made = inForce.find(({ kind, candidates }) => kind === "conceded" && candidates.includes(name));
  if (made) {
    const body = { number: made.number, reason: t("withdraw.concede.undone") };
    return { takeBack: () => act(desk, "rulings/take-back", body, { ...round, id: made.election }) };
  }
  const isTied = decision?.[question].ties?.some(
    ({ about, candidates }) => about === "terms" && candidates.includes(name),
  );
  const reason = t("withdraw.concede.reason");
  const ruling = { kind: "conceded", question, candidates: [name], chosen: [], new_vote: false, reason };
  return isTied ? { record: () => act(desk, "rulings", ruling, { ...round, id }) } : {};
}

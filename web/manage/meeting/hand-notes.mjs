// @ts-check
// Shares the answers of raised hands with the committee's other devices, until they are recorded.

import { api, NoAnswer } from "../../ui/api.mjs";
import { cellOf, isAnsweredByTicks, marksOf, typedFor } from "../paper/typing.mjs";

/**
 * @import { Member } from "../paper/typing.mjs"
 * @import { Schemas } from "#api"
 * @import { PaperForm, Part } from "../paper/form.mjs"
 */

/** @param {PaperForm} form @returns {`/api/elections/${string}/paper/hands`} */
const pathOf = ({ votes }) => `/api/elections/${votes.election.id}/paper/hands`;

/** @param {PaperForm} form @param {Member} member @returns {Part} */
export const partOf = (form, member) => form.partsOf({ key: member.id, voters: [member] })[0];

/**
 * Never throws: this device keeps the answer in any case. False if it is worth trying again.
 * @param {PaperForm} form @param {Member} member
 */
export async function shareHand(form, member) {
  const part = partOf(form, member);
  const { question, typed } = part;
  if (!isAnsweredByTicks(question)) return true; // Numbers are entered after the close, and a note would lose them.
  const answer = marksOf(question, typed).filter((mark) => typed.cells[cellOf(mark)]);
  try {
    await api.put(`${pathOf(form)}/${member.id}`, { answer });
  } catch (error) {
    return !(error instanceof NoAnswer);
  }
  form.change(part, { noted: JSON.stringify(typed.cells) });
  return true;
}

/**
 * Takes over the notes that have changed since this device last saw them, so that an old one undoes no correction.
 * @param {PaperForm} form @returns {Promise<boolean>} Whether the form now shows other answers.
 */
export async function adoptHands(form) {
  const { voters } = form.votes.state;
  if (!voters.length) return false;
  /** @param {Member} member */
  const shown = (member) => JSON.stringify(partOf(form, member).typed.cells);
  const before = new Map(voters.map((member) => [member, shown(member)]));
  /** @type {Schemas["HandsView"]} */
  const { answers } = await api.get(pathOf(form));
  let differs = false;
  for (const member of voters.filter(({ id }) => answers[id])) {
    if (shown(member) !== before.get(member)) continue; // A tap meanwhile is newer than these notes.
    const part = partOf(form, member);
    const { cells, names } = typedFor(part.question, {
      answers: [{ answer: answers[member.id], ballots: 1 }],
      spoilt: 0,
    });
    const noted = JSON.stringify(cells);
    if (noted === part.typed.noted) continue;
    differs ||= noted !== shown(member);
    form.change(part, { cells, names, noted });
  }
  return differs;
}

// @ts-check
// The roll as a spreadsheet.

import { saveFile } from "../../ui/files.mjs";
import { t } from "../../ui/i18n.mjs";
import { awaitsNames } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { label, sheet } from "../parts/sheet.mjs";
import { isMember, writtenWeight } from "./earlier-voters.mjs";

/**
 * The same rows as `ballot organiser voters --csv` has, in the reader's language. A meeting's list has only its
 * members, so that it gives no guest a vote when it is read back. Throws Stopped, Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk
 */
export async function saveRoll(desk) {
  if (awaitsNames(desk)) await desk.codes.need();
  const voters = (await wholeRoll(desk)).filter((voter) => !desk.meeting || isMember(voter));
  const headings = ["number", "name", "email", "group", "weight", "took_part"].map((name) => t(`attendance.${name}`));
  const rows = voters.map(({ number, name, email, group, weight, status }) => {
    const tookPart = t(status === "began" ? "attendance.yes" : "attendance.no");
    return [label(number), label(name), email, label(group), desk.meeting ? writtenWeight(weight) : weight, tookPart];
  });
  // Nobody votes on a meeting's list.
  const table = [headings, ...rows].map((row) => (desk.meeting ? row.slice(0, -1) : row));
  saveFile(`${desk.election.title} - ${t("stage.voters")}.csv`, sheet(table), "text/csv");
}

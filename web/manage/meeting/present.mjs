// @ts-check
// Who was at a meeting, in person or by proxy, and from when to when, as a file for a spreadsheet.

import { api } from "../../ui/api.mjs";
import { saveFile } from "../../ui/files.mjs";
import { locale, t } from "../../ui/i18n.mjs";
import { awaitsNames } from "../parts/names.mjs";
import { wholeRoll } from "../parts/roll-pages.mjs";
import { label, sheet } from "../parts/sheet.mjs";
import { nameIn } from "../roll/proxy-list.mjs";

/** @import { Schemas } from "#api" */

/** A row for each time that somebody was there. Throws Stopped, Refused, NoAnswer. @param {import("../desk.mjs").Desk} desk */
export async function saveAttendance(desk) {
  const { title, list } = /** @type {Schemas["MeetingView"]} */ (desk.meeting);
  if (awaitsNames(desk)) await desk.codes.need();
  const [roll, { periods }] = await Promise.all([wholeRoll(desk), api.get(`${desk.meetingPath}/attendance/periods`)]);
  const timeZone = list.time_zone?.includes("/") ? list.time_zone : undefined;
  const format = new Intl.DateTimeFormat(locale(), { dateStyle: "short", timeStyle: "short", timeZone });
  const clock = (/** @type {string | null} */ time) => (time ? format.format(new Date(time)) : "");
  const holderName = (/** @type {string} */ id) => nameIn(null, roll.find((member) => member.id === id) ?? { id });
  const head = ["number", "name", "email", "group", "weight"].map((name) => t(`attendance.${name}`));
  const rows = roll.flatMap(({ id, number, name, email, group, weight, guest }) => {
    const member = [label(number), label(name ?? (number || email ? "" : id)), email, label(group), guest ? 0 : weight];
    return periods
      .filter((period) => period.id === id)
      .map(({ holder, since, until }) => [...member, label(holder && holderName(holder)), clock(since), clock(until)]);
  });
  const table = [[...head, t("chair.holder"), t("chair.since"), t("chair.left")], ...rows];
  saveFile(`${title} - ${t("stage.present")}.csv`, sheet(table), "text/csv");
}

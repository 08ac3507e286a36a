// @ts-check
// Who was at a meeting, in person or by proxy, and from when to when: to read, to print and to save.

import { api } from "../../ui/api.mjs";
import { asWritten, button, table } from "../../ui/components.mjs";
import { saveFile } from "../../ui/files.mjs";
import { locale, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames, openFirst } from "../codes/names.mjs";
import { label, sheet } from "../result/sheet.mjs";
import { inOrder, wholeRoll } from "../roll/roll-pages.mjs";
import { nameOf } from "./members.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["MeetingView"]} Meeting
 * @typedef {Partial<Schemas["VoterView"]>} Person A holder who has left the list has only an id.
 * @typedef {{member: Schemas["VoterView"], holder: Person | "" | null, since: string | null, until: string | null}} Period
 * @typedef {{label: string, number?: boolean, cell: (period: Period) => unknown}} Column
 */

/** @param {Person} member */
const shortName = (member) => nameOf({ ...member, email: member.name ? "" : member.email });

/**
 * One for each time that somebody was there, in the order of the list. Throws Refused, NoAnswer.
 * @param {import("../desk.mjs").Desk} desk @returns {Promise<Period[]>}
 */
export async function readPeriods(desk) {
  /** @type {[Schemas["VoterView"][], Schemas["PeriodList"]]} */
  const [roll, { periods }] = await Promise.all([wholeRoll(desk), api.get(`${desk.meetingPath}/attendance/periods`)]);
  const members = new Map(roll.map((member) => [member.id, member]));
  return periods
    .filter(({ id }) => members.has(id))
    .map(({ id, holder, since, until }) => ({
      ...{ member: /** @type {Schemas["VoterView"]} */ (members.get(id)), since, until },
      holder: holder && (members.get(holder) ?? { id: holder }),
    }))
    .sort((one, other) => inOrder(one.member, other.member));
}

/**
 * In the meeting's zone. With the day, unless it is that on which the meeting began.
 * @param {Meeting} meeting @param {string | null} time
 */
function clock({ began_at: began, list: { time_zone: zone } }, time) {
  if (!time) return "";
  const timeZone = zone?.includes("/") ? zone : undefined;
  const [day, first] = [time, began].map((moment) => new Date(moment ?? 0).toLocaleDateString("en", { timeZone }));
  const dateStyle = day === first ? undefined : "short";
  return new Date(time).toLocaleString(locale(), { timeStyle: "short", dateStyle, timeZone });
}

/** @param {Meeting} meeting @param {Period[]} periods */
function periodTable(meeting, periods) {
  /** @type {(Column | false)[]} */
  const possible = [
    { label: t("chair.member"), cell: ({ member }) => asWritten(shortName(member)) },
    periods.some(({ member }) => member.weight !== 1 || member.guest) && {
      ...{ label: t("attendance.weight"), number: true },
      cell: ({ member }) => (member.guest ? t("agenda.guest") : t("attendance.votes", { weight: member.weight })),
    },
    periods.some(({ holder }) => holder) && {
      label: t("chair.holder"),
      cell: ({ holder }) => (holder ? asWritten(shortName(holder)) : ""),
    },
    { label: t("chair.since"), cell: ({ since }) => clock(meeting, since) },
    { label: t("chair.left"), cell: ({ until }) => clock(meeting, until) },
  ];
  const columns = possible.filter((column) => column !== false);
  const rows = periods.map((period) => columns.map(({ cell }) => cell(period)));
  return rows.length ? table({ caption: t("stage.present"), columns, rows }) : nothing;
}

export class Screen {
  /** One for each time that a member was there. @type {Period[]} */
  #periods = [];

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  async load() {
    this.#periods = await readPeriods(this.desk);
  }

  view() {
    const { desk } = this;
    const { title, began_at: began, presence, code_file_lost_at: isLost } = /** @type {Meeting} */ (desk.meeting);
    /** @param {Period[]} periods */
    const count = (periods) =>
      new Set(periods.filter(({ member }) => !member.guest).map(({ member }) => member.id)).size;
    const came = count(this.#periods.filter(({ holder }) => !holder));
    const represented = count(this.#periods) - came;
    return html`
      <h1>${t("stage.present")}</h1>
      <p class="lead">${asWritten(title)}${began ? `, ${moment(began)}` : nothing}<br />
        ${t("chair.came", { came, members: presence.members })}
        ${represented ? html`<br />${t("chair.came.represented", { represented })}` : nothing}</p>
      ${desk.problems()}
      ${lacksNames(desk) ? html`<div class="no-print">${openFirst(desk, () => this.load())}</div>` : nothing}
      ${lacksNames(desk) && !isLost ? nothing : this.#list()}
    `;
  }

  #list() {
    return html`
      <div class="actions no-print">
        ${button(t("attendance.print"), { kind: "main", onClick: () => print() })}
        ${button(t("chair.came.save"), { onClick: () => this.#save() })}
      </div>
      ${periodTable(/** @type {Meeting} */ (this.desk.meeting), this.#periods)}
    `;
  }

  #save() {
    const meeting = /** @type {Meeting} */ (this.desk.meeting);
    const head = [
      ...["number", "name", "email", "group", "weight"].map((name) => t(`attendance.${name}`)),
      ...["holder", "since", "left"].map((name) => t(`chair.${name}`)),
    ];
    /** @param {Period} period */
    const row = ({ member, holder, since, until }) => [
      ...[label(member.number), label(member.name ?? (member.number || member.email ? "" : member.id))],
      ...[member.email, label(member.group), member.guest ? 0 : member.weight],
      ...[holder ? label(shortName(holder)) : "", clock(meeting, since), clock(meeting, until)],
    ];
    const name = `${meeting.title} - ${t("stage.present")}.csv`;
    saveFile(name, sheet([head, ...this.#periods.map(row)]), "text/csv");
  }
}

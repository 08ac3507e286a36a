// The mail to the voters: how long it takes, and what became of it.

import { labelOf } from "../../lists/members.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice, table } from "../../ui/components.mjs";
import { locale, moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "./component.mjs";
import { someOf } from "./names.mjs";
import { wholeRoll } from "./roll-pages.mjs";

const KINDS = [
  "invitation",
  "meeting",
  "reminder",
  "dates",
  "notice",
  "issued",
  "release",
  "result",
  "decision",
  "conclusion",
  "cancellation",
  "resumption",
];
/** The kinds that go out again with each order. */
const REPEATED = ["meeting", "reminder", "dates", "notice", "decision", "conclusion", "resumption"];
/** The kinds that do not go to the whole roll, so that nobody is missed. */
const UNASKED = ["issued", "release"];
const STATES = ["sent", "queued", "sending", "deferred", "bounced", "unknown"];
const LOST = ["bounced", "unknown"];
const MOVING = ["queued", "sending"];
const WAITING = [...MOVING, "deferred"];
const LISTED = 50;
const HOUR_S = 3600;
/** The server reads returned mail once a minute. */
const RETURNS_MS = 60_000;

/** "3 days", "40 minutes" */
export function duration(seconds) {
  const [unit, size] =
    seconds > 36 * HOUR_S ? ["day", 24 * HOUR_S] : seconds > 1.5 * HOUR_S ? ["hour", HOUR_S] : ["minute", 60];
  const format = new Intl.NumberFormat(locale(), { style: "unit", unit, unitDisplay: "long" });
  return format.format(Math.max(1, Math.round(seconds / size)));
}

/** Puts the code of a returned mail into words. @param {import("#api").Schemas["MailView"]} mail */
function reasonText({ blame, reason }) {
  if (!blame) return reason;
  const words = t(`mail.blame.${blame}`);
  return reason ? `${words} (${reason})` : words;
}

/** Adds up the mails that have all of the `wanted` values. @param {import("#api").Schemas["MailCount"][]} counts */
export function mailCount(counts, wanted) {
  const fits = (one) => Object.entries(wanted).every(([name, value]) => [value].flat().includes(one[name]));
  return counts.filter(fits).reduce((sum, { count }) => sum + count, 0);
}

/** Returns the sentence that names voters without an address, or "" if there are none. */
const unaddressedSentence = (voters) =>
  voters.length ? t("mail.unaddressed", { count: voters.length, names: someOf(voters) }) : "";

/** How long the invitations take, and whether that leaves voters enough time. */
export class Forecast extends Component {
  #found = null;

  /** The screens work without it. */
  async load() {
    this.#found = await api.get(`${this.desk.path}/mail/forecast`).catch(() => null);
  }

  /** For a vote with these dates, whose invitations begin now. */
  before({ opens_at: opens, closes_at: closes }) {
    if (!this.#found?.mails) return nothing;
    const { mails: count, seconds } = this.#found;
    const takes = t("mail.takes", { count, time: duration(seconds) });
    const last = Date.now() + seconds * 1000;
    const begins = Math.max(Date.now(), opens ? Date.parse(opens) : 0);
    const isTight = seconds > HOUR_S && closes && last > (begins + Date.parse(closes)) / 2;
    const text = `${this.#quota()} ${t("mail.last", { time: moment(last) })} ${isTight ? t("mail.tight") : ""}`;
    const said =
      seconds > HOUR_S
        ? notice({ kind: isTight ? "warn" : "info", title: takes, text })
        : html`<p class="soft">${takes}</p>`;
    return html`${said}${this.#pause()}`;
  }

  /** Whether the provider takes mail and returns it. */
  get isBlocked() {
    return Boolean(this.#found?.blocked);
  }

  /** While mail is on its way. */
  during() {
    if (!this.#found) return nothing;
    const { seconds, paused } = this.#found;
    if (paused) return this.#pause();
    return seconds > 60
      ? html`<p class="soft">${t("mail.rest", { time: duration(seconds) })} ${this.#quota()}</p>`
      : nothing;
  }

  #quota() {
    const { per_day: count, seconds } = this.#found;
    return count && seconds > HOUR_S ? t("mail.quota", { count }) : "";
  }

  #pause() {
    const { paused } = this.#found;
    if (!paused) return nothing;
    if (this.isBlocked) return notice({ kind: "bad", title: t("mail.blocked"), text: t("mail.blocked.text") });
    return notice({
      kind: "warn",
      title: t("mail.paused"),
      text: t(paused === "quota" ? "mail.paused.quota" : "mail.paused.text"),
    });
  }
}

/** What became of the mail. */
export class Report extends Component {
  #counts = [];
  #sentEarlier = [];
  #lost = [];
  /** How many failed mails are being sent again; null unless that was just asked for. */
  #retried = null;
  /** The size of the roll when `unaddressed` was read. */
  #rollSize = 0;
  /** The voters who have no email address, where the others are mailed. @type {import("#api").Schemas["VoterView"][]} */
  unaddressed = [];
  #loadedAt = 0;
  forecast = new Forecast(this.desk);

  async load() {
    const reading = LOST.map((state) => api.get(`${this.desk.path}/mail?state=${state}&limit=${LISTED}`));
    const isRollKnown = this.#rollSize === this.desk.election.roll_size;
    const [lists] = await Promise.all([Promise.all(reading), isRollKnown || this.#readUnaddressed()]);
    const lostBefore = this.#lostCount;
    this.#loadedAt = Date.now();
    this.#counts = lists[0].counts;
    this.#sentEarlier = lists[0].sent_earlier ?? [];
    this.#lost = lists.flatMap(({ mail }) => mail);
    if (this.#lostCount > lostBefore) this.#retried = null;
    if (this.#isUnsettled || this.#lost.length) await this.forecast.load();
  }

  async #readUnaddressed() {
    const { desk } = this;
    const size = desk.election.roll_size;
    const voters = desk.mails ? await wholeRoll(desk, { has_email: "no" }) : [];
    this.unaddressed = voters.filter(({ erased }) => !erased);
    this.#rollSize = size;
  }

  /** Reads it, and again whenever it may have changed. Returns what ends that. */
  async follow() {
    await this.load();
    return this.desk.watch(async () => this.isStale && this.load().then(() => true));
  }

  get isMoving() {
    return this.count({ state: MOVING }) > 0;
  }

  /** Whether mail may have left or come back since it was read. */
  get isStale() {
    return this.#isUnsettled || (this.count({ state: "sent" }) > 0 && Date.now() - this.#loadedAt > RETURNS_MS);
  }

  get #lostCount() {
    return this.count({ state: LOST });
  }

  get #isUnsettled() {
    return this.isMoving || this.forecast.isBlocked;
  }

  /** How many mails are of this `kind`, or in this `state`, or both. A list stands for any of its values. */
  count(wanted) {
    return mailCount(this.#counts, wanted);
  }

  /** Says how many mails the latest order of this kind has sent, and who got none. */
  outcome(kind) {
    const sent = this.count({ kind, state: "sent" }) - mailCount(this.#sentEarlier, { kind });
    const waiting = this.count({ kind, state: WAITING });
    const lost = this.count({ kind, state: LOST });
    const names = someOf(
      this.#lost.filter((mail) => mail.kind === kind),
      (mail) => labelOf(mail) || t("named.erased"),
    );
    const sentences = [
      sent > 0 && t("mail.sent", { count: sent }),
      waiting > 0 && t("mail.waiting", { count: waiting }),
      sent <= 0 && !waiting && t("mail.none"),
      lost > 0 && t("mail.failed", { count: lost, names }),
      unaddressedSentence(this.#missedBy(kind)),
    ];
    return sentences.filter(Boolean).join(" ");
  }

  /** Draws that outcome, in amber if somebody got nothing. */
  outcomeNotice(kind) {
    const isComplete = !this.count({ kind, state: LOST }) && !this.#missedBy(kind).length;
    return notice({ kind: isComplete ? "good" : "warn", title: t(`live.mail.${kind}`), text: this.outcome(kind) });
  }

  /** Returns those who would get this kind of mail if they had an address. */
  #missedBy(kind) {
    return this.unaddressed.filter(({ status }) => kind !== "reminder" || status !== "began");
  }

  /** Names the voters whom no mail reaches. */
  unaddressedView() {
    return this.unaddressed.length ? html`<p>${unaddressedSentence(this.unaddressed)}</p>` : nothing;
  }

  /** Mails the roll. Throws Refused, NoAnswer. */
  async order(kind) {
    await api.post(`${this.desk.path}/mail`, { kind });
    await this.#readUnaddressed();
    await this.load();
  }

  view() {
    const kinds = KINDS.filter((kind) => this.count({ kind }));
    if (!kinds.length) return nothing;
    const states = STATES.filter((state) => this.count({ state }));
    const columns = [
      { label: t("live.mail.kind") },
      ...states.map((state) => ({ label: t(`live.mail.${state}`), number: true })),
    ];
    const rows = kinds.map((kind) => [t(`live.mail.${kind}`), ...states.map((state) => this.count({ kind, state }))]);
    return html`${table({ caption: t("live.mail.caption"), columns, rows })}
      ${kinds.every((kind) => UNASKED.includes(kind)) ? nothing : this.unaddressedView()}
      ${kinds.some((kind) => REPEATED.includes(kind)) ? html`<p class="soft">${t("mail.latest_only")}</p>` : nothing}
      ${states.includes("sent") ? html`<p class="soft">${t("mail.sent.means")}</p>` : nothing}
      ${this.#isUnsettled ? this.forecast.during() : nothing} ${this.#lostView()}`;
  }

  #lostView() {
    const count = this.#lostCount;
    const again = this.#retried === null ? nothing : notice({ text: t("mail.again.done", { count: this.#retried }) });
    if (!count) return again;
    const rows = this.#lost.map((mail) => [
      labelOf(mail) || t("named.erased"),
      t(`live.mail.${mail.state}`),
      reasonText(mail),
    ]);
    const columns = [{ label: t("voters.email") }, { label: t("live.mail.state") }, { label: t("voters.reason") }];
    const mayBeWrong = this.#lost.some(({ blame }) => blame !== "sender") && !this.forecast.isBlocked;
    const mayBeRight = this.#lost.some(({ blame }) => ["sender", "unclear"].includes(blame));
    const heading = t(mayBeRight ? "mail.lost.all" : "live.lost.caption");
    const advice = t(mayBeWrong ? "mail.again.text" : "mail.again.blocked");
    const caption = rows.length < count ? t("mail.lost.some", { shown: rows.length, count }) : heading;
    return html`
      ${again} ${notice({ kind: "warn", title: t("live.lost", { count }), text: advice })}
      <div class="actions" ?hidden=${this.desk.isObserver}>${button(t("mail.again"), { onClick: () => this.#again() })}</div>
      <div class="stacked">${table({ caption, columns, rows })}</div>
    `;
  }

  #again() {
    return this.desk.try(async () => {
      await this.load();
      const lostBefore = this.#lostCount;
      const { counts } = await api.post(`${this.desk.path}/mail/again`, {});
      await this.load();
      this.#retried = Math.max(0, lostBefore - mailCount(counts, { state: LOST }));
    });
  }
}

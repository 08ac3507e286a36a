// @ts-check
// One count, as its trustee sees it: what they are asked to approve, and then how far it is.

import { asWritten, button, notice, progress as progressBar, table } from "../../../../ui/components.mjs";
import { fingerprintView } from "../../../../ui/fingerprint.mjs";
import { locale, moment, t } from "../../../../ui/i18n.mjs";
import { html, nothing } from "../../../../ui/page.mjs";

/**
 * @import { Review } from "../../trustee/counter.mjs"
 * @import { Listed, Progress } from "../../trustee/key-making.mjs"
 * @import { Counting } from "./counting.mjs"
 * @import { Session } from "./session.mjs"
 */

/** Among fewer ballots than this, a vote is easy to guess. */
const FEW = 5;

/** @param {Progress} progress @param {Listed} own */
export function waitingFor({ waiting_for: waiting, needed }, own) {
  const others = waiting.filter((name) => name !== own.name);
  if (!others.length) return progressBar({ label: t("mix.working") });
  const key = needed < others.length ? "mix.waiting.some" : "mix.waiting";
  return html`<p role="status">${t(key, { names: others.join(", "), needed })}</p>`;
}

/** @param {Session} session @param {Counting} counting */
export function countView(session, counting) {
  const { review, task, progress, isRunning } = counting;
  const bar = task && progressBar({ label: t(`mix.task.${task.name}`), value: task.fraction });
  if (!isRunning) return progressBar({ label: t("mix.counting") });
  if (!review) return bar ?? progressBar({ label: t("mix.task.read") });
  const going = html`${bar ?? waitingFor(progress, session.own)}<p>${t("mix.count.stay")}</p>`;
  return html`<div class="count">
    <h3>${asWritten(review.title)}</h3> ${facts(review)} ${review.isApproved ? going : question(session, counting, review)}
    <details><summary>${t("mix.checked")}</summary>
      <p>${t("mix.checked.text")}</p><p>${t("mix.key.print")}</p>${fingerprintView(review.keyFingerprint)}
    </details>
  </div>`;
}

/** @param {Review} review */
function facts({ classes, voters, closedBeforeMs, countedBeforeMs, lateVoters, newCodes, fingerprint }) {
  const count = classes.reduce((sum, { ballots }) => sum + ballots, 0);
  const warnings = [
    closedBeforeMs && t("mix.early", { time: moment(closedBeforeMs) }),
    countedBeforeMs && t("mix.counted.early", { time: moment(countedBeforeMs) }),
    lateVoters && t("mix.late", { number: lateVoters }),
    newCodes && t("mix.codes", { number: newCodes }),
    classes.some(({ ballots }) => ballots && ballots < FEW) && t(classes.length > 1 ? "mix.few.class" : "mix.few"),
  ].filter(Boolean);
  return html`
    <p><strong>${t("mix.ballots", { number: count, voters })}</strong></p>
    ${classes.length > 1 ? classTable(classes) : nothing}
    ${warnings.length ? notice({ kind: "warn", text: `${warnings.join(" ")} ${t("mix.doubt")}` }) : nothing}
    <p>${t("mix.input")}</p>${fingerprintView(fingerprint)}
  `;
}

/** @param {Review["classes"]} classes */
function classTable(classes) {
  /** @param {number} value */
  const number = (value) => value.toLocaleString(locale(), { maximumFractionDigits: 12 });
  return table({
    caption: t("mix.classes"),
    columns: [{ label: t("mix.class") }, { label: t("mix.class.ballots"), number: true }],
    rows: classes.map(({ weight, group, ballots }) => [
      asWritten(group ? `${group}, ${number(weight)}` : number(weight)),
      number(ballots),
    ]),
  });
}

/** This device has no record of a count, so only the trustee knows whether there was one. @param {Session} session @param {Counting} counting @param {Review} review */
function question(session, counting, { hasTakenPart }) {
  /** @param {string} label */
  const go = (label) => button(t(label), { kind: "main", onClick: () => session.approve(counting) });
  /** @param {string} label @param {() => void} change */
  const other = (label, change) => {
    const onClick = () => {
      change();
      session.page.update();
    };
    return button(t(label), { onClick });
  };
  if (hasTakenPart) return html`<p>${t("mix.begun")}</p><div class="actions">${go("mix.go")}</div>`;
  if (!counting.wasCountedBefore) {
    return html`<p>${t("mix.before")}</p>
      <div class="actions">${go("mix.before.no")}${other("mix.before.yes", () => (counting.wasCountedBefore = true))}</div>`;
  }
  return html`${notice({ kind: "warn", text: t("mix.before.compare") })}
    <div class="actions">${go("mix.before.same")}${other("mix.before.differs", () => (session.refusal = t("mix.refused.second")))}</div>`;
}

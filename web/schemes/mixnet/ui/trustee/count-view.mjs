// @ts-check
// One count, as its trustee sees it: what they are asked to approve, and then how far it is.

import { asWritten, button, notice, progress as progressBar, table } from "../../../../ui/components.mjs";
import { fingerprintView } from "../../../../ui/fingerprint.mjs";
import { locale, moment, parts, t } from "../../../../ui/i18n.mjs";
import { html, nothing } from "../../../../ui/page.mjs";

/**
 * @import { Review } from "../../trustee/counter.mjs"
 * @import { Fingerprint, Listed, Progress } from "../../trustee/key-making.mjs"
 * @import { Counting } from "./counting.mjs"
 * @import { Session } from "./session.mjs"
 */

/** Who can use the key. @param {{k: number, names: string[]}} trustees */
export const holdersView = ({ k, names }) =>
  names.length > 1
    ? html`<p>${parts("mix.compare.holders", { k, n: names.length, names: asWritten(names.join(", ")) })}</p>`
    : nothing;

/** Stands in the way until the trustee has compared the new fingerprint. @param {Session} session @param {Fingerprint} key */
export const changedKeyView = (session, key) => html`
  ${notice({ kind: "bad", title: t("mix.key.changed"), text: t("mix.key.changed.text") })}
  ${fingerprintView(key.text)} ${holdersView(key)}
  <div class="actions">${button(t("mix.key.accept"), { onClick: () => session.accept(key) })}</div>
`;

/** A trustee whose own turn is not over waits for nobody. @param {Progress} progress @param {Listed} own */
export function waitingFor({ waiting_for: names, needed }, own) {
  if (!names.length || names.includes(own.name)) return progressBar({ label: t("mix.working") });
  const key = needed < names.length ? "mix.waiting.some" : "mix.waiting";
  return html`<p role="status">${t(key, { names: names.join(", "), needed })}</p>`;
}

/** @param {Session} session @param {Counting} counting */
export function countView(session, counting) {
  const { review, task, progress, isRunning } = counting;
  const bar = task && progressBar({ label: t(`mix.task.${task.name}`), value: task.fraction });
  if (!isRunning) return progressBar({ label: t("mix.counting") });
  const [first] = counting.warnings;
  const broken = first
    ? notice({ kind: "warn", text: t("mix.void", { number: counting.warnings.length, first }) })
    : nothing;
  if (!review) return html`${broken}${bar ?? progressBar({ label: t("mix.task.read") })}`;
  if (!review.isApproved && session.keyFile.differsFrom(review.key)) return changedKeyView(session, review.key);
  const isCompared = session.keyFile.compared.includes(review.key.text);
  const key = html`<p>${t(isCompared ? "mix.key.print" : "mix.key.unknown")}</p>${fingerprintView(review.key.text)}
    ${holdersView(review.trustees)}`;
  const going = html`${bar ?? waitingFor(progress, session.own)}<p>${t("mix.count.stay")}</p>`;
  return html`<div class="count">
    <h3>${asWritten(review.title)}</h3> ${facts(review)} ${broken} ${isCompared ? nothing : key}
    ${review.isApproved ? going : question(session, counting, review)}
    <details><summary>${t("mix.checked")}</summary><p>${t("mix.checked.text")}</p>${isCompared ? key : nothing}</details>
  </div>`;
}

/** @param {Review} review */
function facts(review) {
  const { classes, voters, closedBeforeMs, countedBeforeMs, fingerprint } = review;
  const warnings = [
    closedBeforeMs && t("mix.early", { time: moment(closedBeforeMs) }),
    countedBeforeMs && t("mix.counted.early", { time: moment(countedBeforeMs) }),
    ...doubtsAbout(review),
  ].filter(Boolean);
  return html`
    <p><strong>${t("mix.ballots", { number: ballotsIn(review), voters })}</strong></p>
    ${classes.length > 1 ? classTable(classes) : nothing}
    ${warnings.length ? notice({ kind: "warn", text: `${warnings.join(" ")} ${t("mix.doubt")}` }) : nothing}
    <p>${t("mix.input")}</p>${fingerprintView(fingerprint)}
  `;
}

/** @param {Review} review */
export const ballotsIn = ({ classes }) => classes.reduce((sum, { ballots }) => sum + ballots, 0);

/** A sentence for each way in which the count could reveal a vote. @param {Review} review */
export function doubtsAbout({ lateVoters, newCodes, exposed, isResumed, unproven }) {
  const causes = [...new Set(exposed.map(({ cause }) => cause))];
  const exposures = causes.map((cause) => {
    const number = exposed.reduce((sum, set) => sum + (set.cause === cause ? set.ballots : 0), 0);
    return t(cause === "turnout" ? "mix.few" : `mix.few.${cause}`, { number });
  });
  const late = lateVoters ? [t("mix.late", { number: lateVoters })] : [];
  const resumption = isResumed ? [t("mix.resumed")] : [];
  const withheld = unproven ? [t("mix.unproven", { number: unproven })] : [];
  return [
    ...resumption,
    ...withheld,
    ...late,
    ...(newCodes ? [t("mix.codes", { number: newCodes })] : []),
    ...exposures,
  ];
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
function question(session, counting, { hasTakenPart, isResumed }) {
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
  if (isResumed && !counting.wasNeverCounted) {
    const never = other("mix.resumed.no", () => (counting.wasNeverCounted = true));
    const refuse = other("mix.resumed.yes", () => (session.refusal = t("mix.refused.resumed")));
    return html`<p>${t("mix.resumed.question")}</p><div class="actions">${never}${refuse}</div>`;
  }
  if (!counting.wasCountedBefore) {
    return html`<p>${t("mix.before")}</p>
      <div class="actions">${go("mix.before.no")}${other("mix.before.yes", () => (counting.wasCountedBefore = true))}</div>`;
  }
  return html`${notice({ kind: "warn", text: t("mix.before.compare") })}
    <div class="actions">${go("mix.before.same")}${other("mix.before.differs", () => (session.refusal = t("mix.refused.second")))}</div>`;
}

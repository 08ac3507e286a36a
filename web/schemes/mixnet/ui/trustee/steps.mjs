// @ts-check
// A trustee's steps, as the page shows them: one is open, and the others say what comes.

import { duty, honest, keyForm, making, startOver } from "../../../../trustee/forms.mjs";
import { lostView } from "../../../../trustee/lost.mjs";
import { asWritten, button, notice } from "../../../../ui/components.mjs";
import { moreFields } from "../../../../ui/controls.mjs";
import { fingerprintView } from "../../../../ui/fingerprint.mjs";
import { moment, parts, t } from "../../../../ui/i18n.mjs";
import { keyAdvice } from "../../../../ui/key-advice.mjs";
import { html, nothing } from "../../../../ui/page.mjs";
import { hasRounds } from "../../trustee/key-making.mjs";
import { changedKeyView, countView, holdersView, waitingFor } from "./count-view.mjs";

/** @import { Session } from "./session.mjs" */

/** @type {Record<string, (session: Session) => unknown>} */
const STEPS = { make, test, share, compare, count, destroy };

/** @param {Session} session */
export function stepsView(session) {
  const { election, own, progress, keyFile } = session;
  const names = Object.keys(STEPS).filter((name) => name !== "share" || hasRounds(progress));
  const current = currentStep(session);
  /** @param {string} name @param {number} at */
  const step = (name, at) =>
    duty(t(`mix.${name}`), at, names.indexOf(current), (state) => {
      if (state === "now")
        return session.refusal ? notice({ kind: "bad", text: session.refusal }) : STEPS[name](session);
      return state === "later" ? html`<p class="soft">${t(`mix.${name}.later`)}</p>` : nothing;
    });
  // In a meeting, the button that the hall waits for must not be below the fold.
  const shown = names.map(step).slice(session.meeting && current === "count" ? names.indexOf(current) : 0);
  const standing = { status: own.enrolment ? "enrolled" : "invited", lost: own.lost };
  return html`
    <p class="soft">${parts("trustee.for", { name: asWritten(own.name) })}</p>
    <h1><bdi>${election.title}</bdi></h1>
    ${session.trouble ? notice({ kind: "warn", text: session.trouble }) : nothing} ${keyFile.problems()}
    <ol class="duties">${shown}</ol>
    ${session.isOver ? nothing : lostView({ own: standing, election, lose: () => session.lose(), saveAgain: keyFile.saveAgain })}
    ${own.enrolment || session.isOver ? nothing : honest(election, [command(session)])}
  `;
}

/** @param {Session} session */
const command = ({ id }) =>
  `ballot trustee join trustee.json --node ${new URL(document.baseURI).origin} --election ${id} --email …`;

/** @param {Session} session */
function currentStep({ isOver, own, keyFile, progress, election, meeting, counts }) {
  if (isOver) return "destroy";
  if (!own.enrolment) return keyFile.isMade ? "test" : "make";
  if (counts.size || election.status !== "draft") return "count";
  if (hasRounds(progress) && !own.confirmation) return "share";
  return meeting?.votes.some(({ eid }) => eid) ? "count" : "compare";
}

/** @param {Session} session */
function make({ keyFile, meeting }) {
  return making(keyFile, t(meeting ? "mix.make.meeting" : "mix.make.text"));
}

/** @param {Session} session */
function test({ keyFile }) {
  return html`<p>${t("mix.test.text")}</p>${keyForm(keyFile, "test", () => keyFile.open())}${startOver(keyFile)}`;
}

/** Asks for the passphrase, and for the file unless this browser has a copy. @param {Session} session */
function unlock({ keyFile }) {
  return html`<p>${t(keyFile.kept ? "mix.unlock.kept" : "mix.unlock.file")}</p>
    ${keyForm(keyFile, "open", () => keyFile.open(), !keyFile.kept)}`;
}

/** @param {Session} session */
function share(session) {
  const { progress, own, keyFile } = session;
  const { complaint } = progress;
  if (session.needsConsent) return newAttempt(session);
  return html`
    ${complaint ? notice({ kind: "warn", text: t("mix.complaint", complaint) }) : nothing}
    ${keyFile.key ? notice({ kind: "good", text: t("mix.works") }) : nothing}
    ${own.turn && !keyFile.key ? html`<p><strong>${t("mix.share.turn")}</strong></p>` : waitingFor(progress, own)}
    ${keyFile.key ? html`<p>${t("mix.share.text")}</p>` : unlock(session)}
  `;
}

/** @param {Session} session */
function newAttempt(session) {
  const { k, trustees } = session.progress;
  const text = t("mix.again.text", { k, names: trustees.map(({ name }) => name).join(", ") });
  return html`${notice({ kind: "warn", title: t("mix.again"), text })}
    <div class="actions">${button(t("mix.again.go"), { kind: "main", onClick: () => session.agreeToNewKey() })}</div>`;
}

/** @param {Session} session */
function compare(session) {
  const { fingerprint, progress, own, keyFile, meeting } = session;
  if (!fingerprint) return keyFile.key ? waitingFor(progress, own) : unlock(session);
  if (keyFile.differsFrom(fingerprint)) return changedKeyView(session, fingerprint);
  return html`
    <p>${t("mix.compare.text")}</p>${fingerprintView(fingerprint.text)} ${holdersView(fingerprint)}
    <p>${t(meeting ? "mix.meeting.wait" : "mix.compare.then")}</p>
    ${meeting && !keyFile.key ? unlock(session) : nothing}
  `;
}

/** @param {Session} session */
function count(session) {
  const { counts, keyFile, meeting, election, fingerprint } = session;
  const running = [...counts.values()].filter(({ progress }) => progress.stage !== "held");
  if (running.length && keyFile.key) return running.map((counting) => countView(session, counting));
  if (running.some(({ turn }) => turn)) return html`<p><strong>${t("mix.count.turn")}</strong></p>${unlock(session)}`;
  if (running.length) return html`${waitingFor(running[0].progress, session.own)}${unlock(session)}`;
  const closes = election.closes_at
    ? t("mix.count.when", { time: moment(election.closes_at, election) })
    : t("mix.count.byhand");
  const when = election.count_waits ? t("trustee.count.waits") : closes;
  const early = meeting
    ? unlock(session)
    : moreFields({ id: "retest", label: t("trustee.retest"), content: unlock(session) });
  return html`
    <p>${meeting ? t("mix.meeting.wait") : counts.size ? t("mix.count.held") : when}</p>
    ${keyFile.key ? notice({ kind: "good", text: t("mix.count.ready") }) : early}
    ${fingerprint ? currentKey(session, fingerprint) : nothing}
  `;
}

/** @param {Session} session @param {import("../../trustee/key-making.mjs").Fingerprint} fingerprint */
function currentKey(session, fingerprint) {
  if (session.keyFile.differsFrom(fingerprint)) return changedKeyView(session, fingerprint);
  const label = t(session.keyFile.compared.length ? "mix.key.print" : "mix.key.current");
  return html`<details><summary>${label}</summary>${fingerprintView(fingerprint.text)}${holdersView(fingerprint)}</details>`;
}

/** @param {Session} session */
function destroy({ id, meeting, progress, need }) {
  const isCounted = !meeting && progress.stage === "done";
  return html`
    <p>${t(meeting ? "mix.over.meeting" : `mix.over.${progress.stage}`)}</p>
    ${need ? keyAdvice("trustee_key", need) : nothing}
    ${isCounted ? html`<p><a href="/e/#${id}">${t("mix.result")}</a></p>` : nothing}
  `;
}

// @ts-check
// The organiser's choice for a vote that a restore has paused: let it go on, or have everybody vote again.

import { traitsOf } from "../../schemes/index.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { confirmStep } from "../parts/confirmation.mjs";
import { isPaused, votesIn } from "../parts/next.mjs";

/**
 * @import { Desk, Election } from "../desk.mjs"
 * @import { Report } from "../parts/mail.mjs"
 */

const RETURN_MS = 86_400_000;

/** @param {Election} election */
const remainingMs = ({ closes_at: closes }) => (closes ? Date.parse(closes) - Date.now() : Infinity);

/** Returns the time from which a resumed vote can be closed early, while that lies ahead. @param {Election} election */
export function earliestClose({ pause }) {
  const until = pause?.return_until;
  return until && Date.parse(until) > Date.now() ? until : null;
}

/** Lists those that apply. @param {unknown[]} sentences */
function list(sentences) {
  const items = sentences.filter(Boolean).map((sentence) => html`<li>${sentence}</li>`);
  return items.length ? html`<ul>${items}</ul>` : nothing;
}

/** @param {Desk} desk @param {Report} mail @param {() => void} moveDeadline Opens the form for that. */
export function pausePanel(desk, mail, moveDeadline) {
  const { election, isObserver } = desk;
  if (!isPaused(election)) return resumedNotice(election, mail);
  const periods = (election.pause?.lost_periods ?? []).map(({ since, until }) =>
    t("pause.lost", { since: moment(since, election), until: moment(until, election) }),
  );
  const facts = [
    ...periods,
    t("pause.kept", { count: votesIn(election) }),
    election.pause?.needs_lost_key && t("pause.key"),
  ];
  const warning = notice({ kind: "warn", title: t("restore.title"), text: facts.filter(Boolean).join(" ") });
  if (isObserver) return warning;
  return html`${warning}<section class="panel pause">${choices(desk, moveDeadline)}</section>`;
}

/** @param {Election} election @param {Report} mail */
function resumedNotice(election, mail) {
  const until = election.status === "open" && earliestClose(election);
  if (!until) return nothing;
  const told = mail.count({ kind: "resumption" }) ? mail.outcome("resumption") : t("pause.resumed.letters");
  return notice({
    kind: "good",
    title: t("pause.resumed"),
    text: `${told} ${t("pause.return", { time: moment(until, election) })}`,
  });
}

/** @param {Desk} desk @param {() => void} moveDeadline */
function choices(desk, moveDeadline) {
  const { election } = desk;
  const remaining = remainingMs(election);
  const kind = remaining > 0 ? "plain" : "main";
  const again = button(t("pause.again"), { kind, onClick: () => confirmRepeat(desk) });
  if (remaining <= 0) return html`<div><p>${t("pause.overdue")}</p><div class="actions">${again}</div></div>`;
  const first =
    remaining > RETURN_MS
      ? button(t("pause.resume"), { kind: "main", onClick: () => confirmResumption(desk) })
      : button(t("correct.deadline"), { kind: "main", onClick: moveDeadline });
  return html`<div><h2>${t("pause.redo")}</h2>${list(toRedo(election))}</div>
  <div>
    <h2>${t("pause.choose")}</h2>
    <p>${t("pause.choose.text")}</p>
    ${list(costs(election))}
    ${remaining > RETURN_MS ? nothing : html`<p><strong>${t("refused.TooLittleTime")}</strong></p>`}
    <div class="actions">${first} ${again}</div>
  </div>`;
}

/** @param {Election} election */
function toRedo({ id, paper, personal_links: hasLinks, organiser_key: codeKey }) {
  /** @param {string} screen @param {string} key */
  const link = (screen, key) => html`<a href="#${id}/${screen}">${t(key)}</a>`;
  return [
    paper && link("paper", "pause.redo.paper"),
    link("voters", hasLinks || codeKey ? "pause.redo.links" : "pause.redo.voters"),
    t("pause.redo.corrections"),
  ];
}

/** @param {Election} election */
function costs(election) {
  const { hasCredentials, takesTurns } = traitsOf(election);
  const unfinished = election.issued - election.cast;
  return [
    hasCredentials && t("pause.cost.login"),
    hasCredentials && t("pause.cost.claims"),
    unfinished > 0 && t("pause.cost.unfinished", { count: unfinished }),
    takesTurns && t("pause.cost.trustees"),
    election.proxies > 0 && t("pause.cost.proxies"),
  ];
}

/** @param {Desk} desk */
function confirmResumption(desk) {
  const { election } = desk;
  const since = moment(election.backup_until, election);
  const told = t(election.way === "code" ? "pause.resume.letters" : "pause.resume.mail");
  return confirmStep(desk, {
    title: t("pause.resume.title"),
    text: html`<p><strong>${t("pause.statement", { since })}</strong></p><p>${t("pause.statement.public")} ${told}</p>`,
    yes: t("pause.resume.yes"),
    onYes: () => decide(desk, async () => desk.take(await act(desk, "resume", { never_ended: true }))),
  });
}

/** @param {Desk} desk */
function confirmRepeat(desk) {
  const repeat = async () => {
    /** @type {Election} */
    const cancelled = await api.post(`${desk.path}/vote-again`, {});
    desk.take(cancelled);
    if (cancelled.replaced_by) location.hash = `${cancelled.replaced_by}/review`;
  };
  return confirmStep(desk, {
    title: t("pause.again.title"),
    text: t("pause.again.text", { count: votesIn(desk.election) }),
    yes: t("pause.again"),
    mail: { kind: "cancellation" },
    onYes: () => decide(desk, repeat),
  });
}

/** After a refusal it reads the vote again, because a colleague may have decided. @param {Desk} desk @param {() => Promise<unknown>} request */
function decide(desk, request) {
  return desk.try(() =>
    request().catch(async (error) => {
      await desk.reload().catch(() => {});
      throw error;
    }),
  );
}

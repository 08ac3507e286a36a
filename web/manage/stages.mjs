// The way through one election or meeting: which screens there are now, and which of them are done.

import { isNamed } from "../lib/scheme/name.mjs";
import { api } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";
import { hasPassed } from "./draft/keep.mjs";
import { holdsTheOnlyKey, trusteesWithoutKey } from "./next.mjs";
import { address, NEW, readRoute } from "./route.mjs";

const BEFORE = ["about", "questions", "voters", "trustees", "dates", "try", "open"];
const AFTER = ["live", "voters", "trustees", "results"];
const OBSERVED = ["live", "voters", "results"];

/** Screens that count as done when nothing is missing on them, or once the organiser was there. */
const DONE = {
  about: (_, draft) => draft.title.trim() !== "" && draft.organised_by.trim() !== "",
  questions: ({ contests }) => contests?.length > 0,
  voters: ({ roll_size: size }) => size > 0,
  trustees: (election) => election.trustees.length > 0 && !trusteesWithoutKey(election),
  dates: ({ id }) => hasPassed("dates", id),
  try: ({ id }) => hasPassed("try", id),
};

/** Whether this screen would tell of a draft that is none any more, or is not for an observer. */
export function isOver({ eid, seat, paper }, screen) {
  if (screen === "paper") return !(paper && eid);
  if (seat === "observer") return ![...observed(eid), "nominations", "proxies", "committee"].includes(screen);
  return Boolean(eid) && BEFORE.includes(screen) && !AFTER.includes(screen);
}

const observed = (eid) => (eid ? OBSERVED : ["voters"]);

/** An election's proxies are allowed under "Voters", and are listed here from then on. */
function sides({ election, isObserver }) {
  const hasProxies = election.proxies || (election.meeting && election.status === "draft" && !isObserver);
  const hasNominations = election.nominations || (election.status === "draft" && !isObserver && !election.first_round);
  return [
    ...(hasNominations ? ["nominations"] : []),
    ...(election.paper && election.eid ? ["paper"] : []),
    ...(hasProxies ? ["proxies"] : []),
    "committee",
    ...(["tallied", "cancelled"].includes(election.status) && !isObserver ? ["tidy"] : []),
  ];
}

/** The screens of a meeting, or of one of its votes. @param {import("./desk.mjs").Desk} desk */
export function meetingStages({ election, meeting, isObserver, mails }) {
  if (!meeting) return ["results", "voters", ...(isObserver || isNamed(election) ? [] : ["trustees"])];
  const after = meeting.state === "planned" ? [] : ["minutes"];
  if (meeting.state === "ended") return [...after, "voters"];
  if (isObserver) return ["voters", "agenda", "room", ...after];
  const ways = [...(mails ? ["invite"] : []), ...(election.organiser_key ? ["letters"] : [])];
  return ["meeting", "voters", "trustees", "agenda", ...ways, "room", ...after];
}

/** Where an address leads that names none of them. */
export function meetingStep({ election, meeting, isObserver }) {
  if (!meeting) return "results";
  if (meeting.state === "ended") return "minutes";
  if (meeting.state === "running" || isObserver) return "room";
  if (!election.roll_size) return "voters";
  return meeting.votes.length ? "room" : "agenda";
}

/** A seat on a committee is not enough to make a new election. */
export const mayDraft = () => Boolean(api.user?.roles.includes("organiser"));

/** A named vote has none. A meeting may need them for its secret votes. */
export const skipsTrustees = (election) => isNamed(election) && !election.meeting && !election.trustees.length;

export const stageName = (election, name) =>
  t(name === "trustees" && holdsTheOnlyKey(election) ? "own" : `stage.${name}`);

export function stages(desk) {
  const { election, draft, isObserver } = desk;
  const now = readRoute(location.hash).screen;
  if (election.meeting) return ofMeeting(desk, now);
  const isDraft = election.status === "draft";
  const own = [...(isDraft ? BEFORE : AFTER), ...(election.organiser_key ? ["letters"] : [])];
  const hasNoOthers = !isDraft && (holdsTheOnlyKey(election) || election.trustees.every(({ node }) => node));
  const names = isObserver
    ? observed(election.eid)
    : own.filter((name) => name !== "trustees" || !(skipsTrustees(election) || hasNoOthers));
  const asides = election.id === NEW ? [] : [...sides(desk), ...(isDraft || isObserver || !mayDraft() ? [] : ["copy"])];
  const at = names.indexOf(now);
  const list = html`<ol>${names.map((name) => stage(election, draft, name, name === now))}</ol>
    ${asides.map((name) => link(election, name, name === now, "aside"))}`;
  const short =
    isDraft && at >= 0 && !isObserver
      ? t("stage.of", { number: at + 1, count: names.length, name: stageName(election, now) })
      : t(`stage.${now}`);
  return menu(draft, list, short);
}

/** A meeting is prepared in any order, so nothing is marked as done. */
function ofMeeting(desk, now) {
  const { election, draft, meeting } = desk;
  const line = (name) => html`<li>${link(election, name, name === now)}</li>`;
  const back = html`<a class="stage aside" href="#${election.meeting}">${t("chair.return")}</a>`;
  const list = html`<ol>${meetingStages(desk).map(line)}</ol>${meeting ? sides(desk).map((name) => link(election, name, name === now, "aside")) : back}`;
  return menu(draft, list, t(`stage.${now}`));
}

function menu(draft, list, short) {
  return html`
    <nav class="stages" aria-label=${t("stage.all")}>
      <p class="stages-title">${draft.title || t("home.new")}</p>
      <div class="stages-wide">${list}</div>
      <details class="stages-short"><summary>${short}</summary>${list}</details>
    </nav>
  `;
}

/** `kind` is "aside" for a screen beside the way, which most elections never need. @param {unknown} label */
const link = ({ id }, name, isNow, kind = "", label = t(`stage.${name}`)) =>
  html`<a class="stage ${kind}" href=${address(id, name)} aria-current=${isNow ? "page" : "false"}>${label}</a>`;

function stage(election, draft, name, isNow) {
  const isDraft = election.status === "draft";
  const isDone = isDraft && DONE[name]?.(election, draft);
  const isLater = election.id === NEW && !["about", "questions"].includes(name);
  const mark = html`<span class="stage-mark ${isDone ? "done" : ""}" aria-hidden="true">${isDone ? "✓" : ""}</span>`;
  const label = html`${isDraft ? mark : ""}<span>${stageName(election, name)}${isDone ? html`<span class="unseen"> (${t("stage.done")})</span>` : ""}</span>`;
  return html`<li>${isLater ? html`<span class="stage later">${label}</span>` : link(election, name, isNow, "", label)}</li>`;
}

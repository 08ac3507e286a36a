// The menu of an election or a meeting. A draft has none: each of its screens leads back to its summary.

import { isNamed } from "../lib/scheme/name.mjs";
import { api } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";
import { holdsTheOnlyKey } from "./next.mjs";
import { address, readRoute } from "./route.mjs";

const OF_DRAFTS = ["summary", "about", "questions", "dates", "documents", "review"];
const AFTER = ["live", "voters", "trustees", "results"];
const OBSERVED = ["live", "voters", "results"];

/** Whether this screen would tell of a draft that is none any more, or is not for an observer. */
export function isOver({ eid, status, seat, paper }, screen) {
  if (screen === "start" || (screen === "sent" && status !== "open")) return true;
  if (screen === "paper") return !(paper && eid);
  if (seat === "observer") return ![...observed(eid), "nominations", "proxies", "committee"].includes(screen);
  return status !== "draft" && OF_DRAFTS.includes(screen);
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

export function stages(desk) {
  const { election, draft, isObserver } = desk;
  const now = readRoute(location.hash).screen;
  if (election.meeting) return ofMeeting(desk, now);
  if (desk.isCorrecting || (election.status === "draft" && !isObserver)) return backToSummary(desk);
  const hasTrustees = !holdsTheOnlyKey(election) && election.trustees.some(({ node }) => !node);
  const own = [...AFTER, ...(election.organiser_key ? ["letters"] : [])];
  const names = isObserver ? observed(election.eid) : own.filter((name) => name !== "trustees" || hasTrustees);
  const asides = [...sides(desk), ...(isObserver || !mayDraft() ? [] : ["copy"])];
  const list = html`<ol>${names.map((name) => html`<li>${link(election, name, name === now)}</li>`)}</ol>
    ${asides.map((name) => link(election, name, name === now, "aside"))}`;
  return menu(draft, list, t(`stage.${now}`));
}

function backToSummary(desk) {
  return html`<nav class="stages" aria-label=${t("stage.all")}>
    <p class="stages-title">${desk.draft.title || t("home.new")}</p>
    <a class="back" href=${desk.addressOf("summary")} ?hidden=${!desk.draft.title}>${t("summary.back")}</a>
  </nav>`;
}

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

/** `kind` is "aside" for a screen beside the way, which most elections never need. */
const link = ({ id }, name, isNow, kind = "") =>
  html`<a class="stage ${kind}" href=${address(id, name)} aria-current=${isNow ? "page" : "false"}>${t(`stage.${name}`)}</a>`;

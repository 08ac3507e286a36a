// The menu of an election. A draft has none: each of its screens leads back to its summary.

import { api } from "../ui/api.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";
import { holdsTheOnlyKey } from "./next.mjs";
import { address, readRoute } from "./route.mjs";

const OF_DRAFTS = ["summary", "about", "questions", "dates", "documents", "review"];
const AFTER = ["live", "voters", "trustees", "results"];
const CONCLUDED = ["voters", "results"];
const OBSERVED = ["live", "voters", "results"];

/** Whether this screen would tell of a draft that is none any more, or is not for an observer. */
export function isOver({ eid, status, seat, paper, concluded }, screen) {
  if (concluded && AFTER.includes(screen)) return !CONCLUDED.includes(screen);
  if (screen === "start" || (screen === "sent" && status !== "open")) return true;
  if (screen === "paper") return !(paper && eid);
  if (seat === "observer") return ![...observed(eid), "nominations", "proxies", "committee"].includes(screen);
  return status !== "draft" && OF_DRAFTS.includes(screen);
}

const observed = (eid) => (eid ? OBSERVED : ["voters"]);

/** An election's proxies are allowed under "Voters", and are listed here from then on. */
function sides({ election, isObserver }) {
  return [
    ...(election.nominations ? ["nominations"] : []),
    ...(election.paper && election.eid ? ["paper"] : []),
    ...(election.proxies ? ["proxies"] : []),
    "committee",
    ...(["tallied", "cancelled"].includes(election.status) && !isObserver ? ["tidy"] : []),
  ];
}

/** A seat on a committee is not enough to make a new election. */
export const mayDraft = () => Boolean(api.user?.roles.includes("organiser"));

export function stages(desk) {
  const { election, draft, isObserver } = desk;
  const now = readRoute(location.hash).screen;
  if (desk.isCorrecting || (election.status === "draft" && !isObserver)) return backToSummary(desk);
  const hasTrustees = !holdsTheOnlyKey(election) && election.trustees.some(({ node }) => !node);
  const own = [...AFTER, ...(election.organiser_key ? ["letters"] : [])];
  const ofVote = isObserver ? observed(election.eid) : own.filter((name) => name !== "trustees" || hasTrustees);
  const names = election.concluded ? CONCLUDED : ofVote;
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

// Which screens an election has at its stage.

import { api } from "../../ui/api.mjs";
import { holdsTheOnlyKey, isRunning } from "./next.mjs";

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

/** A seat on a committee is not enough to make a new election. */
export const mayDraft = () => Boolean(api.user?.roles.includes("organiser"));

/** Lists the screens that are tabs. Whoever edits a draft has none, and returns to its summary instead. */
export function electionTabs({ election, isCorrecting, isObserver }) {
  const { status, eid, concluded, trustees } = election;
  if (isCorrecting || (status === "draft" && !isObserver)) return [];
  const hasTrustees = !holdsTheOnlyKey(election) && trustees.some(({ node }) => !node);
  const screens = [
    ...(isRunning(election) ? ["live", "voters", "results"] : ["results", "live", "voters"]),
    hasTrustees && "trustees",
    election.organiser_key && !concluded && "letters",
    election.nominations && "nominations",
    election.paper && "paper",
    election.proxies && "proxies",
    isObserver && !eid && "committee", // No other tab then has "More actions".
  ];
  return screens.filter((screen) => screen && !isOver(election, screen));
}

// The booth: /vote/#ID, and /vote/ for a typed voting code. Which screen is shown, and what its buttons do.

import { api, isSingleFile } from "../ui/api.mjs";
import { ask, dialog } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing, openPage, replaceHash } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { AREAS, election, link, lookAt, store } from "./ahead.mjs";
import { Booth } from "./booth.mjs";
import { SCREENS } from "./screens.mjs";

const done = () => location.assign(`/e/#${booth.id}`);
const byMail = () => new SignIn(page, () => booth.signedIn());

/** @type {Booth | null} */
let booth = null;
/** @type {SignIn | import("./letter.mjs").LetterDoor} */
let signIn;
/** @type {import("./letter.mjs").ShortAddress | null} */
let shortAddress = null;
const page = await openPage({ areas: AREAS, guide: "/help/guide/voters", view, onSignOut: false });

addEventListener("hashchange", () => location.reload());
addEventListener("popstate", ({ state }) => booth?.back(state));
addEventListener("beforeunload", (event) => booth?.isUnderWay && event.preventDefault());
api.onEnded = askAgain;
document.addEventListener("visibilitychange", watchBallot);
addEventListener("online", watchBallot);
setInterval(watchBallot, 60_000);
if (link.id) await open(link.id, election, link.letter);
else {
  shortAddress = new (await loadLetter()).ShortAddress(page, turnTo);
  page.update();
}

/** `given`: the voting code, or the link with one, that the voter came with. */
async function open(id, asked, given) {
  booth = new Booth(page, id, link.code, startOver);
  await booth.look(await store, asked);
  if (booth.shown?.replaced_by && (await (await import("./onward.mjs")).toReplacement(booth.shown, given))) return;
  const mayBeMeeting = !isSingleFile && ["draft", "cancelled"].includes(booth.shown?.status);
  if (mayBeMeeting && (await (await import("./onward.mjs")).toOwnPage(id, given))) return;
  if (given || booth.shown?.organiser_key)
    booth.door = new (await loadLetter()).LetterDoor(booth, byMail, given, turnTo);
  await booth.begin();
}

/** To an election that this code is for. */
function turnTo(id, code) {
  replaceHash(`#${id}`);
  return open(id, lookAt(id), code);
}

async function loadLetter() {
  const letter = await import("./letter.mjs");
  await page.learn(letter.WORDS);
  return letter;
}

function startOver() {
  booth.door?.startOver();
  signIn = booth.door ?? byMail();
  if (booth.screen !== "loading") booth.show("welcome");
}

/** Whether the voter has a ballot before them that will need the login. */
function needsLogin() {
  return Boolean(booth?.election) && booth.isMarking && !booth.isBusy;
}

/** An old access token is renewed, which shows whether the login has ended. The election may have changed. */
function watchBallot() {
  if (document.hidden) return;
  if (needsLogin()) api.accessToken().catch(() => {});
  booth?.refresh();
}

/** What was chosen stays. */
function askAgain() {
  if (!needsLogin()) return;
  booth.problem = t("refused.InvalidToken");
  startOver();
}

function view() {
  if (booth === null) return shortAddress?.view() ?? SCREENS.loading();
  describe();
  if (booth.testing?.isShowingTest) return booth.testing.testScreen();
  const act = { ask, done, signIn, other: startOver, next: () => location.reload() };
  const screen = { ...SCREENS, ...booth.kit?.SCREENS }[booth.screen](booth, act);
  const shown = namesVoter() ? html`${booth.kit.memberLine(booth)} ${screen}` : screen;
  const isDone = ["recorded", "voted"].includes(booth.screen);
  return html`${proxyRequests()} ${shown} ${lostReceipts()} ${isDone ? dialogs() : ownProxies()}
    ${booth.testing?.checkerLink() ?? nothing}`;
}

function lostReceipts() {
  const isShown = ["lost", "recorded", "voted", "stranded", "stopped"].includes(booth.screen) && booth.lostVotes.length;
  return isShown ? booth.kit?.lostReceiptOffer(booth) : nothing;
}

/** A link or a letter asks nobody who they are, so its ballot says whose it is: it may have reached somebody else. */
function namesVoter() {
  if (booth.member) return booth.screen !== "welcome";
  return Boolean(api.link || booth.letter) && booth.isMarking;
}

/** Other members may wait for an answer, also of somebody who has voted. */
function proxyRequests() {
  const isShown = ["choose", "whose", "stopped", "represented", "recorded", "voted"].includes(booth.screen);
  return isShown && !booth.isForgotten ? booth.proxies?.requests() : nothing;
}

function ownProxies() {
  if (booth.proxyGiver) return booth.proxies.view(booth.proxyGiver);
  return booth.screen === "whose" ? booth.proxies?.held(booth.shown.voters.filter((one) => !one.as_proxy)) : nothing;
}

/** The tab says "Not sent yet" for as long as that is so. */
function describe() {
  const { title = "", organised_by: name = "", contact = "" } = booth.definition ?? booth.shown ?? {};
  const isUnsent = ["choose", "review", "sending"].includes(booth.screen);
  page.title = isUnsent ? `${t("vote.unsent")} · ${title}` : title;
  page.help = { name, contact: booth.shown?.current_contact ?? contact };
}

function dialogs() {
  return html`
  ${dialog({
    ...{ id: "receipt", title: t("vote.receipt.title"), text: t("vote.receipt.text") },
    ...{ yes: t("vote.receipt.yes"), no: t("vote.cancel"), onYes: () => booth.try(() => booth.saveReceipt()) },
  })}
  ${dialog({
    ...{ id: "forget", title: t("vote.forget.title"), text: t("vote.forget.text"), kind: "danger" },
    ...{ yes: t("vote.forget.yes"), no: t("vote.cancel"), onYes: () => booth.try(() => booth.forget()) },
  })}
`;
}

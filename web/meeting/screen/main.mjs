// The projector's page: /meeting/screen/#ID. It reads the meeting's stream, which has no draft, no name and no partial count.

import { memory } from "../../lib/client/account.mjs";
import { api, explain, isOutsider, isStranger } from "../../ui/api.mjs";
import { notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { follow } from "../../ui/live.mjs";
import { joinOtherTabs } from "../../ui/other-tabs.mjs";
import { html, nothing, openPage } from "../../ui/page.mjs";
import { SignIn } from "../../ui/signin.mjs";
import { strangerText } from "../state.mjs";
import { fit } from "./fit.mjs";
import { takeLink } from "./link.mjs";
import { wallAnnouncements, wallView } from "./wall.mjs";

const HEADER_MS = 3000;

const { id, secret } = takeLink();
if (secret) api.accessToken = async () => secret; // It takes the place of any login in this tab.
/** @type {import("./wall.mjs").Wall} */
const wall = { id, known: {}, isLive: true, aheadMs: 0 };
/** @type {SignIn | null} */
let signIn = null;
let problem = "";
/** @type {ReturnType<typeof setTimeout> | undefined} */
let fading;
const page = await openPage({
  areas: ["vote", "meeting", "charts"],
  guide: "/help/guide/meetings#the-projector",
  view,
  announcements: () => wallAnnouncements(wall),
});

addEventListener("hashchange", () => location.reload());
addEventListener("resize", show);
for (const name of ["pointermove", "keydown"]) addEventListener(name, showHeaderBriefly);
document.addEventListener("visibilitychange", stayAwake);
setInterval(() => wall.known.vote?.status === "open" && show(), 1000);
stayAwake();
listen();

function listen() {
  follow(id || "-", hear, noteConnection, "screen");
}

function noteConnection(isLive, refusal) {
  wall.isLive = isLive;
  if (refusal?.refusal === "LinkEnded") {
    wall.known = {};
    problem = t("meeting.screen.ended");
  } else if (isStranger(refusal)) problem = strangerText();
  else problem = refusal && !isOutsider(refusal) ? explain(refusal).text : "";
  if (isOutsider(refusal)) askWho();
  show();
}

/** Takes the login of a console in the same browser, and otherwise asks for one. */
async function askWho() {
  if (!api.user) {
    await joinOtherTabs(useConsoleLogin);
    if (api.user) return listen();
  }
  signIn = new SignIn(page, signedIn, "");
  show();
}

/** Goes on without a sign-in of its own, if the console offers its login late. */
function useConsoleLogin() {
  if (!signIn || !api.user) return;
  signIn = null;
  listen();
}

function hear(name, fields) {
  if (name === "meeting" && !wall.known.meeting) page.speak(fields.language).then(show, show);
  if (name === "time") wall.aheadMs = Date.parse(fields.now) - Date.now();
  wall.known[name] = fields;
  show();
}

/** The login could vote or organise, so it is not left on the hall's computer: it ends with this page. */
function signedIn() {
  const login = api.keep.load();
  api.keep.save(null);
  api.keep = memory();
  api.keep.save(login);
  signIn = null;
  problem = "";
  listen();
}

function view() {
  if (wall.known.meeting && !signIn && !problem) return wallView(wall);
  return html`<h1>${t("meeting.title")}</h1>
    ${problem && !signIn?.isWaiting ? notice({ kind: "bad", text: problem }) : nothing}
    ${wall.isLive || signIn || problem ? nothing : notice({ kind: "warn", text: t("meeting.offline") })}
    ${signIn ? html`<p>${t("meeting.screen.signin")}</p><div class="card">${signIn.view()}</div>` : nothing}`;
}

function show() {
  page.update();
  const stage = document.getElementById("stage");
  document.body.classList.toggle("projected", stage !== null);
  if (stage) fit(stage);
}

/** A pointer that is left lying at the top edge must not keep the header over the title. */
function showHeaderBriefly() {
  document.body.classList.add("in-use");
  clearTimeout(fading);
  fading = setTimeout(() => document.body.classList.remove("in-use"), HEADER_MS);
}

function stayAwake() {
  navigator.wakeLock?.request("screen").catch(() => {}); // Then the computer's own settings count.
}

// @ts-check
// A teller's page: /teller/#ID. It has the raised hands and paper slips of a meeting's current vote, and nothing else.

import { api, explain, isSignedOut, isStranger, Refused } from "../ui/api.mjs";
import { button, notice } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Station } from "./station.mjs";

const id = location.hash.slice(1);
addEventListener("hashchange", () => location.reload());

/** @type {Station | null} */
let station = null;
/** @type {SignIn | null} */
let signIn = null;
/** @type {{text: string, isRefusal: boolean} | null} */
let problem = null;
const page = await openConsolePage({
  areas: ["manage", "chair", "paper", "codes"],
  guide: "/help/guide/hands#tellers",
  view,
  isBusy: () => Boolean(station?.desk.busy),
  announcements: () => station?.announcements() ?? [],
});
signIn = new SignIn(page, enter, "");
if (api.user && id) await enter();
else page.update();

function view() {
  const title = html`<h1>${t("teller.title")}</h1>`;
  if (!id) return html`${title}${notice({ kind: "warn", text: t("teller.nolink") })}`;
  if (station) return station.view();
  if (!problem)
    return html`${title}${signIn?.isWaiting ? nothing : html`<p class="lead">${t("teller.welcome")}</p>`}${signIn?.view()}`;
  const [label, onClick] = problem.isRefusal ? [t("teller.other"), leave] : [t("manage.again"), enter];
  return html`${title}${notice({ kind: "bad", text: problem.text })}
    <div class="actions">${button(label, { kind: "main", onClick })}</div>`;
}

async function enter() {
  try {
    [station, problem] = [await Station.open(page, id, stop), null];
    page.turn();
  } catch (error) {
    stop(error);
  }
}

/** @param {unknown} [error] Nothing if the login has ended. */
function stop(error) {
  station?.end();
  station = null;
  signIn = new SignIn(page, enter, "");
  const isRefusal = error instanceof Refused;
  const isNoTeller = isStranger(error) || (isRefusal && error.refusal === "NotOrganiser");
  const text = isNoTeller ? t("teller.stranger", { email: api.user?.email ?? "" }) : error && explain(error).text;
  problem = text && !isSignedOut(error) ? { text: String(text), isRefusal } : null;
  page.turn();
}

async function leave() {
  await api.leave().catch(() => {}); // The nodes end it in time; here it is over.
  stop();
}

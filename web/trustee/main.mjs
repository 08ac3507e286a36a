// A trustee's page: /trustee/#ID. Three steps, each with its state.

import { api, explain, isStranger, Refused } from "../ui/api.mjs";
import { button, notice } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { openDuties } from "./schemes.mjs";

const id = location.hash.slice(1);
api.dropOtherLink(id, true);
addEventListener("hashchange", () => location.reload());

/** @type {Awaited<ReturnType<typeof openDuties>> | null} */
let duties = null;
/** @type {SignIn | null} */
let signIn = null;
/** @type {{text: string, isRefusal: boolean} | null} */
let problem = null;
let isRetrying = false;
const page = await openConsolePage({ areas: ["trustee"], guide: "/help/guide/trustees", view });
signIn = new SignIn(page, enter);
if (api.link && !api.user) await api.confirm();
if (api.user && id) await enter();
else page.update();

function view() {
  if (!id) return html`<h1>${t("trustee.title")}</h1>${notice({ kind: "warn", text: t("trustee.nolink") })}`;
  if (problem) return html`<h1>${t("trustee.title")}</h1>${notice({ kind: "bad", text: problem.text })}${wayOut()}`;
  if (duties) return duties.view();
  const text = signIn?.isWaiting ? "" : html`<p class="lead">${t("trustee.welcome")}</p>`;
  return html`<h1>${t("trustee.title")}</h1>${text}${signIn?.view()}`;
}

/** Another address helps only somebody who was refused. */
function wayOut() {
  const [label, onClick] = problem.isRefusal ? [t("trustee.other"), leave] : [t("trustee.retry"), retry];
  return html`<div class="actions">${button(label, { kind: "main", busy: isRetrying, onClick })}</div>`;
}

async function enter() {
  try {
    duties = await openDuties(page, await api.get(`/api/elections/${id}`));
    page.help = { name: duties.election.organised_by, contact: duties.election.current_contact };
    problem = null;
  } catch (error) {
    const isNoTrustee = error.message === "stranger" || isStranger(error);
    const text = isNoTrustee ? t("trustee.stranger", { email: api.user.email }) : explain(error).text;
    problem = { text, isRefusal: isNoTrustee || error instanceof Refused };
  }
  page.turn();
}

async function retry() {
  if (isRetrying) return;
  isRetrying = true;
  page.update();
  await enter();
  isRetrying = false;
  page.update();
}

async function leave() {
  await api.leave().catch(() => {}); // The nodes end it in time; here it is over.
  signIn = new SignIn(page, enter);
  problem = null;
  page.turn();
}

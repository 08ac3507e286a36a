// @ts-check
// A member's page for nominations: /nominate/#ID, and /nominate/#ID/for=NOMINATION from a nominee who seeks support.

import { api, explain } from "../ui/api.mjs";
import { asWritten, button, notice, progress } from "../ui/components.mjs";
import { moment, t } from "../ui/i18n.mjs";
import { html, nothing, openPage } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { prose } from "../ui/text.mjs";
import { Member } from "./member.mjs";
import { forgetTyping } from "./typing.mjs";

/** @import { Schemas } from "#api" */

const [, id = "", shared = ""] = /^#([\w-]{22})(?:\/for=([\w-]{22}))?/.exec(location.hash) ?? [];
api.dropOtherLink(id);

/** @type {Schemas["CallView"] | null} */
let call = null;
/** @type {{view: () => unknown, isWaiting: boolean, asksAddress: boolean} | null} */
let signIn = null;
let problem = "";
/** @type {Member | null} */
let member = null;
const page = await openPage({
  areas: ["nominate"],
  guide: "/help/guide/nominations",
  view,
  onSignOut: forgetTyping,
});

addEventListener("hashchange", () => location.reload());
api.onEnded = () => askWho();
await start();

async function start() {
  problem = id ? "" : t("refused.NoNominations");
  try {
    call = id ? await api.get(`/api/nominations/${id}/call`) : null;
    if (call) await enter(call);
  } catch (error) {
    problem = explain(error).text;
  }
  page.update();
}

/** @param {Schemas["CallView"]} shown */
async function enter(shown) {
  page.help = { name: shown.organised_by, contact: shown.contact };
  member = new Member(page, id, shared);
  if (api.user || api.link) await signedIn();
  else await askWho();
}

/** With a code and a mailbox both, the mailbox is asked for: nominations sign nothing. */
async function askWho() {
  const mail = new SignIn(page, signedIn);
  if (!call?.fingerprint || call.way === "both") return show(mail);
  const [{ CodeSignIn, WORDS }, { held }] = await Promise.all([
    import("../ui/code-signin.mjs"),
    import("../vote/letter.mjs"),
  ]);
  await page.learn(WORDS);
  const election = { id, fingerprint: call.fingerprint };
  const byCode = new CodeSignIn(page, signedIn, { election, mail: call.way === "mail" ? mail : undefined });
  const given = held(id);
  held(id, "");
  show(byCode);
  if (given) await byCode.enter(given);
}

/** @param {NonNullable<typeof signIn>} asking */
function show(asking) {
  signIn = asking;
  page.turn();
}

async function signedIn() {
  try {
    await member?.load();
    const shown = member?.list?.call; // Before the sign-in, an unpublished call has no texts.
    if (shown) page.help = { name: shown.organised_by, contact: shown.contact };
    [signIn, problem] = [null, ""];
    page.turn();
  } catch (error) {
    problem = api.hasLinkEnded ? "" : explain(error).text;
    await askWho();
  }
}

function view() {
  const warning = problem ? notice({ kind: "bad", text: problem }) : nothing;
  const shown = member?.list?.call ?? call;
  if (!shown) {
    const again = html`<div class="actions">${button(t("nominate.again"), { kind: "main", onClick: start })}</div>`;
    return html`<h1>${t("nominate.title")}</h1>${problem ? [warning, again] : progress({ label: t("nominate.title") })}`;
  }
  const form = signIn ? null : member?.formView();
  if (form) return form;
  const forOutsiders = signIn?.asksAddress && !problem ? t("signin.members") : nothing;
  return html`
    <h1>${t("nominate.title")}</h1>
    <p class="lead">${shown.version ? asWritten(shown.title) : forOutsiders}</p>
    ${signIn?.isWaiting || !shown.version ? nothing : about(shown)} ${warning}
    ${signIn ? html`<div class="card">${signIn.view()}</div>` : member?.view()}
  `;
}

/** @param {Schemas["CallView"]} shown */
function about(shown) {
  const { period, opens_at: opens, closes_at: closes, instructions, status, supporters, unopposed } = shown;
  if (!closes) return notice({ text: t("nominate.period.unset") });
  const time = moment(period === "scheduled" ? opens : closes, shown);
  const state = t(`nominate.period.${period}`, { time });
  const rules = [supporters ? t("nominate.needed", { number: supporters }) : "", t(`nominate.unopposed.${unopposed}`)];
  return html`
    ${period === "open" ? html`<p>${state} ${rules.join(" ")}</p>` : notice({ text: state })}
    ${instructions && period !== "closed" ? html`<div class="field">${prose(instructions)}</div>` : nothing}
    ${status === "open" || shown.replaced_by ? html`<p><a class="button main" href="/vote/#${id}">${t("nominate.vote")}</a></p>` : nothing}
  `;
}

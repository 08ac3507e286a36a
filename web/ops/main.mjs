// The cluster for whoever runs it: is it well, and what is to be done if not.

import { Account } from "../lib/client/account.mjs";
import { NoAnswer, send } from "../lib/client/nodes.mjs";
import { forgetAll } from "../manage/parts/keep.mjs";
import { api, explain, isSignedOut } from "../ui/api.mjs";
import { notice, table } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { locale, t } from "../ui/i18n.mjs";
import { joinOtherTabs } from "../ui/other-tabs.mjs";
import { html, nothing } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { alarmsOf, membersOf, offsetText, ownFault, readFigures, withSummaries } from "./alarms.mjs";
import { Drills } from "./drills.mjs";
import { Host } from "./host.mjs";
import { Roles } from "./roles.mjs";
import { SignOutForm } from "./sign-out.mjs";
import { Successors } from "./successors.mjs";

const AGAIN_MS = 5000;
const GRAVE = ["leaderless", "away", "stranded", "damaged", "stalled", "forked", "disputed"];

await joinOtherTabs(() => {}); // The next look notices a sign-out.

/** `nodes` is null until the first answer; `asksWho`: nobody is signed in, or somebody who may not see this. */
const state = { nodes: null, asksWho: !api.user, problem: "", at: new Date() };

/** What is shown at once needs the page before it is there. */
const shell = { update: () => page.update(), turn: () => page.turn() };
let signIn = new SignIn(shell, begin, "");
const drills = new Drills(shell);
const roles = new Roles(shell);
const successors = new Successors(shell);
const signOut = new SignOutForm(shell);
const host = new Host(shell);

async function begin() {
  await look();
  if (state.asksWho && state.problem) signIn = new SignIn(shell, begin, ""); // The code was right, but is no admin's.
  if (!state.asksWho) await drills.load();
}

async function look() {
  try {
    const { nodes } = await api.get("/api/nodes");
    const cluster = await api.get("/api/_diag/cluster"); // Whoever may not see this hears so once, not from every node.
    const looking = nodes.length ? Promise.all(nodes.map(lookAt)) : lookThroughGateway(cluster);
    roles.load().then(shell.update, () => {}); // A damaged node lists none, and the alarms must not wait for that.
    const [seen] = await Promise.all([looking, host.look()]);
    Object.assign(state, { nodes: withSummaries(seen, cluster.members), asksWho: false, problem: "", at: new Date() });
  } catch (error) {
    state.asksWho = isSignedOut(error) || error.refusal === "RoleMissing";
    state.problem = error.refusal === "RoleMissing" ? t("ops.notadmin") : state.asksWho ? "" : explain(error).text;
    if (error instanceof NoAnswer && (await isRenewalDown())) state.problem = t("ops.norenewal");
  }
  page.update();
  if (!state.asksWho) setTimeout(look, AGAIN_MS);
}

/** Whether the servers answer, but cannot renew the login, which they keep in Redis. */
async function isRenewalDown() {
  /** @param {Promise<unknown>} request */
  const works = (request) => request.then(() => true).catch(() => false);
  return (await works(send(api.nodes, "/api/_diag/health"))) && !(await works(api.accessToken()));
}

/** The nodes have no addresses of their own. The gateway spreads simultaneous requests over them. */
async function lookThroughGateway(cluster) {
  const requests = [...cluster.voters, ...cluster.learners].map(() => lookAt({ number: 0, url: api.nodes[0] }));
  return membersOf(await Promise.all(requests), cluster);
}

/** What one node says of itself. @returns {Promise<import("./alarms.mjs").Seen>} */
async function lookAt({ number, url }) {
  const node = new Account([url], api.keep);
  try {
    const { ledger } = await node.get("/api/_diag/node");
    const locks = await node.get("/api/_diag/locks");
    // Not to be had through a gateway.
    const figures = await node
      .ask("GET", "/api/_diag/metrics")
      .then((answer) => answer.text())
      .catch(() => "");
    return {
      number: number || ledger.node,
      away: false,
      role: ledger.role,
      ledger,
      locks,
      figures: readFigures(figures),
    };
  } catch {
    return { number, away: true, ledger: null, locks: null, figures: new Map() };
  }
}

function view() {
  if (state.asksWho) {
    const hint = state.problem ? notice({ kind: "warn", text: state.problem }) : html`<p>${t("ops.signin")}</p>`;
    return html`<div class="column"><h1>${t("ops.title")}</h1>${signIn.isWaiting ? nothing : hint}${signIn.view()}</div>`;
  }
  if (state.problem) return html`<h1>${t("ops.title")}</h1>${notice({ kind: "bad", text: state.problem })}`;
  if (!state.nodes) return html`<h1>${t("ops.title")}</h1><p>${t("ops.loading")}</p>`;
  const alarms = [...alarmsOf(state.nodes).map(alarm), ...host.alarms()];
  return html`
    <h1>${t("ops.title")}</h1>
    ${alarms.length ? alarms : notice({ kind: "good", title: t("ops.well"), text: t("ops.well.about") })}
    <p><a href="/branding/">${t("branding.title")}</a> · <a href="/ops/erase/">${t("erase.person")}</a></p>
    ${card(host.view(), servers())} ${card(roles.view(), successors.view(), signOut.view())} ${card(locks())} ${card(drills.view())}
    <p class="soft small">${t("ops.asof", { time: state.at.toLocaleTimeString(locale()) })}</p>
  `;
}

const card = (...parts) => html`<section class="card">${parts}</section>`;

function alarm([name, number]) {
  const reporter = state.nodes.find((node) => node.fault === name && (!number || node.number === number));
  // Only the node knows which command repairs these faults.
  const advice = ["stranded", "damaged", "forked"].includes(name) && reporter?.summary?.advice;
  return notice({
    kind: GRAVE.includes(name) ? "bad" : "warn",
    title: t(`alarm.${name}`, { number }),
    text: html`${t(`alarm.${name}.do`, { number })}${advice ? html`<br /><code lang="en">${advice}</code>` : nothing}`,
  });
}

function servers() {
  const columns = [
    { label: t("ops.server") },
    { label: t("ops.role") },
    ...["entries", "behind", "clock", "scrub"].map((name) => ({ label: t(`ops.${name}`), number: true })),
  ];
  const onBranch = state.nodes.filter(({ fault }) => fault !== "stranded");
  const newest = Math.max(...onBranch.map(({ ledger, summary }) => (summary ?? ledger)?.commit ?? 0));
  const row = (node) => {
    const position = node.summary ?? node.ledger;
    return [
      html`<span class="whole">${t("ops.number", { number: node.number })}</span>`,
      roleTags(node),
      position ? position.applied.toLocaleString(locale()) : "–",
      position ? Math.max(0, newest - position.applied).toLocaleString(locale()) : "–",
      node.ledger ? offsetText(node, locale()) : "–",
      node.summary ? html`<span class="whole">${scrubText(node.summary.scrubbed_at)}</span>` : "–",
    ];
  };
  /** @param {unknown} cell @param {number} at */
  const withLabel = (cell, at) =>
    at ? html`<span class="cell-label" aria-hidden="true">${columns[at].label}</span><span>${cell}</span>` : cell;
  const rows = state.nodes.map((node) => row(node).map(withLabel));
  return html`<div class="labelled">${table({ caption: t("ops.servers"), columns, rows })}</div>`;
}

/** Shows a node's role and its own fault. @param {import("./alarms.mjs").Seen} node */
function roleTags(node) {
  const fault = ownFault(node);
  const role = html`<span class="tag ${node.role === "leader" ? "good" : ""}">${t(`role.${node.role}`)}</span>`;
  return html`${node.role ? role : nothing} ${fault ? html`<span class="tag bad">${t(`ops.${fault}`)}</span>` : nothing}`;
}

/** @param {string | null} time */
const scrubText = (time) =>
  time ? new Date(time).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" }) : t("ops.scrub.none");

/** Locks last for moments: none at all is the usual thing. */
function locks() {
  const held = state.nodes.find(({ locks }) => locks)?.locks.held ?? [];
  if (!held.length) return html`<h2>${t("ops.locks")}</h2><p>${t("ops.locks.none")}</p>`;
  const columns = [{ label: t("ops.lock") }, { label: t("ops.server") }, { label: t("ops.left"), number: true }];
  const rows = held.map(({ kind, node, left_ms: left }) => [kind, t("ops.number", { number: node }), `${left} ms`]);
  return table({ caption: t("ops.locks"), columns, rows });
}

const page = await openConsolePage({
  onSignOut: forgetAll,
  areas: ["ops", "account", "branding", "tidying"],
  guide: "/help/run/monitoring",
  wide: true,
  view,
});
if (api.user) await begin();

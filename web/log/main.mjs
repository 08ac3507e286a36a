// @ts-check
// The ledger as it grows, and the servers that keep it. /log/#ID is the timeline of one election, and
// #ID/CHOICE or #/CHOICE shows only some of the events.

import { api, explain, isSignedOut, isStranger, Refused } from "../ui/api.mjs";
import { CodeSignIn, WORDS } from "../ui/code-signin.mjs";
import { asWritten, button, notice } from "../ui/components.mjs";
import { openConsolePage } from "../ui/console-page.mjs";
import { linkButton } from "../ui/controls.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing, replaceHash } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";
import { Chain } from "./chain.mjs";
import { ALL, GROUP_CHOICES, readChoice, selectionOf } from "./choice.mjs";
import { askServers, clusterView } from "./cluster.mjs";
import { compare, comparisonView } from "./comparison.mjs";
import { Timeline } from "./timeline.mjs";
import { Verifier } from "./verifier.mjs";

const LOOK_MS = 1000;
/** How many of the newest events are verified automatically. Only a few go at a time, to spare a busy server. */
const UNASKED = 20;
const UNASKED_AT_ONCE = 5;

const [election, choiceInAddress = ALL] = location.hash.slice(1).split("/");
const verifier = new Verifier(api);
const state = {
  title: "",
  choice: readChoice(choiceInAddress),
  wantsSignIn: false,
  isForMembers: false,
  chain: /** @type {Chain | null} */ (null),
  nodes: [{ number: 1, url: location.origin }],
  servers: /** @type {import("./cluster.mjs").Server[]} */ ([]),
  comparison: /** @type {import("./comparison.mjs").Comparison | null} */ (null),
  isComparing: false,
  problem: "",
};

let frame = 0;
/** Hundreds of events can arrive at once, and are drawn together. */
function updateSoon() {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(() => page.update());
}

async function showEvents() {
  state.chain?.timeline.stop();
  const { kinds, isShown } = selectionOf(state.choice);
  const timeline = new Timeline(api, { election, kinds }, isShown, updateSoon);
  state.chain = new Chain(timeline, verifier, updateSoon);
  state.wantsSignIn = false;
  await timeline.loadEarlier();
  signIn = newSignIn(); // A used form would still ask for its code.
  if (!election || timeline.error) return updateSoon();
  const shown = await api.get(/** @type {const} */ (`/api/elections/${election}`)).catch(() => null);
  state.title = shown?.title ?? ""; // Not everybody may see it.
  page.update();
}

async function verifyNewest() {
  const { chain } = state;
  const due = chain?.timeline.chosenEvents.slice(0, UNASKED).filter((event) => verifier.isDue(event)) ?? [];
  for (const event of due.slice(0, UNASKED_AT_ONCE)) await chain?.verify(event);
}

async function lookAtServers() {
  const answering = () => state.servers.map(({ health }) => Boolean(health)).join();
  const before = answering();
  state.servers = await askServers(state.nodes);
  page.update();
  if (state.comparison && !state.isComparing && !serversDisagree() && answering() !== before) compareServers();
}

/** @param {() => Promise<void>} look */
async function repeatWhileVisible(look) {
  if (!document.hidden) await look();
  setTimeout(repeatWhileVisible, LOOK_MS, look);
}

async function findNodes() {
  const { nodes, members_only: isForMembers } = await api.get("/api/nodes");
  state.isForMembers = Boolean(isForMembers);
  if (nodes.length) state.nodes = nodes;
}

async function compareServers() {
  state.isComparing = true;
  state.problem = "";
  page.update();
  try {
    await findNodes();
    state.comparison = await compare(state.nodes);
  } catch (error) {
    state.problem = explain(error).text;
  }
  state.isComparing = false;
  page.update();
}

const serversDisagree = () => state.comparison?.nodes.some((node) => node.state === "other");

function view() {
  return html`
    <div class="opening">
      <div>${election ? electionHeading() : html`<h1>${t("log.title")}</h1><p class="soft">${t("log.about")}</p>`}</div>
      ${state.servers.length ? clusterView(state.servers) : nothing}
    </div>
    ${verifier.recovery ? notice({ kind: "bad", text: explain(verifier.recovery).text }) : nothing}
    ${serversDisagree() ? notice({ kind: "bad", title: t("log.differ"), text: t("log.differ.about") }) : nothing}
    ${state.chain ? eventsSection(state.chain) : nothing} ${election ? nothing : comparisonSection()}
  `;
}

const electionHeading = () => html`
  <h1>${state.title ? asWritten(state.title) : t("log.timeline")}</h1>
  <p class="soft">${t("log.timeline.about")}</p>
  <p><a href="/e/#${election}">${t("log.timeline.election")}</a> · <a href="/log/">${t("log.timeline.all")}</a></p>
`;

/** @param {Chain} chain */
function eventsSection(chain) {
  const { error, isLoading, isPaused } = chain.timeline;
  const refusal = error instanceof Refused ? error.refusal : "";
  if (isStranger(error)) return signInSection(election ? explain(error).text : t("log.stranger"));
  if (isSignedOut(error)) return signInSection(t("log.members"));
  if (election && (refusal === "UnknownElection" || refusal === "BadParameter")) {
    return notice({ kind: "warn", text: t("log.timeline.unknown") });
  }
  if (error) {
    return html`${notice({ kind: "bad", text: explain(error).text })}${button(t("log.retry"), { onClick: showEvents })}`;
  }
  const { rows, waiting, hasEarlier } = chain.timeline.shown;
  const resume = waiting ? t("log.waiting", { count: waiting }) : t("log.resume");
  return html`
    <section>
      <div class="toolbar">
        <h2>${t("log.events")}</h2>
        ${linkButton(isPaused ? resume : t("log.pause"), () => chain.togglePause())}
        ${kindChooser()}
      </div>
      ${isExtract() ? html`<p class="soft small">${t("log.extract")}</p>` : nothing}
      ${rows.length ? chain.view(rows) : html`<p class="card">${t(isLoading ? "log.loading" : "log.empty")}</p>`}
      <div class="actions">
        ${hasEarlier ? button(t("log.earlier"), { busy: isLoading, onClick: () => chain.timeline.loadEarlier() }) : nothing}
        ${api.user || state.wantsSignIn ? nothing : linkButton(t("log.signin"), askWho)}
      </div>
      ${state.wantsSignIn ? signInSection(t("log.signin")) : nothing}
      <p class="limits soft small">
        ${t("log.limits")} <a href=${election ? `/check/#${election}` : "/check/"}>${t("log.check")}</a>
      </p>
    </section>
  `;
}

const isExtract = () => !election && state.isForMembers && !api.user?.roles.includes("admin");

function kindChooser() {
  const choose = (/** @type {{target: HTMLSelectElement}} */ { target }) => {
    state.choice = target.value;
    const address = state.choice === ALL ? election : `${election}/${state.choice}`;
    replaceHash(address && `#${address}`);
    showEvents();
  };
  /** @param {string} value @param {string} label */
  const option = (value, label) => html`<option value=${value} ?selected=${value === state.choice}>${label}</option>`;
  return html`
    <select class="input" aria-label=${t("log.filter")} @change=${choose}>
      ${GROUP_CHOICES.map((group) => option(group, t(`log.filter.${group}`)))}
      ${GROUP_CHOICES.includes(state.choice) ? nothing : option(state.choice, state.choice)}
    </select>
  `;
}

function askWho() {
  state.wantsSignIn = true;
  page.update();
  document.getElementById("email")?.focus();
}

/** @param {string} reason */
const signInSection = (reason) => html`<div class="card entrance"><p>${reason}</p>${signIn.view()}</div>`;

const comparisonSection = () => html`
  <section class="agreement">
    <h2>${t("log.agreement")}</h2>
    ${state.problem ? notice({ kind: "bad", text: state.problem }) : nothing}
    ${state.comparison ? comparisonView(state.comparison) : nothing}
    ${button(t("log.compare"), { busy: state.isComparing, onClick: compareServers })}
  </section>
`;

const page = await openConsolePage({
  areas: ["public", "events", WORDS],
  guide: "/help/reference/ledger#in-a-browser",
  wide: true,
  view,
});
const newSignIn = () => new CodeSignIn(page, showEvents, { mail: new SignIn(page, showEvents) });
let signIn = newSignIn();
addEventListener("hashchange", () => location.reload());

// Without the list of nodes, the page shows the one that served it.
await Promise.all([showEvents(), findNodes().catch(() => {})]);
repeatWhileVisible(lookAtServers);
repeatWhileVisible(verifyNewest);
if (!election) await compareServers();

// The front page: the ways in, and an election to look at.

import { stateSentence, stateTag } from "../e/state.mjs";
import { api, explain, shortForm } from "../ui/api.mjs";
import { questionResult, storiesOf } from "../ui/charts.mjs";
import { asWritten, notice, progress } from "../ui/components.mjs";
import { t } from "../ui/i18n.mjs";
import { html, nothing, openPage } from "../ui/page.mjs";
import { SignIn } from "../ui/signin.mjs";

const MAKING_MS = 2000;
const SHOWN = 10;

/** `own`: the elections of whoever signed in here; null before. `local`: what a cluster for trying out says of itself. */
const state = {
  ...{ elections: [], own: null, local: null, example: null, problem: "" },
};

/** /#invited shows it at once, before the page is there. */
const signIn = new SignIn({ update: () => page.update(), turn: () => page.turn() }, loadOwn);

async function loadElections() {
  try {
    state.elections = (await shortForm(`/api/elections?limit=${SHOWN}`, "brief=1")).elections.filter(
      ({ audience, status }) => audience === "listed" && status !== "cancelled",
    );
  } catch (error) {
    state.problem = explain(error).text;
  }
  page.update();
}

/** Only a cluster that `ballot up` started says anything here. */
async function loadLocal() {
  const before = state.local;
  state.local = await api.get("/api/local").catch(() => null);
  page.update();
  if (state.local?.making) setTimeout(loadLocal, MAKING_MS);
  else if (before?.making) await Promise.all([loadElections(), loadExample()]);
}

/** The sample of a local cluster, else the newest result that is listed. */
async function loadExample() {
  const id = state.local?.sample ?? state.elections.find(({ status }) => status === "tallied")?.id;
  if (!id) return;
  const results = await api.get(`/api/elections/${id}/results`).catch(() => null);
  state.example = results?.tally ? { id, results } : null;
  page.update();
}

async function loadOwn() {
  try {
    const { elections } = await shortForm("/api/elections?role=voter", "brief=1");
    // A personal link or a voting code opens only its own election, so it cannot tell that an address has none.
    const isForWholeAddress = api.user?.email && !api.link;
    state.own = elections.length || isForWholeAddress ? elections : null;
  } catch (error) {
    state.problem = explain(error).text;
  }
  page.turn();
}

function view() {
  if (location.hash === "#invited") return invited();
  return html`
    <div class="hero ${state.example ? "" : "alone"}">
      <div>
        <h1>${t("home.title")}</h1>
        <p class="lead">${t("home.lead")}</p>
        ${state.local ? localStart() : nothing} ${ways()}
      </div>
      ${example()}
    </div>
    ${state.problem ? notice({ kind: "bad", text: state.problem }) : nothing}
    ${state.elections.length ? electionList(t("home.elections"), state.elections) : nothing} ${promises()}
  `;
}

const ways = () => html`
  <nav class="ways" aria-label=${t("home.ways")}>
    ${way("#invited", "invited")} ${way("/vote/", "letter")}
    ${state.elections.length ? way("#elections", "see", toElections) : way("/log/", "log")}
    ${way("/manage/", state.local ? "own" : "organise", undefined, "main")}
  </nav>
`;

const way = (address, name, onClick, kind = "") => html`
  <a class="way ${kind}" href=${address} @click=${onClick}><strong>${t(`home.${name}`)}</strong><span>${t(`home.${name}.about`)}</span></a>
`;

function toElections(event) {
  event.preventDefault();
  document.getElementById("elections").scrollIntoView();
}

function localStart() {
  const { making, mailbox } = state.local;
  return html`
    <section class="start">
      <h2>${t("home.local")}</h2>
      <p>${t("home.local.about")}</p>
      ${making ? progress({ label: t("home.making", { total: making.total }), value: making.total ? making.done / making.total : undefined }) : nothing}
      ${mailbox ? html`<p><a href="/mail/">${t("home.mail")}</a></p>` : nothing}
    </section>
  `;
}

function example() {
  if (!state.example) return nothing;
  const { id, results } = state.example;
  return html`
    <aside class="example" aria-label=${t("home.example")}>
      <p class="soft small">${asWritten(results.title)}</p>
      ${id === state.local?.sample ? html`<p class="small sample">${t("home.sample")}</p>` : nothing}
      ${questionResult(storiesOf(results)[0], { brief: true })}
      <p><a href="/e/#${id}">${t("home.example.more")}</a> · <a href="/check/#${id}">${t("home.example.check")}</a></p>
    </aside>
  `;
}

const electionList = (title, elections, address = "/e/#") => html`
  <section id="elections">
    <h2>${title}</h2>
    <ul class="elections">${elections.map((one) => electionLine(one, address))}</ul>
  </section>
`;

const electionLine = (election, address) => html`
  <li>
    <a href="${address}${election.id}">${asWritten(election.title)}</a> <span class="tag">${stateTag(election)}</span>
    <p class="soft small">${election.organised_by ? `${election.organised_by} · ` : ""}${stateSentence(election)}</p>
  </li>
`;

const promises = () => html`
  <section class="promises">
    ${["secret", "kept", "checked"].map(
      (name) => html`<div><h2>${t(`home.${name}`)}</h2><p>${t(`home.${name}.about`)}</p></div>`,
    )}
  </section>
  <p><a href="/check/">${t("home.cannot")}</a></p>
  <p><a href="/erase/">${t("home.erase")}</a></p>
`;

/** For whoever has no link at hand: the elections that await this address. */
function invited() {
  if (state.own === null) {
    return html`<div class="column">
      <h1>${t("home.invited")}</h1>
      ${signIn.asksAddress ? html`<p>${t("home.invited.find")}</p>` : nothing} ${signIn.view()}
    </div>`;
  }
  if (!state.own.length) {
    const text = t("home.none.about", { email: api.user?.email ?? "" });
    return html`<div class="column"><h1>${t("home.invited")}</h1>${notice({ kind: "warn", title: t("home.none"), text })}</div>`;
  }
  return html`<div class="column">
    <h1>${t("home.invited")}</h1>
    <ul class="elections">${state.own.map((one) => electionLine(one, one.status === "open" ? "/vote/#" : "/e/#"))}</ul>
  </div>`;
}

const page = await openPage({
  areas: ["home", "election", "charts"],
  wide: true,
  readsOnly: true,
  view,
});

addEventListener("hashchange", () => page.turn());
if (api.user) loadOwn();
await Promise.all([loadElections(), loadLocal()]);
await loadExample();

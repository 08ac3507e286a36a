// A new draft from an election: a copy of it, or its second round.

import { DEFAULT_SCHEME } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { button, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { patiently } from "../codes/acts.mjs";
import { draftOf } from "../contests/draft.mjs";
import { checkbox } from "../parts/choices.mjs";
import { inAWeek } from "../parts/clock.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { keep, keepList, kept } from "../parts/keep.mjs";
import { holdsTheOnlyKey } from "../parts/next.mjs";
import { address, NEW } from "../parts/route.mjs";
import { countCopiedVoters } from "../roll/copied-voters.mjs";
import { asList, canListVoters, votersOf } from "../roll/earlier-voters.mjs";
import { undecidedQuestions } from "./next-round.mjs";

/** Makes the draft, and goes to its summary. One whose deadline has passed gets the usual week. */
export async function draftFrom(desk, what, fields) {
  const { closes_at: closes } = desk.election;
  const dates = closes && Date.parse(closes) <= Date.now() ? { closes_at: inAWeek() } : {};
  const body = { ...fields, ...dates };
  const { id } = await patiently(`${desk.path}/${what}`, body); // A long roll takes a while.
  location.hash = address(id, "summary");
}

export class Screen extends Component {
  form = new Form(this.desk, "copy-", this.desk.election.id, { title: this.desk.election.title, voters: true });
  #voterCount = 0;

  async load() {
    this.#voterCount = await countCopiedVoters(this.desk, this.desk.election);
  }

  view() {
    const { desk, form } = this;
    const { trustees } = desk.election;
    const count = this.#voterCount;
    const isQuestion = isItsOwnTitle(desk.election);
    const fields = html`${form.field("title", { label: t(isQuestion ? "simple.question" : "copy.title"), maxlength: 200 })}
      ${count ? checkbox("copy-voters", t("copy.voters", { count }), form.values.voters, (voters) => form.set({ voters })) : nothing}
      ${trustees.some(({ node }) => !node) ? html`<p>${t(holdsTheOnlyKey(desk.election) ? "own.copy" : "copy.trustees")}</p>` : nothing}
      ${keptDocuments(desk.election)} ${desk.problems()}
      <div class="actions">${button(t("copy.go"), { kind: "main", type: "submit" })}</div>`;
    const submit = async ({ voters }) => (await this.#copy(form.text("title"), voters)) && form.clear();
    return html`<h1>${t("stage.copy")}</h1>
      <p class="lead">${t(isQuestion ? "copy.text.question" : "copy.text")}</p>
      <div class="card">${form.view(fields, submit)}</div>`;
  }

  /** True when the copy is made. */
  #copy(title, hasVoters) {
    if (!title) return this.form.refuse("title", t("copy.title.missing"));
    const { desk } = this;
    const fields = { title, voters: hasVoters };
    return desk.try(() => (isItsOwnTitle(desk.election) ? this.#askAgain(fields) : draftFrom(desk, "copy", fields)));
  }

  /** Copies a vote of one question, with the new title as that question. */
  async #askAgain(fields) {
    const { desk } = this;
    const { election } = desk;
    const copy = await api.get(`${desk.path}/file`);
    const contests = copy.contests.map((contest) => ({ ...contest, text: fields.title }));
    // Another vote that is begun in this browser must not be lost.
    if (!fitsSimpleForm(election) || kept(NEW)?.title) return draftFrom(desk, "copy", { ...fields, contests });
    const voters = fields.voters ? await votersOf(election) : [];
    const draft = draftOf({ ...election, ...copy, title: fields.title, contests });
    keep(NEW, { ...draft, opens_at: null, counts_at: null, closes_at: election.closes_at ?? inAWeek() });
    keepList(NEW, { source: asList(voters), file: "", choices: {} });
    location.hash = address(NEW, "start");
  }
}

/** Last year's accounts must not reach this year's voters unnoticed. */
function keptDocuments({ attachments }) {
  const names = attachments.map(({ name }) => name).join(" · ");
  return names
    ? notice({ kind: "warn", title: t("copy.documents", { names }), text: t("copy.documents.text") })
    : nothing;
}

/** A vote from the simple form is named after its one question. */
const isItsOwnTitle = ({ title, questions, nominations, unopposed, vacancies }) =>
  !(nominations || unopposed?.length || vacancies?.length) && questions.length === 1 && questions[0].text === title;

/** Whether the simple form loses nothing of it. */
const fitsSimpleForm = (election) =>
  canListVoters(election) &&
  election.scheme === DEFAULT_SCHEME &&
  !(election.trustees.some(({ node }) => !node) || election.attachments.length || election.organiser_key) &&
  !(election.paper || election.proxies || election.epochs || election.count_waits || election.meeting);

export const leavesSeatOpen = (results) => undecidedQuestions(results).length > 0;

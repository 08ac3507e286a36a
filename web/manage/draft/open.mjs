// The last look: what is there, what is missing, what can no longer be changed. Then the vote is opened.

import { countSentence } from "../../e/state.mjs";
import { trustSentence } from "../../e/trust.mjs";
import { isNamed } from "../../lib/scheme/name.mjs";
import { api } from "../../ui/api.mjs";
import { roundChangeNotices } from "../../ui/charts/rounds.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { worded } from "../../ui/rules.mjs";
import { unopposedView } from "../../ui/unopposed.mjs";
import { checkbox } from "../choices.mjs";
import { closesFarAway, yearOf } from "../clock.mjs";
import { MissingCodes } from "../codes/missing.mjs";
import { aboutLetters } from "../codes/notes.mjs";
import { Stopped } from "../codes/prompt.mjs";
import { Component } from "../component.mjs";
import { confirmStep } from "../dashboard/confirmation.mjs";
import { closing } from "../dashboard/figures.mjs";
import { scheduleResultMail, wasInvited } from "../dashboard/invitations.mjs";
import { Forecast } from "../dashboard/mail.mjs";
import { submitting } from "../form.mjs";
import { holdsTheOnlyKey, missing } from "../next.mjs";
import { departuresNotice } from "../nominations/departures.mjs";
import { WholeBallot } from "../questions/whole-ballot.mjs";
import { WeightClasses } from "../roll/weight-classes.mjs";
import { address } from "../route.mjs";
import { isOneServer } from "../servers.mjs";
import { stageName } from "../stages.mjs";
import { ballotSummary } from "./ballot-summary.mjs";
import { openVote, prepareOpening } from "./opening.mjs";

const KEY_MAKING = ["enrol", "deal", "confirm"];
/** A ballot with more questions is summarised. */
const MAX_SHOWN_WHOLE = 3;

/** The typing shows that the title was read, so accents, dashes and quotation marks do not matter. */
const plain = (text) =>
  text
    .normalize("NFKD")
    .replace(/[\u0300-\u036f\s\p{Dash}\p{Quotation_Mark}`\u02bc\u2032]/gu, "")
    .toLowerCase();

/** Then one lost key or passphrase makes the count impossible. */
const needsEveryTrustee = (needed, count) => count > 0 && needed >= count;

const contenders = (question) => (question.method === "motion" ? question.text : worded(question).options.join(", "));
const goingOn = (questions) => t("second.between", { names: questions.map(contenders).join("; ") });

/** Where a code and a mailbox belong together, an address cannot be corrected. */
function whatStays({ late_voters: isLate, way }) {
  if (!isLate) return "open.freezes.text";
  return way === "both" ? "open.freezes.both" : "open.freezes.late";
}

export class Screen extends Component {
  #typed = "";
  /** The organisation, if the draft names none yet. */
  #sender = "";
  #invites = this.desk.mails;
  /** Whether everybody is mailed the dates; null where nobody was invited with others. */
  #mailsDates = null;
  #isOneServer = false;
  #isFarMeant = false;
  #isChanged = false;
  #nominations = null;
  forecast = new Forecast(this.desk);
  ballot = new WholeBallot(this.desk);
  classes = new WeightClasses(this.desk);
  codeless = new MissingCodes(this.desk);

  #watch() {
    const { desk } = this;
    this.end = desk.watch(
      () => this.classes.load().then(() => api.get(desk.path)),
      (election) => {
        this.#follow(election);
        // Leaving the screen would hide what went wrong with the opening.
        if (election.status !== "draft" && !desk.problem) desk.redirect("live");
      },
    );
  }

  /** Nobody opens what they have not read: after a change by somebody else the title is typed again. */
  #follow(election) {
    if (election.version !== this.desk.election.version) {
      this.desk.page.update(); // A template empties a field only if it knows that something is in it.
      [this.#typed, this.#isChanged] = ["", true];
    }
    this.desk.take(election);
  }

  async load() {
    this.#isOneServer = await isOneServer();
    const opening = prepareOpening(this.desk, this.desk.election);
    await Promise.all([this.forecast.load(), this.classes.load(), this.codeless.load(), opening]);
    await this.desk.trusteeKeys.load(this.desk.election);
    if (this.desk.election.nominations) this.#nominations = await api.get(`/api/nominations/${this.desk.election.id}`);
    if (this.desk.election.corrections.length && (await wasInvited(this.desk.path))) this.#mailsDates = true;
    this.#watch(); // Last, because nothing ends a screen that failed to load.
  }

  view() {
    const { desk } = this;
    if (desk.election.status !== "draft" && desk.problem) return this.#openedWithProblem();
    const unsaved = desk.isUnsaved ? [{ screen: "questions", key: "next.unsaved" }] : [];
    const faults = [...unsaved, ...missing(desk.election), ...this.classes.faults, ...this.#keyFaults()];
    return html`
      <h1>${t("open")}</h1>
      <div class="opening">
        <ul class="checklist">${this.#facts().map((fact) => this.#line(fact, faults))}</ul>
        <div>
          ${desk.election.questions.length > MAX_SHOWN_WHOLE ? ballotSummary(desk) : this.ballot.view()} ${unopposedView(desk.election)}
        </div>
        <div>
          ${roundChangeNotices(desk.election)} ${departuresNotice(this.#nominations)} ${this.codeless.view()} ${this.classes.warnings()}
          ${desk.trusteeKeys.waiting(desk.election)} ${desk.trusteeKeys.comparison(desk.election)}
          ${faults.length ? this.#notYet(faults[0]) : this.#form()} ${desk.problems()}
        </div>
      </div>
    `;
  }

  #openedWithProblem() {
    const { id, title } = this.desk.election;
    return html`<h1>${asWritten(title)}</h1>${notice({ kind: "bad", text: this.desk.problem.text })}
      <div class="actions"><a class="button main" href=${address(id, "live")}>${t("dashboard.actions")}</a></div>`;
  }

  #keyFaults() {
    const stage = this.desk.trusteeKeys.of(this.desk.election)?.progress.stage;
    return KEY_MAKING.includes(stage) ? [{ screen: "trustees", key: "prints.unready" }] : [];
  }

  /** @returns {{screen: string, text: string, weak?: boolean}[]} */
  #facts() {
    const { election } = this.desk;
    const { title, questions, roll_size: count, first_round: isSecond, opens_at: opens } = election;
    const dates = [opens ? t("open.opens", { time: moment(opens) }) : t("open.now"), closing(election)];
    return [
      { screen: "about", text: title },
      { screen: "questions", text: isSecond ? goingOn(questions) : t("open.questions", { count: questions.length }) },
      { screen: "voters", text: t("open.voters", { count }) },
      { screen: "trustees", ...this.#keyHolders() },
      { screen: "dates", text: [...dates, countSentence(election)].join(" ").trim(), weak: closesFarAway(election) },
    ];
  }

  #keyHolders() {
    const { election } = this.desk;
    const [needed, count] = [election.keys_needed, election.trustees.length];
    if (isNamed(election)) return { text: t("naming.no_trustees") };
    if (!count) return { text: t(this.#isOneServer ? "open.alone" : "open.cluster"), weak: true };
    const text = t(holdsTheOnlyKey(election) ? "own.only" : "trustees.needed", { needed, count });
    return { text, weak: needsEveryTrustee(needed, count) };
  }

  #line({ screen, text, weak = false }, faults) {
    const fault = faults.find((one) => one.screen === screen);
    const kind = fault ? "warn" : weak ? "weak" : "good";
    return html`
      <li class=${kind}>
        <span class="check-mark" aria-hidden="true">${kind === "good" ? "✓" : "!"}</span>
        <div><strong>${stageName(this.desk.election, screen)}</strong><span>${fault ? t(fault.key, fault.values) : text}</span></div>
        <a href=${address(this.desk.election.id, screen)} aria-label=${t("open.change.of", { name: stageName(this.desk.election, screen) })}>${t("open.change")}</a>
      </li>
    `;
  }

  /** @param {import("../next.mjs").Step} first */
  #notYet(first) {
    return html`${notice({ kind: "warn", text: t(first.screen === "nominations" ? first.key : "open.missing") })}
      <div class="actions"><a class="button main" href=${address(this.desk.election.id, first.screen)}>${t(first.key === "own.missing" ? "own.make" : `open.to.${first.screen}`)}</a></div>`;
  }

  #form() {
    if (this.classes.isWaiting) return this.classes.progress();
    const { election, busy } = this.desk;
    const typed = field({
      ...{ name: "typed", label: t("open.type"), hint: election.title, value: this.#typed },
      ...{ error: this.desk.errorAt("typed"), onInput: (value) => (this.#typed = value) },
    });
    const invites = checkbox("invites", t("open.invite"), this.#invites, (checked) => (this.#invites = checked));
    const dates = checkbox("dates", t("correct.dates"), this.#mailsDates, (checked) => (this.#mailsDates = checked));
    const farLabel = t("open.far", { year: yearOf(election.closes_at) });
    const far = checkbox("far", farLabel, this.#isFarMeant, (checked) => (this.#isFarMeant = checked));
    return html`
      <form novalidate @submit=${submitting(() => this.#submit())}>
        ${this.#senderField()} ${this.#doubts()} <p>${trustSentence(election, holdsTheOnlyKey(election))} <a href="/check/" target="_blank">${t("e.way.more")}</a></p>
        ${notice({ title: t("open.freezes"), text: t(whatStays(election)) })}
        ${election.organiser_key ? notice({ title: t("stage.letters"), text: aboutLetters(election) }) : nothing}
        ${closesFarAway(election) ? far : nothing} ${this.desk.mails ? [invites, this.forecast.before(election)] : nothing} ${this.#mailsDates === null ? nothing : dates}
        ${this.#isChanged && !this.desk.problem ? notice({ kind: "warn", text: t("open.changed") }) : nothing} <div class="under">${typed}</div>
        <div class="actions">${button(t(election.opens_at ? "open.schedule" : "open.go"), { kind: "main", type: "submit", busy })}</div>
        ${busy ? html`<p role="status" class="under">${t("open.wait")}</p>` : nothing}
      </form>
    `;
  }

  /** Whoever began with the simple form has not been asked yet. */
  #senderField() {
    if (this.desk.election.organised_by) return nothing;
    return field({
      ...{ name: "organised_by", label: t("about.organised_by"), hint: t("about.organised_by.hint") },
      ...{ value: this.#sender, maxlength: 200, onInput: (value) => (this.#sender = value) },
    });
  }

  async #saveSender() {
    if (this.desk.election.organised_by || !this.#sender.trim()) return;
    const { desk } = this;
    desk.take(await api.patch(desk.path, { organised_by: this.#sender.trim(), version: desk.election.version }));
  }

  #doubts() {
    const { id, trustees, keys_needed: needed } = this.desk.election;
    if (holdsTheOnlyKey(this.desk.election)) return notice({ kind: "warn", text: t("simple.key.lost") });
    if (!needsEveryTrustee(needed, trustees.length)) return nothing;
    const text = html`${t("trustees.all")} <a href=${address(id, "trustees")}>${t("open.to.trustees")}</a>`;
    return notice({ kind: "warn", title: t("trustees.all.title"), text });
  }

  async #submit() {
    const { desk } = this;
    if (plain(this.#typed) !== plain(desk.election.title)) return desk.refuse("typed", t("open.type.wrong"));
    if (closesFarAway(desk.election) && !this.#isFarMeant) return desk.refuse("", t("open.far.missing"));
    if (!(await this.#try(() => desk.trusteeKeys.requireCompared(desk.election).then(() => this.#saveSender()))))
      return;
    if (!this.#invites && !this.#mailsDates) return this.#open();
    const { version, opens_at: opens } = desk.election;
    await confirmStep(desk, {
      yes: t(opens ? "open.schedule" : "open.go"),
      text: t("live.invitation.text"),
      mail: { kind: this.#invites ? "invitation" : "dates" },
      onYes: () => version === desk.election.version && this.#open(),
    });
  }

  /** If somebody else has changed the draft, the screen shows that too. */
  #try(work) {
    return this.desk.tryOrReread(work, async () => this.#follow(await api.get(this.desk.path)));
  }

  async #open() {
    const { desk } = this;
    let isStopped = false; // The reason must stay on the screen, also if the vote has opened.
    const done = await this.#try(async () => {
      try {
        desk.take(await openVote(desk, desk.election));
      } catch (error) {
        isStopped = error instanceof Stopped;
        throw error;
      }
      if (this.#invites) await api.post(`${desk.path}/mail`, { kind: "invitation" });
      if (this.#invites) await scheduleResultMail(desk.path, desk.election);
      if (this.#mailsDates) await api.post(`${desk.path}/mail`, { kind: "dates" });
    });
    if (done || (!isStopped && desk.election.status !== "draft")) desk.go("live");
  }
}

// @ts-check
// The tab "Prepare": a meeting in the same few rows as the draft of an election.

import { api } from "../../ui/api.mjs";
import { asWritten, button } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { moment, t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { deletingItem } from "../draft/deleting.mjs";
import { readersRow } from "../draft/readers.mjs";
import { documentsRow, secrecyRow, summaryRows, votersRow } from "../draft/summary-rows.mjs";
import { Component } from "../parts/component.mjs";
import { keptList } from "../parts/keep.mjs";
import { Report } from "../parts/mail.mjs";
import { Readers } from "../parts/readers.mjs";
import { meetingScreens } from "../parts/tabs.mjs";
import { readProxies } from "../roll/proxy-list.mjs";
import { WeightClasses } from "../roll/weight-classes.mjs";
import { copyTasks, copyTasksView } from "./copy-tasks.mjs";
import { unsavedVote } from "./editor.mjs";
import { itemsOf } from "./items.mjs";
import { Obstacles } from "./obstacles.mjs";
import { proxiesRow } from "./proxies-row.mjs";
import { reuseButton, reuseItem } from "./reuse-button.mjs";
import { comingSitting, isFirstQuorumFixed, newestSitting, quorumText } from "./sittings.mjs";
import { unfinishedCopyNotes } from "./unfinished-copies.mjs";
import { seatsAndMethod } from "./votes.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Row } from "../draft/summary-rows.mjs"
 * @import { Step } from "../parts/next.mjs"
 */

export class Screen extends Component {
  mail = new Report(this.desk);
  obstacles = new Obstacles(this.desk);
  classes = new WeightClasses(this.desk);
  #readers = new Readers(this.desk);
  /** Whether the members have codes, and none of them an email address. */
  #hasOnlyLetters = false;
  /** @type {Schemas["CommitteeProxyList"] | null} */
  #proxies = null;

  async load() {
    await Promise.all([
      this.#readers.load(),
      readProxies(this.desk).then((list) => (this.#proxies = list)),
      this.#has("invite") && this.mail.load(),
      this.#isPlanning && this.obstacles.load(),
      this.#isPlanning && this.desk.election.roll_size && this.classes.load(),
      this.#has("letters") && this.#loadAddresses(),
    ]);
  }

  async #loadAddresses() {
    const { mails, path } = this.desk;
    this.#hasOnlyLetters = !mails || !(await api.get(`${path}/mail/forecast`)).mails;
  }

  get #canMail() {
    return this.#has("invite") && !this.#hasOnlyLetters;
  }

  get #meeting() {
    return /** @type {Schemas["MeetingView"]} */ (this.desk.meeting);
  }

  get #mayChange() {
    return this.#has("meeting");
  }

  get #isPlanning() {
    return this.#mayChange && this.#meeting.state === "planned";
  }

  get #invitations() {
    return this.mail.count({ kind: ["invitation", "meeting"] });
  }

  #has(screen = "") {
    return meetingScreens(this.desk).includes(screen);
  }

  view() {
    const { desk } = this;
    const faults = this.#isPlanning ? this.#missing() : [];
    const rows = this.#rows().map((row) => {
      if (!this.#has(row.screen)) return { ...row, screen: "" };
      return this.#mayChange ? row : { ...row, action: t("chair.view") };
    });
    const nextStep = this.classes.needsChoice ? nothing : this.#nextStep(faults);
    return html`${unfinishedCopyNotes()}${desk.problems()}<div class="draft-summary with-side">
      <div>${copyTasksView(desk)}${this.classes.choiceCard()}${summaryRows(desk, rows, faults)}</div>
      <div class="side stack">${this.#isPlanning ? nextStep : reuseButton(desk)} ${this.#menu(rows)}</div>
    </div>${this.#readers.dialogView()}`;
  }

  /** @returns {Step[]} */
  #missing() {
    const { desk } = this;
    const { id, roll_size: size } = desk.election;
    const faults = [];
    if (unsavedVote(desk)) faults.push({ screen: "agenda", key: "next.unsaved" });
    if (!itemsOf(desk).length) faults.push({ screen: "agenda", key: "next.questions" });
    if (!size) faults.push({ screen: "voters", key: keptList(id) ? "summary.list" : "next.voters" });
    return [...faults, ...this.obstacles.steps()];
  }

  #rows() {
    const { desk } = this;
    /** @type {Row[]} */
    const rows = [this.#nameRow(), this.#agendaRow(), ...this.#nominationRows(), votersRow(desk)];
    const letters = { screen: "letters", label: t("stage.letters"), text: t("chair.letters"), action: t("chair.view") };
    if (this.#hasOnlyLetters) rows.push(letters);
    if (this.#mayChange || this.#proxies) rows.push(proxiesRow(desk, this.#proxies));
    const contests = this.#meeting.votes.flatMap(({ questions }) => questions);
    const readers = readersRow(this.#readers, contests);
    rows.push(this.#dateRow(), this.#quorumRow(), this.#secrecyRow(), readers, documentsRow(desk));
    if (this.#canMail) {
      const text = this.#invitations
        ? this.mail.outcome(this.mail.count({ kind: "meeting" }) ? "meeting" : "invitation")
        : t("chair.invited.not");
      rows.push({ screen: "invite", label: t("stage.invite"), text, action: t("chair.view") });
    }
    if (this.#has("letters") && !this.#hasOnlyLetters) rows.push(letters);
    return rows;
  }

  #nameRow() {
    return { screen: "meeting", label: t("stage.about"), text: asWritten(this.desk.draft.title) };
  }

  #agendaRow() {
    /** @param {Schemas["ItemView"]} item */
    const line = ({ id, title }) => {
      const questions = this.#meeting.votes.find((vote) => vote.id === id)?.questions ?? [];
      const notes = questions.map(seatsAndMethod).filter(Boolean);
      return html`<li>${asWritten(title)} ${notes.map((note) => html`<div class="small soft">${note}</div>`)}</li>`;
    };
    const items = itemsOf(this.desk);
    const text = items.length ? html`<ul>${items.map(line)}</ul>` : t("summary.none");
    return { screen: "agenda", label: t("stage.agenda"), text };
  }

  #nominationRows() {
    const isAwaited = this.obstacles.steps().some(({ screen }) => screen === "nominations");
    const row = { screen: "nominations", label: t("stage.nominations"), text: t("chair.nominations") };
    return isAwaited || this.desk.election.nominations ? [row] : [];
  }

  #dateRow() {
    const { opens_at: begins, place } = newestSitting(this.#meeting);
    const text = html`${begins ? moment(begins, this.desk.election) : t("chair.when.open")}
      ${place ? html`<div>${asWritten(place)}</div>` : nothing}`;
    const screen = comingSitting(this.#meeting) ? "room" : "meeting";
    return { screen, label: t("chair.when"), text };
  }

  #quorumRow() {
    const { quorum } = newestSitting(this.#meeting);
    const text = quorumText(this.#meeting);
    const binding =
      quorum && this.desk.draft.needs_quorum ? html`<div class="small soft">${t("needs_quorum")}</div>` : nothing;
    return {
      screen: isFirstQuorumFixed(this.#meeting) ? "" : "meeting",
      label: t("part.quorum"),
      text: [text, binding],
    };
  }

  /** Each vote may be named or secret, whatever the meeting's votes usually are. */
  #secrecyRow() {
    const { election } = this.desk;
    const row = secrecyRow(this.desk);
    const others = this.#meeting.votes.filter((vote) => vote.status !== "cancelled" && vote.named !== election.named);
    const titles = others.map(({ title }) => title).join(" · ");
    const exceptions = html`<div class="small soft">${t(election.named ? "chair.except.secret" : "chair.except.named", { titles })}</div>`;
    const causes = html`<div class="secrecy-causes">${this.classes.secrecy()}</div>`;
    const secret = this.classes.needsChoice ? t("secrecy.choice.title") : row.text;
    const usual = election.named ? t("summary.named") : secret;
    return { ...row, text: [usual, titles ? exceptions : nothing, causes] };
  }

  /** What most meetings do without. @param {Row[]} rows */
  #menu(rows) {
    const { desk } = this;
    const screens = ["committee"];
    if (this.#mayChange && !rows.some(({ screen }) => screen === "nominations")) screens.unshift("nominations");
    const links = screens.map((screen) => ({ label: t(`stage.${screen}`), href: desk.addressOf(screen) }));
    return menuButton({ id: "more", label: t("menu.more"), groups: [links, [reuseItem(desk)], [deletingItem(desk)]] });
  }

  /** @param {Step[]} faults */
  #nextStep([fault]) {
    const mayInvite = this.#canMail && !this.#invitations;
    const mayPrint = this.#has("letters") && !this.#meeting.agenda?.letters_printed;
    const whenReady = (mayInvite && "invite") || (mayPrint && "letters") || "room";
    const step = fault ?? copyTasks(this.desk).find(({ isDue }) => isDue);
    const label = t(step ? "onward" : `chair.go.${whenReady}`);
    const onClick = () => this.desk.go(step?.screen ?? whenReady);
    return button(label, { kind: "main", onClick });
  }
}

// @ts-check
// Opens a draft and invites its voters. A vote from the short form is recorded only now, or when it is published.

import { DEFAULT_SCHEME, isNamed } from "../../lib/scheme/name.mjs";
import { labelOf } from "../../lists/members.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { asWritten } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { bodyOf, changes, draftOf } from "../contests/draft.mjs";
import { textField } from "../draft/about.mjs";
import { prepareOpening } from "../draft/opening.mjs";
import { enrol, openAndInvite, shownRollVersion } from "../draft/sending.mjs";
import { laterOpening } from "../draft/summary-rows.mjs";
import { checkbox } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { Form } from "../parts/form.mjs";
import { wasInvited } from "../parts/invitations.mjs";
import { forgetList, hasBegunSending, noteSending } from "../parts/keep.mjs";
import { Forecast } from "../parts/mail.mjs";
import { holdsTheOnlyKey, missing, trusteesWithoutKey } from "../parts/next.mjs";
import { address, NEW } from "../parts/route.mjs";
import { isAboutVoters } from "../roll/roll-sending.mjs";
import { leftOutSentences } from "../roll/table/words.mjs";
import { UnsentList } from "../roll/unsent-list.mjs";
import { OwnKey } from "../simple/own-key.mjs";

const MAX_LISTED = 500;
const KEY_MAKING = ["enrol", "deal", "confirm"];
/** `wasNameless`: the organisation's name was first typed on the review, so its field stays there. */
const USUAL_CHOICES = { invites: true, dates: true, wasNameless: false };

export class Opening extends Component {
  /** The short form's list, until it is on the roll. @type {UnsentList | null} */
  #list = null;
  #form = new Form(this.desk, "", `opening:${this.desk.election.id}`, USUAL_CHOICES);
  /** Whether somebody was invited with other dates. */
  #hasNewDates = false;
  /** Whether the organiser may choose here to hold the only key. */
  offersKey = false;
  /** Whether the organisation had no name when the review began. It is then asked for first. */
  asksSender = false;
  #showsSender = false;
  /** @type {import("#api").Schemas["TrialBody"]} */
  mail = { kind: "invitation" };
  ownKey = new OwnKey(this.desk);
  forecast = new Forecast(this.desk);

  /** @param {import("../desk.mjs").Desk} desk @param {{count: number, unaddressed: number}} [codeless] Those with neither an address nor a code. */
  constructor(desk, codeless) {
    super(desk);
    this.codeless = codeless;
  }

  async load() {
    const { desk } = this;
    const { election, draft, path } = desk;
    if (election.id === NEW || hasBegunSending(election.id)) {
      this.#list = new UnsentList(desk);
      this.offersKey = !isNamed(draft) && !election.trustees.length;
    }
    if (election.id === NEW) draft.organised_by ||= await lastSender();
    this.asksSender = !draft.organised_by.trim();
    this.#showsSender = this.asksSender || election.id === NEW || this.#form.values.wasNameless;
    if (election.id === NEW) return;
    if (this.asksSender) this.#form.set({ wasNameless: true });
    if (holdsTheOnlyKey(election) && trusteesWithoutKey(election)) await this.ownKey.require();
    await Promise.all([this.forecast.load(), prepareOpening(desk, election), desk.trusteeKeys.load(election)]);
    this.#hasNewDates = election.corrections.length > 0 && (await wasInvited(path));
  }

  /** The organisation's name as it is typed here; null if it has no field. */
  get sender() {
    return this.#showsSender ? this.desk.draft.organised_by : null;
  }

  /** Whether the servers lack anything but the organisation's name, which sending saves. */
  get #hasUnsavedChanges() {
    const { election, draft, isUnsaved } = this.desk;
    if (!isUnsaved) return false;
    return Object.keys(changes(bodyOf(draftOf(election)), bodyOf(draft))).some((name) => name !== "organised_by");
  }

  /** The figures of the short form's list, whose voters all have one weight and group. Null once it is on the roll. */
  get unsentElectorate() {
    if (!this.#list?.voters.length) return null;
    const [{ group = "", weight = 1 }] = this.#list.voters;
    const decimals = String(weight).split(".")[1]?.length;
    return { groups: [{ name: group, voters: this.#voterCount, weight: weight * this.#voterCount }], decimals };
  }

  get #invites() {
    return this.desk.mails && (this.#list !== null || this.#form.values.invites);
  }

  get #voterCount() {
    return this.#list ? this.#list.voters.length : this.desk.election.roll_size;
  }

  /** @returns {import("../parts/next.mjs").Step[]} */
  get faults() {
    const { election, trusteeKeys } = this.desk;
    if (election.id === NEW) return [];
    const faults = missing({ ...election, roll_size: this.#voterCount });
    if (this.#hasUnsavedChanges) faults.unshift({ screen: "questions", key: "next.unsaved" });
    if (KEY_MAKING.includes(trusteeKeys.of(election)?.progress.stage ?? ""))
      faults.push({ screen: "trustees", key: "prints.unready" });
    return faults.filter(({ screen }) => screen !== "trustees" || !(this.offersKey || this.ownKey.isChosen));
  }

  /** The ballot scheme that the vote will have. */
  get scheme() {
    return this.offersKey ? this.ownKey.scheme : this.desk.draft.scheme;
  }

  get label() {
    if (laterOpening(this.desk.draft)) return t("open.schedule");
    const count = this.#voterCount - (this.codeless?.count ?? 0);
    return this.#isAllByMail ? t("simple.send", { count }) : t("open.go");
  }

  /** Whether nothing is left to do once the invitations are sent. */
  get #isAllByMail() {
    const { organiser_key: hasCodes, paper } = this.desk.election;
    return this.#invites && !hasCodes && !paper;
  }

  voters() {
    const count = html`<strong>${t("list.count", { count: this.#voterCount })}</strong>`;
    if (!this.#list) return html`<div class="voters">${count}${this.#ways()}</div>`;
    const { voters, result } = this.#list;
    const names = voters.slice(0, MAX_LISTED).map((voter) => html`<li>${asWritten(labelOf(voter))}</li>`);
    const rest = voters.length - names.length;
    return html`<details class="voters"><summary>${count}</summary>
        <ul tabindex="0">${names}${rest ? html`<li class="soft">${t("voters.rest", { count: rest })}</li>` : nothing}</ul>
      </details>${leftOutSentences(result)}`;
  }

  /** Says how many get no mail, if any. */
  #ways() {
    const others = this.codeless?.unaddressed;
    if (!others) return nothing;
    const isPaper = this.desk.election.paper && others === this.codeless?.count;
    return html`<br />${t(isPaper ? "list.ways.paper" : "list.ways", { byMail: this.#voterCount - others, others })}`;
  }

  fields() {
    const { desk } = this;
    /** @param {"invites" | "dates"} name @param {string} key */
    const box = (name, key) =>
      checkbox(name, t(key), this.#form.values[name], (isChecked) => this.#form.set({ [name]: isChecked }));
    return html`${desk.mails && !this.#list ? [box("invites", "open.invite"), this.forecast.before(desk.draft)] : nothing}
      ${this.#hasNewDates ? box("dates", "correct.dates") : nothing}`;
  }

  /** Asks for a missing name of the organisation, above the ballot. */
  senderQuestion() {
    if (!this.asksSender) return nothing;
    return html`<div class="card sender">${this.#senderField(t("simple.sender.missing"), t("simple.sender.why"))}</div>`;
  }

  mailFields() {
    if (!this.#showsSender || this.asksSender) return nothing;
    const { contact } = this.desk.draft;
    const hint = contact ? t("simple.sender.hint", { contact }) : t("about.organised_by.hint");
    return this.#senderField(t("simple.sender"), hint);
  }

  /** Enter only ends the typing, because it would otherwise send the vote. @param {string} label @param {string} hint */
  #senderField(label, hint) {
    /** @param {KeyboardEvent & {target: HTMLElement}} event */
    const onKey = (event) => {
      if (event.key !== "Enter" || event.isComposing) return;
      event.preventDefault();
      event.target.blur();
    };
    return html`<div class="field" @keydown=${onKey}>${textField(this.desk, "organised_by", { label, hint })}</div>`;
  }

  consequences() {
    const { election, draft } = this.desk;
    const text = t(this.#list ? "review.still" : whatStays(election));
    return { title: t("simple.final"), text: draft.organised_by.trim() ? text : `${text} ${t("simple.sender.none")}` };
  }

  /** Returns the address that follows. It can be repeated. Throws Stopped, Refused, NoAnswer. */
  async send() {
    const { desk } = this;
    const isAllByMail = this.#isAllByMail;
    const size = this.#voterCount;
    const shown = await this.record();
    const current = await api.get(`/api/elections/${shown.id}?consistency=linearizable`);
    const list = await this.#enrolList(current);
    if (list.isRefused) return address(shown.id, "voters");
    await this.ownKey.enrol(current);
    if (!current.eid && !this.ownKey.isChosen) await desk.trusteeKeys.requireCompared(shown);
    const version = current.eid ? undefined : await shownRollVersion(desk, shown, size, list.version);
    const opened = await openAndInvite(desk, current.eid ? current : shown, { invites: this.#invites, version });
    if (this.#hasNewDates && this.#form.values.dates)
      await api.post(`/api/elections/${shown.id}/mail`, { kind: "dates" });
    forgetList(shown.id);
    this.#form.clear();
    return address(shown.id, isAllByMail && opened.status === "open" ? "sent" : "live");
  }

  /** Returns the draft that was shown, with what was chosen here. It takes over nobody else's changes. */
  async record() {
    const { desk } = this;
    const { election } = desk;
    const screen = location.hash;
    const { scheme } = this;
    if (election.id === NEW) {
      desk.type({ scheme });
      const saved = await desk.save();
      noteSending(saved.id);
      if (location.hash === screen) replaceHash(address(saved.id, "review"));
      return saved;
    }
    const sender = (this.#showsSender ? bodyOf(desk.draft) : election).organised_by;
    if (sender === election.organised_by && scheme === election.scheme) return election;
    const saved = await api.patch(desk.path, {
      organised_by: sender,
      ...(scheme !== election.scheme && { scheme: scheme === DEFAULT_SCHEME ? null : scheme }),
      version: election.version,
    });
    if (location.hash === screen) await desk.revert(saved);
    return saved;
  }

  /**
   * Stores the short form's list. If the nodes refuse somebody, it notes that for the table.
   * @param {import("../desk.mjs").Election} election @returns {Promise<{version?: number, isRefused?: boolean}>}
   */
  async #enrolList(election) {
    const { desk } = this;
    if (!this.#list || election.status !== "draft") return {};
    try {
      return { version: await enrol(desk, election, this.#list.voters) };
    } catch (error) {
      if (!isAboutVoters(error)) throw error;
      new UnsentList(desk, election).noteRefusal(desk.explain(error).text);
      return { isRefused: true };
    }
  }
}

/** The organisation of the organiser's latest election. @returns {Promise<string>} */
async function lastSender() {
  const { elections } = await shortForm("/api/elections?role=organiser&limit=1", "brief=1");
  return elections[0]?.organised_by ?? "";
}

/** Where a code and a mailbox belong together, an address cannot be corrected. @param {import("../desk.mjs").Election} election */
function whatStays({ late_voters: takesLateVoters, way }) {
  if (!takesLateVoters) return "open.freezes.text";
  return way === "both" ? "open.freezes.both" : "open.freezes.late";
}

// @ts-check
// Opens a draft and invites its voters. A vote from the short form is recorded only now, with its list.

import { isNamed } from "../../lib/scheme/name.mjs";
import { labelOf } from "../../lists/members.mjs";
import { api, shortForm } from "../../ui/api.mjs";
import { asWritten, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing, replaceHash } from "../../ui/page.mjs";
import { prepareOpening } from "../draft/opening.mjs";
import { enrol, openAndInvite, shownRollVersion } from "../draft/sending.mjs";
import { laterOpening } from "../draft/summary-rows.mjs";
import { checkbox } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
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

export class Opening extends Component {
  /** The short form's list, until it is on the roll. @type {UnsentList | null} */
  #list = null;
  #invites = this.desk.mails;
  /** Whether everybody is mailed the dates; null where nobody was invited with others. @type {boolean | null} */
  #mailsDates = null;
  /** Whether the organiser may choose here to hold the only key. */
  offersKey = false;
  /** The organisation's name as it is typed here; null if it is not asked for. @type {string | null} */
  sender = null;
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
    if (election.id === NEW) {
      draft.organised_by ||= await lastSender();
      this.sender = draft.organised_by;
      return;
    }
    if (!election.organised_by) this.sender = "";
    if (holdsTheOnlyKey(election) && trusteesWithoutKey(election)) await this.ownKey.require();
    await Promise.all([this.forecast.load(), prepareOpening(desk, election), desk.trusteeKeys.load(election)]);
    if (election.corrections.length && (await wasInvited(path))) this.#mailsDates = true;
  }

  /** The figures of the short form's list, whose voters all have one weight and group. Null once it is on the roll. */
  get unsentElectorate() {
    if (!this.#list?.voters.length) return null;
    const [{ group = "", weight = 1 }] = this.#list.voters;
    const decimals = String(weight).split(".")[1]?.length;
    return { groups: [{ name: group, voters: this.#voterCount, weight: weight * this.#voterCount }], decimals };
  }

  get #voterCount() {
    return this.#list ? this.#list.voters.length : this.desk.election.roll_size;
  }

  /** @returns {import("../parts/next.mjs").Step[]} */
  get faults() {
    const { election, trusteeKeys, isUnsaved } = this.desk;
    if (election.id === NEW) return [];
    const faults = missing({ ...election, roll_size: this.#voterCount });
    if (isUnsaved) faults.unshift({ screen: "questions", key: "next.unsaved" });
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
    const setInvites = desk.updating((isChecked) => (this.#invites = isChecked));
    const setDates = desk.updating((isChecked) => (this.#mailsDates = isChecked));
    return html`${desk.mails && !this.#list ? [checkbox("invites", t("open.invite"), this.#invites, setInvites), this.forecast.before(desk.draft)] : nothing}
      ${this.#mailsDates === null ? nothing : checkbox("dates", t("correct.dates"), this.#mailsDates, setDates)}`;
  }

  mailFields() {
    if (this.sender === null) return nothing;
    const { desk } = this;
    const { contact } = desk.draft;
    const onInput = desk.updating((name) => {
      this.sender = name;
      if (desk.election.id === NEW) desk.type({ organised_by: name });
    });
    const hint = contact ? t("simple.sender.hint", { contact }) : t("about.organised_by.hint");
    return field({
      name: "organised_by",
      label: t("simple.sender"),
      hint,
      value: this.sender,
      maxlength: 200,
      onInput,
    });
  }

  consequences() {
    return { title: t("simple.final"), text: this.#list ? t("review.still") : t(whatStays(this.desk.election)) };
  }

  /** Returns the address that follows. It can be repeated. Throws Stopped, Refused, NoAnswer. */
  async send() {
    const { desk } = this;
    const isAllByMail = this.#isAllByMail;
    const size = this.#voterCount;
    const shown = await this.#record();
    const current = await api.get(`/api/elections/${shown.id}?consistency=linearizable`);
    const list = await this.#enrolList(current);
    if (list.isRefused) return address(shown.id, "voters");
    await this.ownKey.enrol(current);
    if (!current.eid && !this.ownKey.isChosen) await desk.trusteeKeys.requireCompared(shown);
    const version = current.eid ? undefined : await shownRollVersion(desk, shown, size, list.version);
    const opened = await openAndInvite(desk, current.eid ? current : shown, { invites: this.#invites, version });
    if (this.#mailsDates) await api.post(`/api/elections/${shown.id}/mail`, { kind: "dates" });
    forgetList(shown.id);
    return address(shown.id, isAllByMail && opened.status === "open" ? "sent" : "live");
  }

  /** Returns the draft that was shown, with what was chosen here. It takes over nobody else's changes. */
  async #record() {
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
    const sender = this.sender?.trim() || election.organised_by;
    if (sender === election.organised_by && scheme === election.scheme) return election;
    const saved = await api.patch(desk.path, { organised_by: sender, scheme, version: election.version });
    if (location.hash === screen) desk.take(saved);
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

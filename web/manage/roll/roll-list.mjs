// @ts-check
// The roll as a list, with a search and filters. The screen that shows it says what can be done with a voter.

import { api, explain } from "../../ui/api.mjs";
import { asWritten, field } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames, openFirst } from "../parts/names.mjs";
import { inOrder, rollPage } from "../parts/roll-pages.mjs";
import { readRoute } from "../parts/route.mjs";
import { eraseLink, whoErases } from "./erase-link.mjs";

/** @typedef {import("#api").Schemas["VoterView"]} Voter */

const FIRST_ROWS = 10;
const MORE_ROWS = 50;
/** The nodes give a roll in a random order. Up to this size it is read whole, so that the list begins with A. */
const MAX_SORTED = 10_000;
const TYPING_MS = 200;
/** The parameters of each filter. An address such as #ID/voters/waiting chooses one. @type {Record<string, object>} */
const FILTERS = {
  all: {},
  waiting: { took_part: "no" },
  began: { took_part: "yes" },
  paper: { took_part: "yes" },
  no_email: { has_email: "no" },
  added: { status: "added", has_email: "yes" },
  unreachable: { status: "unreachable" },
};

export class RollList {
  /** @type {Voter[]} */
  #voters = [];
  /** All that the roll has. @type {string[]} */
  groups = [];
  #rows = FIRST_ROWS;
  #wanted = { find: "", filter: "all", group: "" };
  /** Counts the requests, because the answer to an earlier one may come later. */
  #requests = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /** Nobody knows whose a ballot is. But once every ballot that was begun is cast, whoever began has voted. */
  #haveAllFinished = false;

  /** @param {import("../desk.mjs").Desk} desk @param {(first: Voter, second: Voter) => number} [order] Before numbers and names. */
  constructor(desk, order = () => 0) {
    this.desk = desk;
    this.order = order;
    const { part } = readRoute(location.hash);
    if (this.#filters.includes(part)) this.#wanted.filter = part;
    if (desk.election.roll_size <= 1.5 * FIRST_ROWS) this.#rows *= 1.5; // No button for the last few.
  }

  get #filters() {
    const { election, mails } = this.desk;
    const { eid, paper } = election;
    const byTurnout = eid ? ["waiting", "began", ...(paper ? ["paper"] : [])] : [];
    const byMail = mails ? ["no_email", ...(eid ? ["added", "unreachable"] : [])] : [];
    return ["all", ...byTurnout, ...byMail];
  }

  /** Reads enough voters to fill so many rows. What is shown stays until then. */
  async load(rows = this.#rows) {
    const request = ++this.#requests;
    const { find, filter, group } = this.#wanted;
    const wanted = { ...FILTERS[filter], ...(find.trim() && { find }), ...(group && { group }) };
    let page = await rollPage(this.desk, wanted);
    const { groups } = page;
    const fits = (/** @type {Voter} */ voter) => filter !== "paper" || voter.on_paper;
    /** @type {Voter[]} */
    const voters = page.voters.filter(fits);
    const readsAll = this.desk.election.roll_size <= MAX_SORTED;
    while (page.next && (readsAll || voters.length <= rows) && request === this.#requests) {
      page = await rollPage(this.desk, wanted, page.next);
      voters.push(...page.voters.filter(fits));
    }
    // After the voters, so that it covers all of them.
    const turnout = voters.some(({ status }) => status === "began") && (await api.get(this.desk.path));
    if (request !== this.#requests) return;
    this.#haveAllFinished = turnout && turnout.issued === turnout.cast;
    if (readsAll || !page.next) voters.sort(inOrder);
    [this.#voters, this.groups, this.#rows] = [voters.sort(this.order), groups, rows];
  }

  /** @param {(voter: Voter, label: string) => unknown} actions What stands at the end of a row. */
  view(actions) {
    const { desk } = this;
    if (lacksNames(desk)) return openFirst(desk, () => this.load());
    const more = () => desk.try(() => this.load(this.#rows + MORE_ROWS));
    const rows = this.#voters.slice(0, this.#rows).map((voter) => this.#row(voter, actions));
    return html`${this.#search()}
      ${rows.length ? html`<ul class="people">${rows}</ul>` : html`<p role="status">${t("roll.nobody")}</p>`}
      ${this.#voters.length > rows.length ? html`<p>${linkButton(t("roll.more"), more)}</p>` : nothing}
      ${whoErases(desk.election)}`;
  }

  #search() {
    const { roll_size: size, eid } = this.desk.election;
    /** @param {"find" | "filter" | "group"} name @param {object} more */
    const input = (name, more) => {
      const onInput = (/** @type {string} */ value) => this.#look(name, value);
      return field({ name, label: t(`roll.${name}`), value: this.#wanted[name], onInput, ...more });
    };
    const filters = this.#filters.map((name) => [name, t(`roll.filter.${name}`)]);
    const groups = [["", t("roll.group.all")], ...this.groups.map((group) => [group, group])];
    const isLong = size > FIRST_ROWS || Object.values(this.#wanted).join("") !== "all";
    return html`<div class="roll-search">
      ${isLong ? input("find", { type: "search" }) : nothing}
      ${(isLong || eid) && filters.length > 1 ? input("filter", { options: filters }) : nothing}
      ${isLong && this.groups.length ? input("group", { options: groups }) : nothing}
    </div>`;
  }

  /** @param {"find" | "filter" | "group"} name @param {string} value */
  #look(name, value) {
    const { desk } = this;
    const show = () =>
      this.load(FIRST_ROWS).then(
        () => desk.page.update(),
        (error) => desk.refuse("", explain(error).text),
      );
    this.#wanted[name] = value;
    desk.problem = null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(show, name === "find" ? TYPING_MS : 0);
  }

  /** @param {Voter} voter @param {(voter: Voter, label: string) => unknown} actions */
  #row(voter, actions) {
    const { id, number, name, email, group, weight, guest } = voter;
    const named = [number, name].filter(Boolean).join(" ");
    const votes = weight === 1 ? "" : t("roll.votes", { count: weight });
    const facts = [
      named && !voter.erased && (email ?? t("roll.no_email")),
      ...(guest ? [t("agenda.guest")] : [group, votes]),
    ];
    const label = named || email || id;
    return html`<li>
      <div>${asWritten(label)} <span class="soft">${facts.filter(Boolean).join(" · ")}</span></div>
      ${this.desk.election.eid ? html`<span class="soft">${t(this.#state(voter))}</span>` : nothing} ${actions(voter, label)}
      ${eraseLink(this.desk.election, voter, label)}
    </li>`;
  }

  /** The key of its message. @param {Voter} voter */
  #state({ status, email, on_paper: isOnPaper }) {
    const { meeting, status: stage } = this.desk.election;
    if (isOnPaper) return meeting ? "roll.voted" : "paper.tag";
    if (status === "began") return this.#haveAllFinished ? "roll.voted" : "roll.began";
    const awaitsMail = email && this.desk.mails && !meeting && ["scheduled", "open"].includes(stage);
    return status === "unreachable" || awaitsMail ? `roll.${status}` : "roll.invited";
  }
}

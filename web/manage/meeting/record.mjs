// @ts-check
// What a meeting has decided: the minutes to print, who was present, and the way to each result and to the check.

import { positionsOf } from "../../lib/statements/index.mjs";
import { phrase, state } from "../../lib/statements/model.mjs";
import { inNumberedOrder } from "../../meeting/order.mjs";
import { api } from "../../ui/api.mjs";
import { storiesOf, summary } from "../../ui/charts.mjs";
import { button, notice } from "../../ui/components.mjs";
import { menuButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { destroyNote } from "../codes/notes.mjs";
import { Minutes } from "../minutes/minutes.mjs";
import { checkbox } from "../parts/choices.mjs";
import { Component } from "../parts/component.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { isAllUnopposed } from "../parts/next.mjs";
import { Readers } from "../parts/readers.mjs";
import { WithoutVote } from "../result/without-vote.mjs";
import { saveRoll } from "../roll/roll-file.mjs";
import { Notes } from "./notes.mjs";
import { saveAttendance } from "./present.mjs";
import { Projector } from "./projector.mjs";
import { reuseButton, reuseItem } from "./reuse-button.mjs";
import { held, heldList } from "./votes.mjs";

/** @typedef {import("#api").Schemas["MinutesView"]} Record */

/** Rewords the verdict on an unopposed position. @param {import("../../lib/statements/model.mjs").Statement} statement */
const asUndeclared = (statement) =>
  statement.key === "decision.unopposed" ? { ...statement, key: "minutes.undeclared" } : statement;

/** A node leaves a longer list of who was present out of the minutes, unless it is asked for. */
const LISTED = 100;
/** Complete minutes seldom change, but rulings can still follow. */
const FRESH_MS = 10_000;
/** As in `ballot/reports/statements/minutes.py`. */
const OPEN_SEATS = /^(charts\.seats?\.open|decision\.no_candidate)/;

/** @param {Record} record */
const isWhole = ({ meeting, held: votes }) =>
  meeting.state === "ended" &&
  votes.every(({ results }) => results.final || results.annulled || results.status === "cancelled");

/**
 * Replaces what a decision says of open seats, if a by-election took them over.
 * @template {{decision?: import("#api").Schemas["Decision"], statements: import("../../lib/statements/model.mjs").Statement[]}} Row
 * @param {Row} row @param {Record["by_elections"]} byElections @returns {Row}
 */
function withByElection(row, byElections) {
  const isFollowed = row.decision?.rounds?.some((round) =>
    byElections.some(({ vote, question }) => vote === round.election && question === round.question),
  );
  if (!isFollowed) return row;
  const statements = row.statements.flatMap((statement) => {
    const phrases = [phrase(statement.key, statement.values), ...statement.more];
    const sentences = phrases.filter(({ key }) => !OPEN_SEATS.test(key));
    if (statement.role === "verdict") sentences.push(phrase("chair.by_election.held"));
    return sentences.length ? state(statement.role, statement.topic, ...sentences) : [];
  });
  return { ...row, statements };
}

export class Screen extends Component {
  /** @type {Record | null} */
  #record = null;
  #readers = new Readers(this.desk);
  #projector = new Projector(this.desk);
  notes = new Notes(this.desk);
  minutes = new Minutes(this.desk, this.notes);
  withoutVote = new WithoutVote(this.desk, () => this.minutes.refreshSoon());

  async load() {
    if (this.desk.meeting?.state === "planned") return;
    const path = /** @type {const} */ (`${this.desk.meetingPath}/minutes`);
    this.#record = await api.get(path);
    await Promise.all([this.minutes.load(), this.withoutVote.load(this.#record.meeting.votes)]);
    const contentsOf = (/** @type {Record} */ record) => JSON.stringify([record, ...this.withoutVote.results.values()]);
    let printed = contentsOf(this.#record);
    let readAt = Date.now();
    const look = async () => {
      const isFresh = this.#record && isWhole(this.#record) && Date.now() - readAt < FRESH_MS;
      // An open dialog is left alone, since it checks for changes before it records a ruling.
      if (isFresh || this.withoutVote.rulings.dialog.isOpen) return null;
      readAt = Date.now();
      const found = await api.get(path);
      if (found.meeting.state !== this.desk.meeting?.state) await this.desk.reload();
      await this.withoutVote.load(found.meeting.votes);
      const contents = contentsOf(found);
      if (contents !== printed) await this.minutes.refresh();
      printed = contents;
      return found;
    };
    this.end = this.desk.watch(look, (/** @type {Record} */ found) => (this.#record = found));
  }

  view() {
    const { desk, minutes } = this;
    const record = this.#record;
    if (!record) return html`${screenTitle(desk, t("stage.minutes"))}<p class="lead">${t("chair.minutes.planned")}</p>`;
    const { meeting, held: votes, attended } = record;
    const listPeople = (/** @type {boolean} */ checked) => {
      minutes.attendance = checked;
      minutes.refreshSoon();
    };
    return html`
      <div class="no-print">
        ${screenTitle(desk, t("stage.minutes"))}
        ${isWhole(record) ? nothing : notice({ kind: "warn", text: t("chair.minutes.early") })}
        ${desk.problems()}
        <div class="with-side">
          <div>
            ${this.#decisions(record)} ${heldList(held(meeting))} ${this.notes.view()} ${isWhole(record) ? destroyNote(desk) : nothing}
          </div>
          <div class="side stack">
            <div class="panel next">
              <p class="soft">${t("chair.minutes")}</p>
              ${checkbox("people", t("agenda.minutes.people"), minutes.attendance ?? attended <= LISTED, listPeople)}
              ${button(t("results.print"), { kind: "main", onClick: minutes.print })}
            </div>
            ${this.#readers.panel()} ${reuseButton(desk)} ${this.#menu(record)} ${this.#projector.view()}
          </div>
        </div>
        ${minutes.remarks.dialogView(votes)} ${this.#readers.dialogView()}
      </div>
      ${minutes.view()}
    `;
  }

  /** @param {Record} record */
  #menu({ meeting }) {
    const { desk, minutes } = this;
    const records = [
      { label: t("chair.came.save"), onClick: () => desk.try(() => saveAttendance(desk)) },
      { label: t("reuse.list.save"), onClick: () => desk.try(() => saveRoll(desk)) },
      { label: t("chair.check"), href: `/check/#${meeting.id}` },
    ];
    const tidying = meeting.state === "ended" &&
      !desk.isObserver && { label: t("more.tidy"), href: desk.addressOf("tidy") };
    const projector = !desk.isObserver && {
      id: "open-projector",
      label: t("chair.projector.title"),
      onClick: () => desk.try(() => this.#projector.open()),
    };
    return menuButton({
      id: "more",
      label: t("menu.more"),
      groups: [[minutes.remarks.menuItem, ...minutes.menuItems], records, [reuseItem(desk), projector, tidying]],
    });
  }

  /** With or without a vote, in the order of the agenda. @param {Record} record */
  #decisions({ meeting, held: votes, by_elections: links = [] }) {
    const order = inNumberedOrder(meeting.agenda?.items ?? []).map(({ id }) => id);
    const counted = votes.filter(({ results }) => results.tally && !results.annulled);
    // A first round's decision covers its further rounds.
    const decided = counted.flatMap(({ id, results }) =>
      storiesOf(results)
        .filter(({ decision }) => (decision?.rounds[0]?.election ?? id) === id)
        .map((story) => ({ ...story, place: order.indexOf(id) })),
    );
    const positions = meeting.votes.flatMap((vote) => {
      const results = counted.find(({ id }) => id === vote.id)?.results ?? this.withoutVote.results.get(vote.id);
      const own = results && !results.annulled ? positionsOf(results) : [];
      const awaitsDeclaration = isAllUnopposed(vote) && !vote.declared_at && meeting.state !== "ended";
      return own.map((position, at) => ({
        ...position,
        statements: awaitsDeclaration ? position.statements.map(asUndeclared) : position.statements,
        place: order.indexOf(vote.id),
        action: at === own.length - 1 ? this.withoutVote.form(vote) : nothing,
      }));
    });
    const places = [...decided, ...positions].map(({ place }) => place);
    const byElections = links.filter(({ id }) => places.includes(order.indexOf(id)));
    const stories = decided.map((story) => withByElection(story, byElections));
    const unopposed = positions.map((position) => withByElection(position, byElections));
    return places.length ? summary(stories, unopposed) : nothing;
  }
}

// What a meeting has decided: every verdict, the minutes to print, and the way to the check of all of it.

import { api } from "../../ui/api.mjs";
import { questionResult, storiesOf } from "../../ui/charts.mjs";
import { button, choice, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { lacksNames } from "../codes/names.mjs";
import { destroyNote } from "../codes/notes.mjs";
import { meetingMinutes } from "../minutes.mjs";
import { namedVotesOf, namesIn, whoVotedHow } from "../naming.mjs";
import { proxyLines, readProxies } from "../proxy-list.mjs";
import { Exclusions } from "./exclusions.mjs";
import { Notes } from "./notes.mjs";
import { periodTable, readPeriods } from "./present.mjs";
import { held, heldList } from "./votes.mjs";

/** A longer list of who was present is printed by itself, unless the chair asks for it. */
const LISTED = 100;

const isSettled = ({ results }) => results.final || results.annulled || results.status === "cancelled";

export class Screen {
  /** As GET /api/meetings/ID/minutes answers, and the `proxies`. */
  #minutes;
  #periods = [];
  /** Null until the chair decides. @type {boolean | null} */
  #listsPeople = null;

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
    this.notes = new Notes(desk);
    this.exclusions = new Exclusions(desk);
  }

  async load() {
    const read = async () => ({
      ...(await this.#withNames(await api.get(`${this.desk.meetingPath}/minutes`))),
      proxies: await readProxies(this.desk),
    });
    this.#minutes = await read();
    [this.#periods] = await Promise.all([readPeriods(this.desk), this.notes.load(), this.exclusions.load()]);
    const look = async () => !this.#isWhole && read();
    this.end = this.desk.watch(look, (found) => (this.#minutes = found));
  }

  /** The results of each named vote get its list. The lists are read again only at the end, when they gain shares. */
  async #withNames(minutes) {
    const { meeting, held: votes } = minutes;
    const known = this.#minutes?.meeting.state === meeting.state ? this.#minutes.held : [];
    for (const { id, results } of votes) {
      const vote = { ...meeting.votes.find((one) => one.id === id), status: results.status };
      results.named = known.find((one) => one.id === id)?.results.named ?? (await namedVotesOf(vote));
      results.nameOf = namesIn(this.desk);
    }
    return minutes;
  }

  get #isWhole() {
    return this.#minutes.meeting.state === "ended" && this.#minutes.held.every(isSettled);
  }

  view() {
    const { desk } = this;
    const { meeting, held: votes } = this.#minutes;
    const verdicts = ({ results }) =>
      results.tally
        ? [
            storiesOf(results).map((story) => questionResult(story, { title: results.title, brief: true })),
            whoVotedHow(desk, results.questions, results.named),
          ]
        : nothing;
    const listsPeople = this.#listsPeople ?? (this.#periods.length <= LISTED && !lacksNames(desk));
    const listing = choice({
      ...{ name: "people", value: "yes", type: "checkbox", label: t("agenda.minutes.people"), checked: listsPeople },
      onChange: (checked) => {
        this.#listsPeople = checked;
        desk.page.update();
      },
    });
    const more = {
      ...{ notes: this.notes.saved, excluded: (vote) => this.exclusions.from(vote), periods: this.#periods },
      people: listsPeople ? periodTable(meeting, this.#periods) : nothing,
    };
    return html`
      <div class="no-print">
        <h1>${t("stage.minutes")}</h1>
        ${this.#isWhole ? nothing : notice({ kind: "warn", text: t("chair.minutes.early") })}
        ${this.notes.isUnsaved ? notice({ kind: "warn", text: t("agenda.notes.unsaved") }) : nothing}
        <p class="lead">${t("chair.minutes")}</p>
        <p class="actions">
          ${button(t("results.print"), { kind: "main", onClick: () => print() })}
          <a class="button" href="/check/#${meeting.id}">${t("chair.check")}</a>
        </p>
        <div class="field">${listing}</div> ${this.notes.view()} ${desk.problems()}
        ${this.#isWhole ? destroyNote(desk) : nothing} ${votes.map(verdicts)} ${heldList(held(meeting))}
      </div>
      ${meetingMinutes({ ...this.#minutes, ...more }, proxyLines(desk.codes.file, this.#minutes.proxies))}
    `;
  }
}

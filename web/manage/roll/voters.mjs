// @ts-check
// The voters before, during and after the vote: the roll, who took part, and the ways to add more.

import { button, choice, notice } from "../../ui/components.mjs";
import { actionBar } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { MissingCodes } from "../codes/missing.mjs";
import { lettersNote, savedNote } from "../codes/notes.mjs";
import { WayQuestion } from "../codes/way.mjs";
import { Component } from "../parts/component.mjs";
import { screenTitle } from "../parts/frame.mjs";
import { lacksNames } from "../parts/names.mjs";
import { readRoute } from "../parts/route.mjs";
import { readRoundSecrecy } from "../parts/secrecy.mjs";
import { unusedGroups } from "../questions/groups.mjs";
import { ListUpload } from "./list-upload.mjs";
import { saveRoll } from "./roll-file.mjs";
import { RollList } from "./roll-list.mjs";
import { readDoubleVotes } from "./several-groups.mjs";
import { VoterForm } from "./voter-form.mjs";

export class Screen extends Component {
  #message = "";
  /** @type {unknown} */
  #doubleVotes = nothing;
  /** @type {unknown} */
  #roundSecrecy = nothing;
  roll = new RollList(this.desk);
  upload = new ListUpload(this.desk, () => this.#changed());
  person = new VoterForm(this.desk, this.roll, (message) => this.#changed(message));
  codeless = new MissingCodes(this.desk);
  way = new WayQuestion(this.desk, () => this.load());

  /** The table has a heading of its own, and needs the whole width. */
  get isAlone() {
    return this.upload.showsTable;
  }

  get isWide() {
    return Boolean(this.desk.election.eid);
  }

  load = async () => {
    const { desk, roll, upload } = this;
    await Promise.all([roll.load(), this.codeless.load()]);
    upload.follow(roll.groups);
    if (!desk.election.eid) this.#doubleVotes = await readDoubleVotes(desk, roll.groups);
    this.#roundSecrecy = await readRoundSecrecy(desk.election);
  };

  onShown() {
    const { part } = readRoute(location.hash);
    // Codes must be chosen before the servers get any address.
    if (part === "codes") return this.way.open();
    this.upload.sendCarried();
    // The summary links to the setting for paper ballots, which stands below the roll.
    if (part !== "on-paper") return;
    /** @type {HTMLElement | null} */ (document.querySelector("#on-paper input"))?.focus();
  }

  async #changed(message = "") {
    await this.desk.reload();
    await this.load();
    this.#message = message;
  }

  view() {
    const { desk, upload } = this;
    if (upload.showsTable) return upload.table();
    const { eid, status, late_voters: isLate, roll_size: size } = desk.election;
    const mayPrepare = status === "draft" && !desk.isObserver;
    const mayAdd = mayPrepare || (isLate && status === "open" && !desk.isObserver && !desk.election.meeting);
    const count = desk.meeting?.presence.members ?? size; // Guests have no vote.
    const next = () => desk.go("summary");
    const onward = button(t("onward"), { kind: "main", onClick: next });
    return html`
      ${screenTitle(desk, t(eid ? "stage.voters" : "voters"))}
      ${eid ? this.#printedHeading() : nothing}
      <div class="no-print">
        ${upload.result()} ${savedNote(desk)} ${this.codeless.view()} ${upload.hasSent || this.#message ? lettersNote(desk) : nothing}
        ${mayPrepare ? [this.#doubleVotes, unusedGroups(desk, this.roll.groups), this.way.view()] : nothing}
        ${this.#roundSecrecy} ${mayAdd ? this.#adding() : nothing} ${desk.problems()}
        ${this.#message ? notice({ kind: "good", text: this.#message }) : nothing}
      </div>
      ${size ? html`<section class="roll panel"><h2>${t("roll", { count: size })}</h2><div>${this.roll.view(this.person.actions)}</div></section>` : nothing}
      ${eid && !lacksNames(desk) ? this.#exports() : nothing}
      ${desk.meeting && size ? this.#saveButton() : nothing}
      ${mayPrepare && !desk.meeting ? this.#settings() : nothing}
      ${mayPrepare && size && upload.list.isEmpty ? actionBar({ title: t("list.count", { count }), actions: onward }) : nothing}
    `;
  }

  #printedHeading() {
    const { title, issued, on_paper: onPaper, roll_size: size } = this.desk.election;
    return html`<p class="lead roll-heading"><bdi>${title}</bdi>: ${t("attendance.count", { count: issued + onPaper, roll: size })}</p>`;
  }

  #adding() {
    const { upload, person } = this;
    if (!upload.list.isEmpty) return upload.view();
    return html`${upload.isOpen ? upload.view() : nothing}
      <div class="actions">
        ${upload.isOpen ? nothing : button(t("voters.upload"), { onClick: () => upload.open() })}
        ${button(t("person"), { onClick: () => person.toggle() })}
      </div>
      ${person.newVoter()}`;
  }

  /** When the count was to start before paper was allowed here, so that a tick by mistake can be undone. */
  #earlierWait = {};

  /** @param {boolean} isOn */
  #paperChange(isOn) {
    if (!isOn) return { ...this.#earlierWait, paper: false };
    const { count_waits, counts_at } = this.desk.draft;
    this.#earlierWait = { count_waits, counts_at };
    return { paper: true };
  }

  #settings() {
    const { desk } = this;
    /** @param {"late_voters" | "paper"} name @param {string} key */
    const setting = (name, key) => {
      const onChange = (/** @type {boolean} */ isOn) => {
        desk.type(name === "paper" ? this.#paperChange(isOn) : { [name]: isOn });
        return desk.try(() => desk.save());
      };
      const checked = Boolean(desk.draft[name]);
      return choice({ name, value: name, type: "checkbox", label: t(key), about: t(`${key}.hint`), checked, onChange });
    };
    return html`<div class="roll-settings panel">
      <div>${setting("late_voters", "voters.late")}</div> <div id="on-paper">${setting("paper", "paper.allow")}</div>
      <p><a href="#${desk.election.id}/proxies">${t("stage.proxies")}</a></p>
    </div>`;
  }

  #saveButton() {
    const { desk } = this;
    const save = button(t("reuse.list.save"), { onClick: () => desk.try(() => saveRoll(desk)) });
    return html`<div class="actions no-print">${save}</div>`;
  }

  #exports() {
    const { desk } = this;
    const printAll = async () => (await desk.try(() => this.roll.load(Infinity))) && print();
    return html`<div class="actions">
      ${button(t("attendance.print"), { onClick: printAll })}
      ${button(t("attendance.save"), { onClick: () => desk.try(() => saveRoll(desk)) })}
    </div>`;
  }
}

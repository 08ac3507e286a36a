// @ts-check
// The one page of a draft, whether it is new, a copy, a further round or a correction.

import { asWritten, button } from "../../ui/components.mjs";
import { backLink, menuButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Component } from "../parts/component.mjs";
import { forgetList, isCarried, keptList } from "../parts/keep.mjs";
import { lacksCandidates, missing, needsNoVote } from "../parts/next.mjs";
import { Readers } from "../parts/readers.mjs";
import { address, NEW } from "../parts/route.mjs";
import { mayDraft } from "../parts/stages.mjs";
import { UnsentList } from "../roll/unsent-list.mjs";
import { deletingItem } from "./deleting.mjs";
import { fileWarnings } from "./file-warnings.mjs";
import { readersRow } from "./readers.mjs";
import { enrol } from "./sending.mjs";
import {
  changeLink,
  datesRow,
  documentsRow,
  nominationsRow,
  questionsRow,
  secrecyRow,
  summaryRows,
  votersRow,
} from "./summary-rows.mjs";

export class Screen extends Component {
  isAlone = true;
  /** A correction shows its contests on this page. @type {import("./unfolded-contests.mjs").UnfoldedContests | undefined} */
  #contests;
  #readers = new Readers(this.desk);

  async load() {
    const { desk } = this;
    if (desk.isCorrecting) {
      const { UnfoldedContests } = await import("./unfolded-contests.mjs");
      this.#contests = new UnfoldedContests(desk, () => this.#rows());
      await this.#contests.load();
    } else if (desk.election.id === NEW) {
      await this.#create();
    } else {
      await this.#enrolCarriedList().catch(desk.report);
    }
    await this.#readers.load();
  }

  /** What keeps it from being saved can be mended on the screen that this leads to. */
  async #create() {
    const { desk } = this;
    if (!desk.draft.title.trim()) return desk.redirect("about");
    const screen = location.hash;
    const saved = await desk.save().catch(() => null);
    if (location.hash === screen) desk.redirect(saved ? "summary" : "questions");
  }

  /** Stores the list from the short form, unless its table or its letters still need the organiser. */
  async #enrolCarriedList() {
    const { desk } = this;
    const { election } = desk;
    if (!isCarried(election.id) || election.roll_size || election.way !== "mail") return;
    const { voters, needsLook } = new UnsentList(desk);
    if (needsLook || !voters.length || voters.some(({ email }) => !email)) return;
    await enrol(desk, election, voters);
    forgetList(election.id);
    if (desk.election?.id === election.id) await desk.reload();
  }

  view() {
    const { desk } = this;
    if (desk.election.id === NEW) return nothing;
    const title = desk.isCorrecting ? t("live.again") : asWritten(desk.draft.title);
    return html`<div class="list draft-summary">
      ${desk.isCorrecting ? nothing : backLink("#", t("manage.elections"))}
      <div class="headline"><h1>${title}</h1>${desk.isCorrecting ? nothing : changeLink(desk, "about", t("stage.about"))}</div>
      ${this.#contests?.form() ?? this.#ofSavedDraft()} ${this.#readers.dialogView()}
    </div>`;
  }

  #ofSavedDraft() {
    const { desk } = this;
    const copy = mayDraft() && { label: t("stage.copy"), href: desk.addressOf("copy") };
    const mayConclude = needsNoVote(desk.election) && !lacksCandidates(desk.election);
    const awaitsCall = this.#takesNominations && !desk.election.nominations;
    return html`${fileWarnings(desk.election)} ${this.#rows()} ${this.#extras()} ${desk.problems()}
      <div class="actions">
        ${awaitsCall ? button(t("summary.call"), { kind: "main", onClick: () => desk.go("nominations") }) : nothing}
        ${button(t("simple.review"), { kind: awaitsCall ? "plain" : "main", onClick: () => desk.go("review") })}
        ${mayConclude ? button(t("conclude.link"), { onClick: () => desk.go("results") }) : nothing}
        ${menuButton({ id: "more", label: t("menu.more"), groups: [[copy, deletingItem(desk)]] })}</div>`;
  }

  get #takesNominations() {
    const { election, draft } = this.desk;
    return Boolean(election.nominations) || draft.contests.some(({ nominations }) => nominations);
  }

  #rows() {
    const { desk } = this;
    const { election, draft } = desk;
    const readers = readersRow(this.#readers, draft.contests);
    const common = [votersRow(desk), datesRow(desk), secrecyRow(desk), readers, documentsRow(desk)];
    if (desk.isCorrecting) {
      const name = { screen: "about", label: t("stage.about"), text: asWritten(draft.title) };
      return summaryRows(desk, [name, ...common], []);
    }
    const faults = missing(election);
    if (!election.roll_size && keptList(election.id)) faults.unshift({ screen: "voters", key: "summary.list" });
    const nominations = this.#takesNominations ? [nominationsRow(desk)] : [];
    return summaryRows(desk, [questionsRow(desk), ...nominations, ...common], faults);
  }

  /** What most votes do without. */
  #extras() {
    const { id, first_round: isFurtherRound, organiser_key: hasCodes } = this.desk.election;
    /** @param {string} name */
    const link = (name, screen = name) => html`<li><a href=${address(id, screen)}>${t(`stage.${name}`)}</a></li>`;
    return html`<ul class="extras" aria-label=${t("simple.more")}>
      ${hasCodes ? link("letters") : nothing} ${this.#takesNominations || isFurtherRound ? nothing : link("nominations")}
      ${link("committee")} ${link("paper", "voters/on-paper")} ${link("proxies")}
    </ul>`;
  }
}

// @ts-check
// Rulings after the count: a tie is decided, or a candidate accepts or leaves. The organiser first sees what would change.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { verdictStatement } from "../../lib/statements/decision.mjs";
import { holderStatements, listsWith } from "../../lib/statements/lists.mjs";
import { listed, phrase } from "../../lib/statements/model.mjs";
import { api } from "../../ui/api.mjs";
import { textOf, viewOf } from "../../ui/charts/wording.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { linkButton } from "../../ui/controls.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";
import { checkbox, checkboxes, menu, radioButtons } from "../parts/choices.mjs";
import { Dialog } from "../parts/dialog.mjs";
import { Form, submitting } from "../parts/form.mjs";

/**
 * @import { Schemas } from "#api"
 * @typedef {Schemas["ResultsView"]} Results
 * @typedef {Required<Schemas["Decision"]>} Decision
 * @typedef {Schemas["Question"] & {decision: Decision, vacant?: number}} Contest
 * @typedef {object} Ruling One that can be recorded now. Its `body` goes to the round that is this `election`.
 * @property {string} kind
 * @property {string} label Whom or what it is about.
 * @property {string} election
 * @property {object} body
 * @property {Schemas["OpenTie"]} [tie]
 * @property {Record<string, string>} [lists] In a tie between lists, the list of each person whom it names.
 * @property {boolean} [freesSeat] Whether a further round could then fill a seat.
 */

const MAX_REASON = 1000;
const BLANK = { question: "", kind: "", who: "", chosen: /** @type {string[]} */ ([]), newVote: false, reason: "" };
/** The field's name, where it does not ask for a person. @type {Record<string, string>} */
const WHICH = { take_back: "which", tie: "tie.which" };
/** The dialog's title, for the kinds that have their own. @type {Record<string, string>} */
const TITLES = {
  tie: "rulings.tie",
  take_back: "rulings.take_back",
  withdrew: "round.withdraw",
  conceded: "round.withdraw",
};

/** Opens the page's dialog for rulings at a withdrawal from this question's next round. @param {number} question */
export const beginWithdrawal = (question) =>
  document.getElementById("rulings-place")?.dispatchEvent(new CustomEvent("withdrawal", { detail: question }));

/** Whether a tie keeps a seat or a motion open until somebody rules on it. @param {Results} results */
export const awaitsRuling = (results) => contestsWithRulings(results).some(isTied);

/** Whether the question chooses places, dates or the like. @param {Results} results @param {number} number */
export const isAboutThings = ({ questions }, number) => Boolean(questions[number]?.rules?.things);

export class Rulings {
  #election = { id: "" };
  /** Of the decision that is shown. */
  #version = "";
  #entry;
  /** What would change, in sentences. Null until it was asked for. @type {unknown} */
  #preview = null;
  #isRecorded = false;
  /** The decision has changed under the open dialog, which may now offer another ruling. */
  #isOutdated = false;

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} reload Reads the results again. */
  constructor(desk, reload) {
    this.desk = desk;
    this.reload = reload;
    this.dialog = new Dialog(desk, "rulings");
    this.#entry = new Form(desk, "ruling-", "", BLANK);
  }

  open = () => {
    this.#isRecorded = false;
    this.#isOutdated = false;
    this.dialog.open();
  };

  /** Offers the dialog, if a ruling can be recorded. @param {Results} results */
  menuItem(results) {
    const kinds = contestsWithRulings(results).map(({ rulings }) => rulings[0].kind);
    const isPossible = !this.desk.isObserver && kinds.length > 0;
    const usualLabel = kinds.every((kind) => kind === "take_back") ? "rulings.take_back" : "rulings";
    return isPossible && { label: t(awaitsRuling(results) ? "rulings.tie" : usualLabel), onClick: this.open };
  }

  /** Draws the dialog with a link that opens it. @param {Results} results @param {{id: string}} vote A meeting's. */
  link(results, vote) {
    this.#follow(results, vote);
    const item = this.menuItem(results);
    return [item ? linkButton(item.label, item.onClick) : nothing, this.dialogView(results, vote)];
  }

  /** Says that a ruling was recorded, or that some have to wait. @param {Results} results */
  status(results) {
    if (this.desk.isObserver || results.annulled) return nothing;
    const another = this.menuItem(results) ? linkButton(t("rulings.another"), this.open) : nothing;
    return html`${this.#isRecorded ? notice({ kind: "good", text: html`${t("rulings.recorded")} ${another}` }) : nothing}
      ${results.in_open_round?.length ? notice({ text: t("refused.RoundRunning") }) : nothing}`;
  }

  /** @param {Results} results @param {{id: string}} election */
  dialogView(results, election) {
    if (!this.menuItem(results)) return nothing;
    this.#follow(results, election);
    const withdraw = (/** @type {CustomEvent<number>} */ { detail: number }) => {
      const kinds = possibleRulings(results, number).map(({ kind }) => kind);
      this.#change({ question: String(number), kind: kinds.includes("withdrew") ? "withdrew" : "conceded" });
      this.open();
      document.getElementById("ruling-who")?.focus();
    };
    const title = t(TITLES[this.#selection(results).kind] ?? "rulings");
    return html`<div id="rulings-place" @withdrawal=${withdraw}>${this.dialog.view(title, () => this.#content(results))}</div>`;
  }

  /** Drops what was typed or previewed for another election or decision. @param {Results} results @param {{id: string}} election */
  #follow(results, election) {
    const isOther = election.id !== this.#election.id;
    if (isOther) {
      this.#entry = new Form(this.desk, "ruling-", election.id, BLANK);
      this.#isRecorded = false;
    }
    const version = versionOf(results);
    if (isOther || version !== this.#version) this.#preview = null;
    if (!isOther && version !== this.#version) this.#isOutdated = this.dialog.isOpen;
    this.#election = election;
    this.#version = version;
  }

  /** Returns the contest and the kind of ruling that the form shows. @param {Results} results */
  #selection(results) {
    const contests = contestsWithRulings(results);
    const contest =
      contests.find(({ id }) => id === this.#entry.values.question) ?? contests.find(isTied) ?? contests[0];
    const { kind } = contest.rulings.find((ruling) => ruling.kind === this.#entry.values.kind) ?? contest.rulings[0];
    return { contest, kind };
  }

  /** @param {Results} results */
  #content(results) {
    const { contest, kind } = this.#selection(results);
    /** @type {[string, string][]} */
    const titles = contestsWithRulings(results).map(({ id, text }) => [id, text]);
    const office = results.decision ? nothing : html`<p><strong>${asWritten(contest.text)}</strong></p>`;
    return html`${this.#isOutdated && !this.desk.problem ? notice({ kind: "warn", text: t("rulings.outdated") }) : nothing}
      ${results.decision ? nothing : html`<p class="soft">${t("cause.result_final")}</p>`}
      ${titles.length > 1 ? this.#select("question", "question", contest.id, titles) : office}
      ${this.#form(results, contest.rulings, kind)}`;
  }

  /** @param {Results} results @param {Ruling[]} rulings @param {string} kind */
  #form(results, rulings, kind) {
    const kinds = menu("rulings.kind", [...new Set(rulings.map(({ kind }) => kind))]);
    const ofKind = rulings.filter((ruling) => ruling.kind === kind);
    const ruling = ofKind.find((other) => keyOf(other) === this.#entry.values.who) ?? ofKind[0];
    /** @type {[string, string][]} */
    const subjects = ofKind.map((other) => [keyOf(other), other.label]);
    const setNewVote = (/** @type {boolean} */ newVote) => this.#change({ newVote });
    const newVote = checkbox("ruling-new-vote", t("rulings.new_vote"), this.#entry.values.newVote, setNewVote);
    const onInput = (/** @type {string} */ reason) => this.#change({ reason }, this.#preview);
    const usual = usualReason(kind);
    const words = usual
      ? { label: t("rulings.reason.optional"), hint: t("rulings.reason.usual", { reason: usual }) }
      : { label: t("rulings.reason"), hint: t("rulings.reason.hint") };
    const reason = this.#entry.field("reason", { ...words, maxlength: MAX_REASON, onInput });
    return html`
      <form novalidate @submit=${submitting(() => this.#submit(results, ruling))}>
        ${this.#select("kind", "kind", kind, kinds)}
        ${ruling.tie && ofKind.length === 1 ? nothing : this.#select("who", WHICH[kind] ?? "who", keyOf(ruling), subjects)}
        ${ruling.tie ? this.#tied(ruling.tie, ruling.lists) : nothing}
        ${ruling.freesSeat ? newVote : nothing} ${reason}
        ${this.#preview ? notice({ kind: "warn", title: t("rulings.preview.title"), text: this.#preview }) : nothing}
        <div class="actions">${button(t(this.#preview ? "rulings.record" : "rulings.preview"), { kind: "main", type: "submit" })}</div>
      </form>
    `;
  }

  /** @param {"question" | "kind" | "who"} key @param {string} name @param {string} value @param {[string, string][]} options */
  #select(key, name, value, options) {
    const onInput = (/** @type {string} */ chosen) => this.#change({ [key]: chosen, chosen: [] });
    const select = field({ name: `ruling-${name}`, label: t(`rulings.${name}`), value, options, onInput });
    return html`<div translate=${key === "kind" ? "yes" : "no"}>${select}</div>`;
  }

  /** @param {Schemas["OpenTie"]} tie @param {Ruling["lists"]} lists */
  #tied({ candidates, about }, lists) {
    /** @param {string} name */
    const label = (name) =>
      lists ? html`<span>${asWritten(lists[name])} (${asWritten(name)})</span>` : asWritten(name);
    /** @type {[string, unknown][]} */
    const options = candidates.map((name) => [name, label(name)]);
    const buttons =
      candidates.length === 2
        ? radioButtons("ruling-chosen", options, this.#entry.values.chosen[0], (name) =>
            this.#change({ chosen: [name] }),
          )
        : checkboxes("ruling-chosen", options, this.#entry.values.chosen, (chosen) => this.#change({ chosen }));
    const error = this.desk.errorAt("ruling-chosen");
    return html`<fieldset id="ruling-chosen" tabindex="-1"><legend>${t(about === "runoff" ? "rulings.chosen.runoff" : "rulings.chosen")}</legend>${buttons}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}</fieldset>`;
  }

  /** @param {Partial<typeof BLANK>} changes @param {unknown} preview */
  #change(changes, preview = null) {
    this.#preview = preview;
    this.#entry.set(changes);
  }

  /** Asks for the preview, or records what was previewed. @param {Results} results @param {Ruling} ruling */
  #submit(results, { kind, election, body: fields, tie, freesSeat }) {
    const route = kind === "take_back" ? "rulings/take-back" : "rulings";
    const reason = this.#entry.text("reason") || usualReason(kind);
    const chosen = this.#entry.values.chosen.filter((name) => tie?.candidates.includes(name));
    if (tie && [0, tie.candidates.length].includes(chosen.length))
      return this.desk.refuse("ruling-chosen", t("rulings.chosen.wrong"));
    if (this.#preview && !reason) return this.desk.refuse("ruling-reason", t("rulings.reason.missing"));
    const answers = kind === "take_back" ? {} : { chosen, new_vote: Boolean(freesSeat) && this.#entry.values.newVote };
    const body = { ...fields, ...answers, decision_version: results.decision_version };
    const path = `/api/elections/${election}/${route}`;
    const preview = async () => this.#change({}, differences(results, await api.post(`${path}/preview`, body)));
    /** Records the ruling. Before an opening, it has no order and names the draft's version. @param {number} [version] */
    const record = async (version) => {
      if (results.decision) await act(this.desk, route, { ...body, reason }, { ...this.#election, id: election });
      else await api.post(path, { ...body, reason, version: kind === "take_back" ? undefined : version });
      this.#entry.clear();
      this.#preview = null;
      await this.reload().finally(this.dialog.close);
      this.#isRecorded = true;
    };
    const step = this.#preview ? record : preview;
    const stepIfCurrent = async () => {
      // The version is read first, so the leader refuses any edit that the comparison comes too early to see.
      const { version } = await api.get(`/api/elections/${election}`);
      const current = await api.get(`/api/elections/${election}/results`);
      return versionOf(current) === versionOf(results) ? step(version) : this.reload();
    };
    return this.desk.tryOrReread(results.decision ? step : stepIfCurrent, this.reload);
  }
}

/**
 * Identifies what a ruling is about. Before an opening, an edit can change an unopposed position or its candidate
 * without a new version of the decision.
 * @param {Results} results
 */
const versionOf = (results) => JSON.stringify([results.decision_version, results.unopposed]);

/** Returns the reason that is recorded if none is typed, or "" where the organiser must give one. @param {string} kind */
const usualReason = (kind) => (kind === "accepted" ? t("rulings.reason.accepted") : "");

/** It stays the same when other rulings come and go. @param {Ruling} ruling */
const keyOf = ({ kind, election, label, tie, body }) =>
  kind === "take_back" || tie ? JSON.stringify([election, body, tie?.about]) : label;

/** The questions, and then the unopposed positions. @param {Results} results */
function contestsOf({ decision: decisions, questions, unopposed = [], vacant_seats: vacant = [] }) {
  if (!decisions && questions.length) return [];
  return /** @type {Contest[]} */ ([
    ...questions.map((question, number) => ({ ...question, decision: decisions?.[number], vacant: vacant[number] })),
    ...unopposed.map(({ position, decision }) => ({ text: position, decision })),
  ]);
}

/** Lists the contests on which a ruling can be recorded now. @param {Results} results */
const contestsWithRulings = (results) =>
  (results.annulled ? [] : contestsOf(results))
    .map((contest, number) => ({ ...contest, id: String(number), rulings: possibleRulings(results, number) }))
    .filter(({ rulings }) => rulings.length);

/** @param {{decision: Decision, rulings: Ruling[]}} contest */
const isTied = ({ decision, rulings }) => Boolean(decision.tie?.decidable && rulings[0].tie);

/** Returns those who could still move up. A tied list may have no seat yet. @param {Decision} decision */
const reservesOf = ({ reserves = [], lists, tie }) =>
  lists ? [...lists.flatMap((entry) => entry.reserves), ...(tie?.candidates ?? [])] : reserves;

/** In the order in which they are offered. @param {Results} results @param {number} number @returns {Ruling[]} */
function possibleRulings(results, number) {
  const contest = contestsOf(results)[number];
  const { seats = [], runoff = [], tie, ties = [], rounds, lists } = contest.decision;
  const reserves = reservesOf(contest.decision);
  const holders = seats.map(({ name }) => name);
  const silent = seats.filter(({ accepted }) => !accepted).map(({ name }) => name);
  const hasBallot = number in results.questions && !traitsOf(results.questions[number].method).isMotion;
  /** @param {string} kind @param {string[]} names */
  const about = (kind, names) =>
    [...new Set(names)].map((name) => {
      const stoodIn = results.rounds?.[number]?.find(({ candidates }) => candidates.includes(name));
      const { election, question } = stoodIn ?? rounds[0];
      const freesSeat = hasBallot && !lists && !["accepted", "conceded"].includes(kind) && holders.includes(name);
      // To withdraw between two rounds is to decline the office before winning it.
      const body = { kind: kind === "withdrew" ? "declined" : kind, question, candidates: [name] };
      return { kind, label: name, election, body, freesSeat };
    });
  // A place or a date can fall through, but it neither accepts nor resigns.
  const hasPeople = !isAboutThings(results, number);
  const acceptances = about("accepted", hasPeople ? silent : []);
  if (results.in_open_round?.includes(number)) return acceptances;
  const advancing = runoff.filter((name) => !holders.includes(name));
  const tiedForTerms = ties.flatMap((open) => (open.about === "terms" ? open.candidates : []));
  const personal = [
    ...acceptances,
    ...about("withdrew", advancing),
    ...about("conceded", tiedForTerms),
    ...about("declined", [...silent, ...reserves.filter((name) => !advancing.includes(name))]),
    ...about("ineligible", [...holders, ...reserves, ...runoff]),
    ...about("resigned", hasPeople ? holders : []),
  ];
  const decidable = (tie && !ties.length ? [tie] : ties).filter((open) => open.decidable);
  const onTies = decidable.map((open) => {
    const [{ candidates }, { election, question }] = [open, rounds[(open.round ?? 1) - 1]];
    return {
      kind: "tie",
      label: listsWith(contest, candidates).join(", "),
      lists: lists && Object.fromEntries(candidates.map((name) => [name, listsWith(contest, [name])[0]])),
      election,
      body: { kind: "tie", question, candidates },
      tie: open,
    };
  });
  const takingBack = rulingsToTakeBack(results, number);
  if (tie) return [...onTies, ...personal, ...takingBack];
  // Reserves' ties are not urgent.
  return hasPeople ? [...personal, ...onTies, ...takingBack] : [...takingBack, ...personal, ...onTies];
}

/** @param {Results} results @param {number} number @returns {Ruling[]} */
function rulingsToTakeBack(results, number) {
  const contest = contestsOf(results)[number];
  const inForce = (results.rulings ?? []).filter((made) => made.question === number && !made.taken_back);
  return inForce.map((made) => {
    const label = `${t(`rulings.kind.${made.kind}`)}: ${(made.kind === "tie" ? listsWith(contest, made.chosen) : made.candidates).join(", ")}`;
    return { kind: "take_back", label, election: made.election, body: { number: made.number } };
  });
}

/** Draws every decision that would be another. @param {Results} results @param {any} preview A `DecisionPreview`. */
function differences(results, { decision: decisions, others = [], skipped = [] }) {
  const changed = contestsOf(results).flatMap((before) => {
    const rounds = JSON.stringify(before.decision.rounds);
    const decision = decisions.find((/** @type {Decision} */ other) => JSON.stringify(other.rounds) === rounds);
    const after = { ...before, decision: decision ?? before.decision };
    const earlierTexts = outcomeOf(before).map((statement) => textOf(statement));
    const statements = outcomeOf(after);
    if (textOf(...statements) === textOf(...outcomeOf(before))) return [];
    // Of many lists, only those that change are shown.
    const news = statements.filter((statement) => !earlierTexts.includes(textOf(statement)));
    return [{ text: after.text, statements: after.decision.lists && news.length ? news : statements }];
  });
  const elsewhere = others.map((/** @type {Contest} */ other) => ({ text: other.text, statements: outcomeOf(other) }));
  const sentences = [...changed, ...elsewhere].map(
    ({ text, statements }) => html`${asWritten(text)} → ${viewOf(...statements)} `,
  );
  const advice = skipped.map(
    (/** @type {Schemas["SkippedOfficer"]} */ { name, office }) =>
      html`${viewOf(phrase("rulings.preview.skips", { name, office }))} `,
  );
  return sentences.length || advice.length ? [sentences, advice] : t("rulings.preview.same");
}

/** States the verdict, and who goes on to the next round. @param {Contest} contest */
function outcomeOf(contest) {
  const { decision, vacant } = contest;
  const runoff = decision.verdict === "no_majority" ? (decision.runoff ?? []) : [];
  const nextRound = runoff.length ? [phrase("rulings.preview.runoff", { names: listed(runoff, ", ") })] : [];
  return [
    verdictStatement(contest, decision, { vacant }),
    ...nextRound,
    ...(decision.lists ? listSeats(decision) : []),
  ];
}

/** States who follows whom, and who holds each list's seats. @param {Decision} decision */
function listSeats(decision) {
  const successions = decision.seats.flatMap(({ name, replaces: other }) =>
    other ? [phrase("decision.replaces", { name, other })] : [],
  );
  return [...successions, ...Array.from(holderStatements(decision), ({ key, values }) => phrase(key, values))];
}

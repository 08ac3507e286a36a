// @ts-check
// Rulings after the count: a tie is decided, or a candidate accepts or leaves. The organiser first sees what would change.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { verdictStatement } from "../../lib/statements/decision.mjs";
import { api } from "../../ui/api.mjs";
import { textOf } from "../../ui/charts/wording.mjs";
import { asWritten, button, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox, checkboxes, menu, radioButtons } from "../choices.mjs";
import { act } from "../codes/acts.mjs";
import { Form, submitting } from "../form.mjs";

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
 * @property {boolean} [freesSeat] Whether a further round could then fill a seat.
 */

const MAX_REASON = 1000;
const BLANK = { question: "", kind: "", who: "", chosen: /** @type {string[]} */ ([]), newVote: false, reason: "" };
/** The field's name, where it does not ask for a person. @type {Record<string, string>} */
const WHICH = { take_back: "which", tie: "tie.which" };

/** Opens the page's form for rulings at a withdrawal from this question's next round. @param {number} question */
export const beginWithdrawal = (question) =>
  document.getElementById("rulings")?.dispatchEvent(new CustomEvent("withdrawal", { detail: question }));

export class Rulings {
  #election = { id: "" };
  /** Of the decision that is shown. @type {number | undefined} */
  #version;
  #entry;
  /** What would change, in sentences. Empty until it was asked for. */
  #preview = "";
  #isRecorded = false;
  #isOpen = false;

  /** @param {import("../desk.mjs").Desk} desk @param {() => Promise<unknown>} reload Reads the results again. */
  constructor(desk, reload) {
    this.desk = desk;
    this.reload = reload;
    this.#entry = new Form(desk, "ruling-", "", BLANK);
  }

  /** @param {Results} results @param {{id: string}} election The election of these results, or a meeting's vote. */
  view(results, election) {
    if (this.desk.isObserver || results.annulled) return nothing;
    const waiting = results.in_open_round?.length ? notice({ text: t("refused.RoundRunning") }) : nothing;
    const contests = contestsOf(results)
      .map((contest, number) => ({ ...contest, id: String(number), rulings: possibleRulings(results, number) }))
      .filter(({ rulings }) => rulings.length);
    if (!contests.length) return waiting;
    if (election.id !== this.#election.id) {
      this.#entry = new Form(this.desk, "ruling-", election.id, BLANK);
      [this.#preview, this.#isRecorded, this.#isOpen] = [
        "",
        false,
        !results.decision || Boolean(this.#entry.values.reason),
      ];
    }
    if (results.decision_version !== this.#version) this.#preview = "";
    [this.#election, this.#version] = [election, results.decision_version];
    const tied = contests.find(({ decision, rulings }) => decision.tie?.decidable && rulings[0].tie);
    const contest = contests.find(({ id }) => id === this.#entry.values.question) ?? tied ?? contests[0];
    /** @type {[string, string][]} */
    const titles = contests.map(({ id, text }) => [id, text]);
    const isOpen = this.#isOpen || Boolean(tied);
    const toggle = this.desk.updating(({ target }) => (this.#isOpen = target.open));
    const withdraw = (/** @type {CustomEvent<number>} */ { detail: number }) => {
      const kinds = possibleRulings(results, number).map(({ kind }) => kind);
      this.#isOpen = true;
      this.#change({ question: String(number), kind: kinds.includes("withdrew") ? "withdrew" : "conceded" });
      this.desk.page.update();
      document.getElementById("ruling-who")?.focus();
    };
    return html`
      <details class="card no-print" id="rulings" ?open=${isOpen} @toggle=${toggle} @withdrawal=${withdraw}>
        <summary>${t(tied ? "rulings.tie" : "rulings")}</summary>
        ${this.#isRecorded ? notice({ kind: "good", text: t("rulings.recorded") }) : nothing} ${waiting}
        ${isOpen && titles.length > 1 ? this.#select("question", "question", contest.id, titles) : nothing}
        ${isOpen ? this.#form(results, contest.rulings) : nothing}
      </details>
    `;
  }

  /** @param {Results} results @param {Ruling[]} rulings */
  #form(results, rulings) {
    const kinds = menu("rulings.kind", [...new Set(rulings.map(({ kind }) => kind))]);
    const { kind } = rulings.find((ruling) => ruling.kind === this.#entry.values.kind) ?? rulings[0];
    const ofKind = rulings.filter((ruling) => ruling.kind === kind);
    const ruling = ofKind.find((other) => keyOf(other) === this.#entry.values.who) ?? ofKind[0];
    /** @type {[string, string][]} */
    const subjects = ofKind.map((other) => [keyOf(other), other.label]);
    const setNewVote = (/** @type {boolean} */ newVote) => this.#change({ newVote });
    const newVote = checkbox("ruling-new-vote", t("rulings.new_vote"), this.#entry.values.newVote, setNewVote);
    const onInput = (/** @type {string} */ reason) => this.#change({ reason }, this.#preview);
    const words = { label: t("rulings.reason"), hint: t("rulings.reason.hint") };
    const reason = this.#entry.field("reason", { ...words, maxlength: MAX_REASON, onInput });
    return html`
      <form novalidate @submit=${submitting(() => this.#submit(results, ruling))}>
        ${this.#select("kind", "kind", kind, kinds)}
        ${ruling.tie && ofKind.length === 1 ? nothing : this.#select("who", WHICH[kind] ?? "who", keyOf(ruling), subjects)}
        ${ruling.tie ? this.#tied(ruling.tie) : nothing}
        ${ruling.freesSeat ? newVote : nothing} ${reason}
        ${this.#preview ? notice({ kind: "warn", title: t("rulings.preview.title"), text: this.#preview }) : nothing}
        <div class="actions">${button(t(this.#preview ? "rulings.record" : "rulings.preview"), { type: "submit", busy: this.desk.busy })}</div>
      </form>
    `;
  }

  /** @param {"question" | "kind" | "who"} key @param {string} name @param {string} value @param {[string, string][]} options */
  #select(key, name, value, options) {
    const onInput = (/** @type {string} */ chosen) => this.#change({ [key]: chosen, chosen: [] });
    return field({ name: `ruling-${name}`, label: t(`rulings.${name}`), value, options, onInput });
  }

  /** @param {Schemas["OpenTie"]} tie */
  #tied({ candidates, about }) {
    /** @type {[string, unknown][]} */
    const options = candidates.map((name) => [name, asWritten(name)]);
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

  /** @param {Partial<typeof BLANK>} changes */
  #change(changes, preview = "") {
    [this.#preview, this.#isRecorded] = [preview, false];
    this.#entry.set(changes);
  }

  /** Asks for the preview, or records what was previewed. @param {Results} results @param {Ruling} ruling */
  #submit(results, { kind, election, body: fields, tie, freesSeat }) {
    const [route, reason] = [kind === "take_back" ? "rulings/take-back" : "rulings", this.#entry.values.reason.trim()];
    const chosen = this.#entry.values.chosen.filter((name) => tie?.candidates.includes(name));
    if (tie && [0, tie.candidates.length].includes(chosen.length))
      return this.desk.refuse("ruling-chosen", t("rulings.chosen.wrong"));
    if (this.#preview && !reason) return this.desk.refuse("ruling-reason", t("rulings.reason.missing"));
    const answers = kind === "take_back" ? {} : { chosen, new_vote: Boolean(freesSeat) && this.#entry.values.newVote };
    const body = { ...fields, ...answers, decision_version: results.decision_version };
    const path = `/api/elections/${election}/${route}`;
    const preview = async () => this.#change({}, differences(results, await api.post(`${path}/preview`, body)));
    const record = async () => {
      if (results.decision) await act(this.desk, route, { ...body, reason }, { ...this.#election, id: election });
      else await api.post(path, { ...body, reason }); // No order comes before an opening.
      this.#entry.clear();
      [this.#preview, this.#isRecorded] = ["", true];
      await this.reload();
    };
    return this.desk.tryOrReread(this.#preview ? record : preview, this.reload);
  }
}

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

/** In the order in which they are offered. @param {Results} results @param {number} number @returns {Ruling[]} */
function possibleRulings(results, number) {
  const { seats = [], reserves = [], runoff = [], tie, ties = [], rounds } = contestsOf(results)[number].decision;
  const holders = seats.map(({ name }) => name);
  const silent = seats.filter(({ accepted }) => !accepted).map(({ name }) => name);
  const hasBallot = number in results.questions && !traitsOf(results.questions[number].method).isMotion;
  /** @param {string} kind @param {string[]} names */
  const about = (kind, names) =>
    [...new Set(names)].map((name) => {
      const stoodIn = results.rounds?.[number]?.find(({ candidates }) => candidates.includes(name));
      const { election, question } = stoodIn ?? rounds[0];
      const freesSeat = hasBallot && !["accepted", "conceded"].includes(kind) && holders.includes(name);
      // To withdraw between two rounds is to decline the office before winning it.
      const body = { kind: kind === "withdrew" ? "declined" : kind, question, candidates: [name] };
      return { kind, label: name, election, body, freesSeat };
    });
  if (results.in_open_round?.includes(number)) return about("accepted", silent);
  const advancing = runoff.filter((name) => !holders.includes(name));
  const tiedForTerms = ties.flatMap((open) => (open.about === "terms" ? open.candidates : []));
  const personal = [
    ...about("accepted", silent),
    ...about("withdrew", advancing),
    ...about("conceded", tiedForTerms),
    ...about("declined", [...silent, ...reserves.filter((name) => !advancing.includes(name))]),
    ...about("ineligible", [...holders, ...reserves, ...runoff]),
    ...about("resigned", holders),
  ];
  const decidable = (tie && !ties.length ? [tie] : ties).filter((open) => open.decidable);
  const onTies = decidable.map((open) => {
    const [{ candidates }, { election, question }] = [open, rounds[(open.round ?? 1) - 1]];
    return {
      kind: "tie",
      label: candidates.join(", "),
      election,
      body: { kind: "tie", question, candidates },
      tie: open,
    };
  });
  const inForce = (results.rulings ?? []).filter((made) => made.question === number && !made.taken_back);
  const takingBack = inForce.map((made) => {
    const label = `${t(`rulings.kind.${made.kind}`)}: ${(made.kind === "tie" ? made.chosen : made.candidates).join(", ")}`;
    return { kind: "take_back", label, election: made.election, body: { number: made.number } };
  });
  return [...(tie ? [...onTies, ...personal] : [...personal, ...onTies]), ...takingBack]; // Reserves' ties are not urgent.
}

/** Every decision that would be another, in sentences. @param {Results} results @param {any} preview A `DecisionPreview`. */
function differences(results, { decision: decisions, others = [], skipped = [] }) {
  const sentences = contestsOf(results).flatMap((before) => {
    const rounds = JSON.stringify(before.decision.rounds);
    const decision = decisions.find((/** @type {Decision} */ other) => JSON.stringify(other.rounds) === rounds);
    const after = inWords({ ...before, decision: decision ?? before.decision });
    return after === inWords(before) ? [] : [after];
  });
  const advice = skipped.map((/** @type {Schemas["SkippedOfficer"]} */ { name, office }) =>
    t("rulings.preview.skips", { name, office }),
  );
  return [...sentences, ...others.map(inWords), ...advice].join(" ") || t("rulings.preview.same");
}

/** @param {Contest} contest */
function inWords(contest) {
  const { text, decision, vacant } = contest;
  const runoff = decision.verdict === "no_majority" ? (decision.runoff ?? []).join(", ") : "";
  return `${text} → ${textOf(verdictStatement(contest, decision, { vacant }))} ${runoff && t("rulings.preview.runoff", { names: runoff })}`.trim();
}

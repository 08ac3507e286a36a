// @ts-check
// Rulings after the count: a tie is decided, or a candidate accepts or leaves. The organiser first sees what would change.

import { api } from "../../ui/api.mjs";
import { asWritten, button, choice, field, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { act } from "../codes/acts.mjs";

/**
 * @import { Schemas } from "#api"
 * @import { Desk } from "../desk.mjs"
 * @typedef {Schemas["ResultsView"]} Results
 * @typedef {Schemas["Decision"]} Decision
 * @typedef {{route: "rulings" | "rulings/take-back", election: string, body: object}} Request
 */

const DEPARTURES = ["declined", "ineligible", "resigned"];
const TAKE_BACK = "take_back";
const MOST_LETTERS = 1000;

const blank = () => ({
  question: -1,
  kind: "",
  who: "",
  chosen: /** @type {string[]} */ ([]),
  newVote: false,
  reason: "",
});

export class Rulings {
  #typed = blank();
  /** What would change, in sentences. Null until it was asked for. @type {string[] | null} */
  #changes = null;
  #isRecorded = false;
  #isOpen = false;
  /** The id of the election that this was typed for. */
  #shown = "";

  /** @param {Desk} desk @param {() => Promise<unknown>} reload Reads the results again. */
  constructor(desk, reload) {
    this.desk = desk;
    this.reload = reload;
  }

  /** @param {Results} results @param {{id: string}} election The election of these results, or a meeting's vote. */
  view(results, election) {
    const decisions = decisionsOf(results);
    const questions = [...decisions.keys()].filter((number) => kindsFor(results, number).length);
    if (this.desk.isObserver || results.annulled || !questions.length) return nothing;
    if (election.id !== this.#shown) {
      this.#shown = election.id;
      this.#isOpen = this.#isRecorded = false;
      [this.#typed, this.#changes] = [blank(), null];
    }
    const tied = questions.find((number) => decisions[number].tie?.decidable);
    const isOpen = this.#isOpen || tied !== undefined;
    /** @param {{target: HTMLDetailsElement}} event */
    const toggle = ({ target }) => {
      this.#isOpen = target.open;
      this.desk.page.update();
    };
    return html`
      <details class="card no-print" id="rulings" ?open=${isOpen} @toggle=${toggle}>
        <summary>${t(tied === undefined ? "rulings" : "rulings.tie")}</summary>
        ${this.#isRecorded ? notice({ kind: "good", text: t("rulings.recorded") }) : nothing}
        ${isOpen ? this.#form(results, election, questions, tied) : nothing}
      </details>
    `;
  }

  /**
   * @param {Results} results @param {{id: string}} election
   * @param {number[]} questions Those about which something can be recorded. @param {number} [tied] The first with a tie.
   */
  #form(results, election, questions, tied) {
    const question = questions.includes(this.#typed.question) ? this.#typed.question : (tied ?? questions[0]);
    const kinds = kindsFor(results, question);
    const kind = kinds.includes(this.#typed.kind) ? this.#typed.kind : kinds[0];
    const people = peopleFor(results, question, kind);
    const who = people.find(([value]) => value === this.#typed.who)?.[0] ?? people[0][0];
    const asked = { ...this.#typed, question, kind, who };
    /** @type {[string, string][]} */
    const titles = questions.map((number) => [String(number), titleOf(results, number)]);
    /** @param {Event} event */
    const submit = (event) => {
      event.preventDefault();
      return this.#changes ? this.#record(results, asked, election) : this.#preview(results, asked);
    };
    /** @param {Partial<ReturnType<typeof blank>>} changes */
    const change = (changes) => this.#change({ ...asked, ...changes });
    const newVote = choice({
      name: "ruling-new-vote",
      value: "yes",
      type: "checkbox",
      label: t("rulings.new_vote"),
      checked: asked.newVote,
      onChange: (checked) => change({ newVote: checked }),
    });
    return html`
        <form novalidate @submit=${submit}>
          ${titles.length > 1 ? this.#field("question", { value: String(question), options: titles, onInput: (value) => change({ question: Number(value), chosen: [] }) }) : nothing}
          ${this.#field("kind", { value: kind, options: kinds.map((value) => [value, t(`rulings.kind.${value}`)]), onInput: (value) => change({ kind: value }) })}
          ${kind === "tie" ? this.#tied(people, asked.chosen, change) : this.#field(kind === TAKE_BACK ? "which" : "who", { value: who, options: people, onInput: (value) => change({ who: value }) })}
          ${isVacancy(results, asked) ? html`<div class="field"><div>${newVote}</div></div>` : nothing}
          ${this.#field("reason", { value: asked.reason, hint: t("rulings.reason.hint"), maxlength: MOST_LETTERS, onInput: (reason) => this.#change({ ...asked, reason }, this.#changes) })}
          ${this.#changes ? notice({ kind: "warn", title: t("rulings.preview.title"), text: this.#changes.join(" ") }) : nothing}
          <div class="actions">${button(t(this.#changes ? "rulings.record" : "rulings.preview"), { type: "submit", busy: this.desk.busy })}</div>
        </form>
    `;
  }

  /** @param {string} name @param {Omit<Parameters<typeof field>[0], "name" | "label">} more */
  #field(name, more) {
    const id = `ruling-${name}`;
    return field({ name: id, label: t(`rulings.${name}`), error: this.desk.errorAt(id), ...more });
  }

  /** @param {[string, string][]} people @param {string[]} chosen @param {(changes: {chosen: string[]}) => void} change */
  #tied(people, chosen, change) {
    const isPair = people.length === 2;
    /** @param {[string, string]} person */
    const line = ([name]) =>
      choice({
        name: "ruling-chosen",
        value: name,
        type: isPair ? "radio" : "checkbox",
        label: asWritten(name),
        checked: chosen.includes(name),
        onChange: (isOn) =>
          change({ chosen: [...(isPair ? [] : chosen.filter((own) => own !== name)), ...(isOn ? [name] : [])] }),
      });
    const error = this.desk.errorAt("ruling-chosen");
    return html`<fieldset id="ruling-chosen" tabindex="-1"><legend>${t("rulings.chosen")}</legend>${people.map(line)}
      ${error ? html`<p class="error" role="alert">${error}</p>` : nothing}</fieldset>`;
  }

  /** @param {ReturnType<typeof blank>} typed @param {string[] | null} changes */
  #change(typed, changes = null) {
    this.#typed = typed;
    this.#changes = changes;
    this.#isRecorded = false;
    this.desk.page.update();
  }

  /** @param {Results} results @param {ReturnType<typeof blank>} asked */
  #preview(results, asked) {
    const tied = decisionsOf(results)[asked.question].tie?.candidates ?? [];
    if (asked.kind === "tie" && !(asked.chosen.length > 0 && asked.chosen.length < tied.length))
      return this.desk.refuse("ruling-chosen", t("rulings.chosen.wrong"));
    const { route, election, body } = requestFor(results, asked);
    return this.#try(async () => {
      const { decision } = /** @type {{decision: Decision[]}} */ (
        await api.post(`/api/elections/${election}/${route}/preview`, body)
      );
      this.#change(asked, differences(results, decision));
    });
  }

  /** @param {Results} results @param {ReturnType<typeof blank>} asked @param {{id: string}} shown */
  #record(results, asked, shown) {
    const reason = asked.reason.trim();
    if (!reason) return this.desk.refuse("ruling-reason", t("rulings.reason.missing"));
    const { route, election, body } = requestFor(results, asked);
    return this.#try(async () => {
      await act(this.desk, route, { ...body, reason }, { ...shown, id: election });
      this.#change(blank());
      this.#isRecorded = true;
      await this.reload();
    });
  }

  /** If somebody else has changed the decision, the page shows it, and asks for a new preview. @param {() => Promise<void>} work */
  #try(work) {
    return this.desk.try(() =>
      work().catch(async (error) => {
        if (error.refusal === "DecisionChanged") {
          this.#changes = null;
          await this.reload();
        }
        throw error;
      }),
    );
  }
}

/** Those of the questions, and then those of the unopposed positions. @param {Results} results @returns {Decision[]} */
const decisionsOf = ({ decision, unopposed = [] }) =>
  decision ? [...decision, ...unopposed.map((position) => position.decision)] : [];

/** @param {Results} results @param {number} number */
const titleOf = ({ questions, unopposed = [] }, number) =>
  questions[number]?.text ?? unopposed[number - questions.length].position;

/** What can be recorded about a question now. @param {Results} results @param {number} question */
const kindsFor = (results, question) =>
  ["tie", "accepted", ...DEPARTURES, TAKE_BACK].filter((kind) => peopleFor(results, question, kind).length);

/** Whom such a ruling can name, or which it can take back. @param {Results} results @param {number} question @param {string} kind @returns {[string, string][]} */
function peopleFor(results, question, kind) {
  const { rulings = [] } = results;
  const { seats = [], reserves = [], tie } = decisionsOf(results)[question];
  if (kind === TAKE_BACK) {
    return [...rulings.entries()]
      .filter(([, ruling]) => ruling.question === question && !ruling.taken_back)
      .map(([at, { kind: own, candidates, chosen }]) => [
        String(at),
        `${t(`rulings.kind.${own}`)}: ${(own === "tie" ? chosen : candidates).join(", ")}`,
      ]);
  }
  const holders = seats.map(({ name }) => name);
  const undecided = seats.filter(({ accepted }) => !accepted).map(({ name }) => name);
  /** @type {Record<string, string[]>} */
  const names = {
    tie: tie?.decidable ? tie.candidates : [],
    accepted: undecided,
    declined: [...undecided, ...reserves],
    ineligible: [...holders, ...reserves],
    resigned: holders,
  };
  return names[kind].map((name) => [name, name]);
}

/** Whether it frees a seat that a further round could fill. @param {Results} results @param {ReturnType<typeof blank>} asked */
const isVacancy = ({ decision }, { question, kind, who }) =>
  DEPARTURES.includes(kind) && Boolean(decision?.[question]?.seats?.some(({ name }) => name === who));

/** It goes to the round of the tie, or to one in which the candidate stood. @param {Results} results @param {ReturnType<typeof blank>} asked @returns {Request} */
function requestFor(results, asked) {
  const { decision_version: version, rulings = [] } = results;
  const { question, kind, who, chosen } = asked;
  if (kind === TAKE_BACK) {
    const { election, number } = rulings[Number(who)];
    return { route: "rulings/take-back", election, body: { number, decision_version: version } };
  }
  const decision = /** @type {Required<Decision>} */ (decisionsOf(results)[question]);
  const { tie, seats, order, rounds } = decision;
  const ownRound = order.flat().includes(who) ? 1 : (seats.find(({ name }) => name === who)?.round ?? rounds.length);
  const { election, question: number } = rounds[(kind === "tie" ? (tie?.round ?? 1) : ownRound) - 1];
  const named = kind === "tie" ? { candidates: tie?.candidates, chosen } : { candidates: [who], chosen: [] };
  const newVote = asked.newVote && isVacancy(results, asked);
  return {
    route: "rulings",
    election,
    body: { question: number, kind, ...named, new_vote: newVote, decision_version: version },
  };
}

/** Every decision that would be another, in sentences. @param {Results} results @param {Decision[]} previewed */
function differences(results, previewed) {
  const decisions = decisionsOf(results);
  const sentences = previewed.flatMap((after) => {
    const isSame = (/** @type {Decision} */ own) => JSON.stringify(own.rounds) === JSON.stringify(after.rounds);
    const number = decisions.findIndex(isSame);
    if (number < 0 || inWords(decisions[number]) === inWords(after)) return [];
    return [`${titleOf(results, number)} → ${inWords(after)}`];
  });
  return sentences.length ? sentences : [t("rulings.preview.same")];
}

/** @param {Decision} decision */
function inWords({ verdict, seats = [], open_seats: open = 0 }) {
  if (!seats.length && !open)
    return t(`rulings.preview.${["carried", "not_carried"].includes(verdict) ? verdict : "tied"}`);
  const names = seats.map(({ name, term }) => (term ? `${name} (${term})` : name)).join(", ");
  return [names && t("rulings.preview.seats", { names }), open && t("rulings.preview.open", { number: open })]
    .filter(Boolean)
    .join(" ");
}

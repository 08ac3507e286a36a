// A ballot to try: the booth's own, so that nobody sees another one on the day.

import { traitsOf } from "../../lib/counting/traits.mjs";
import { normalForm } from "../../lib/definitions/names.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { emptyMarks, isAnswered, withWrittenName } from "../../vote/answers.mjs";
import { hasForm, loadForms, questionView } from "../../vote/question.mjs";
import { onlyFor } from "./groups.mjs";

export class Example {
  #marks = emptyMarks();
  /** Of what the marks were made for: they fit no other question. */
  #shape = "";

  /** @param {import("../desk.mjs").Desk} desk */
  constructor(desk) {
    this.desk = desk;
  }

  get isAnswered() {
    return isAnswered(this.#marks);
  }

  /** @param {any} given A question as the API has it. */
  view(given, number, error = "") {
    const question = shownQuestion(given);
    if (!hasForm(question)) {
      loadForms([question]).then(() => this.desk.page.update());
      return nothing;
    }
    const { per_candidate: cap, list_votes: takesListVotes, lists } = question.rules ?? {};
    const limits = [question.maxChoices, question.options.length, cap, takesListVotes, lists?.length];
    const shape = JSON.stringify([question.method, ...limits]);
    if (shape !== this.#shape) [this.#shape, this.#marks] = [shape, emptyMarks()];
    const onChange = (marks) => {
      this.#marks = marks;
      this.desk.page.update();
    };
    const onWrite = (name) => {
      const marks = withWrittenName(question, this.#marks, name, normalForm);
      if (marks) onChange(marks);
      return Boolean(marks);
    };
    const inMeeting = Boolean(this.desk.meeting || this.desk.election.meeting);
    return html`${onlyFor(question)}${questionView({ question, number, marks: this.#marks, error, inMeeting, onChange, onWrite })}`;
  }
}

/** Returns the lists that have somebody, or else one with all the `options`. */
function shownLists({ rules }, options) {
  const lists = (rules.lists ?? []).filter(({ candidates }) => candidates.length);
  if (!lists.length) return [{ name: "…", candidates: options }];
  return lists.map(({ name, candidates }) => ({ name: name || "…", candidates }));
}

/** As the booth reads it from a definition; what is not typed yet is a line. */
function shownQuestion(question) {
  const options = question.options.length ? question.options : ["…", "…"];
  const { hasLists, repeatsMarks } = traitsOf(question.method);
  const hasOwnChoices = question.options.length || hasLists || repeatsMarks;
  const maxChoices = Math.max(1, hasOwnChoices ? question.max_choices : options.length);
  const lists = hasLists ? shownLists(question, options) : [];
  return {
    ...question,
    ...(hasLists && { rules: { ...question.rules, lists } }),
    candidates: [...options, ...lists.map(({ name }) => name)],
    text: question.text || "…",
    options,
    maxChoices,
    writeIns: question.write_ins,
    fullText: question.full_text,
  };
}

// A ballot to try: the booth's own, so that nobody sees another one on the day.

import { normalForm } from "../../lib/definitions/names.mjs";
import { html } from "../../ui/page.mjs";
import { isAnswered, unmarked, written } from "../../vote/answers.mjs";
import { questionView } from "../../vote/question.mjs";
import { onlyFor } from "./groups.mjs";

export class Example {
  #marks = unmarked();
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
    const shape = JSON.stringify([question.method, question.maxChoices, question.options.length]);
    if (shape !== this.#shape) [this.#shape, this.#marks] = [shape, unmarked()];
    const onChange = (marks) => {
      this.#marks = marks;
      this.desk.page.update();
    };
    const onWrite = (name) => {
      const marks = written(question, this.#marks, name, normalForm);
      if (marks) onChange(marks);
      return Boolean(marks);
    };
    const inMeeting = Boolean(this.desk.meeting || this.desk.election.meeting);
    return html`${onlyFor(question)}${questionView({ question, number, marks: this.#marks, error, inMeeting, onChange, onWrite })}`;
  }
}

/** As the booth reads it from a definition; what is not typed yet is a line. */
function shownQuestion(question) {
  const options = question.options.length ? question.options : ["…", "…"];
  const maxChoices = Math.max(1, question.options.length ? question.max_choices : options.length);
  return {
    ...question,
    text: question.text || "…",
    options,
    maxChoices,
    writeIns: question.write_ins,
    fullText: question.full_text,
  };
}

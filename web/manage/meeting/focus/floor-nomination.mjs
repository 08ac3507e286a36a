// @ts-check
// Adds one candidate to an election that is not opened yet.

import { api } from "../../../ui/api.mjs";
import { button } from "../../../ui/components.mjs";
import { linkButton } from "../../../ui/controls.mjs";
import { t } from "../../../ui/i18n.mjs";
import { html, nothing } from "../../../ui/page.mjs";
import { firstFault, isUncontested } from "../../contests/checks.mjs";
import { hasLists, kindOf, linesOf, newCandidate, subjectOf } from "../../contests/contest.mjs";
import { Edit } from "../../draft/edit.mjs";
import { Dialog } from "../../parts/dialog.mjs";
import { Form } from "../../parts/form.mjs";
import { IN_TAB } from "../../parts/keep.mjs";
import { Stopped } from "../../parts/prompt.mjs";

/** @import { Vote } from "../business.mjs" */

/** Tells whether a name alone makes a candidate in it. A party list needs the editor. @param {Vote} vote */
const electsPeople = ({ questions, question_ids: ids, unopposed, vacancies }) =>
  Boolean(unopposed?.length || vacancies?.length) ||
  questions.some(
    (question, number) => ids?.[number]?.nominee || (kindOf(question) === "people" && !hasLists(question)),
  );

/** Throws Refused, NoAnswer. @param {string} vote */
const readDraft = async (vote) => new Edit(await api.get(`/api/elections/${vote}?consistency=linearizable`));

export class FloorNomination {
  /** The ids and names of the offices, as they were when the form was opened. @type {[string, string][]} */
  #offices = [];

  /** @param {import("./steps.mjs").Steps} steps */
  constructor(steps) {
    const { desk } = steps;
    this.steps = steps;
    this.dialog = new Dialog(desk, "nomination");
    this.form = new Form(desk, "nomination-", desk.election.id, { name: "", office: "" }, IN_TAB);
  }

  /** Draws the link and its form, if the vote elects people. @param {Vote} vote */
  view(vote) {
    if (!electsPeople(vote)) return nothing;
    const link = linkButton(t("desk.nominees"), () => this.#open(vote.id), { id: "open-nomination" });
    return [link, this.dialog.view(t("desk.nominees"), () => this.#fields(vote.id))];
  }

  /** @param {string} vote */
  async #open(vote) {
    const readOffices = async () => {
      const { contests } = (await readDraft(vote)).draft;
      this.#offices = contests.filter((contest) => subjectOf(contest) === "people").map(({ id, text }) => [id, text]);
    };
    if (await this.steps.desk.try(readOffices)) this.dialog.open();
  }

  /** @param {string} vote */
  #fields(vote) {
    const { form } = this;
    const options = this.#offices;
    const [office = ""] = options.find(([id]) => id === form.values.office) ?? options[0] ?? [];
    const content = html`${form.field("name", { label: t("desk.nominee.name"), maxlength: 200 })}
      ${options.length > 1 ? form.field("office", { label: t("desk.nominee.office"), value: office, options }) : nothing}
      ${button(t("desk.nominee.save"), { kind: "main", type: "submit" })}`;
    return form.view(content, () => this.#save(vote, office));
  }

  /** @param {string} vote @param {string} office */
  #save(vote, office) {
    const { form, steps } = this;
    const name = form.text("name");
    if (!name) return form.refuse("name", t("desk.nominees.missing"));
    return steps.controls.run(async () => {
      steps.business.choose(vote);
      await nominate(vote, office, name);
      form.clear();
      this.dialog.close();
    });
  }
}

/** Throws Stopped, Refused, NoAnswer. @param {string} vote @param {string} office @param {string} name */
async function nominate(vote, office, name) {
  const edit = await readDraft(vote);
  const contest = edit.draft.contests.find(({ id }) => id === office);
  if (!contest) throw new Stopped(t("desk.changed"));
  contest.candidates.splice(linesOf(contest).length, 0, newCandidate(name));
  contest.unopposed &&= isUncontested(contest);
  const fault = firstFault([contest]);
  if (fault) throw new Stopped(fault.text);
  edit.typed();
  await edit.save();
}

// @ts-check
// One office each: whoever wins one question is left out of the later ones. The organiser confirms who is the same person.

import { asWritten, choice, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { checkbox } from "../parts/choices.mjs";
import { hasLists, kindOf, newId } from "./contest.mjs";
import { repeatedIn, spellingsOf } from "./people.mjs";

/** @import { Candidate, Contest } from "./contest.mjs" */

/** @param {Candidate[]} candidacies */
const namesOf = (candidacies) => spellingsOf(candidacies.map(({ name }) => name.trim()));

/** Between a meeting's votes, no count leaves anybody out. @param {boolean} isAcrossMeeting @param {number} offices */
function description(isAcrossMeeting, offices) {
  if (!isAcrossMeeting) return t("seating.one_office.about");
  return [t("seating.one_office.meeting"), offices > 1 && t("seating.one_office.within")].filter(Boolean).join(" ");
}

/**
 * It is asked only where several offices are filled, and none of them by lists.
 * @param {{contests: Contest[], one_office: boolean}} draft @param {(apply: () => unknown) => void} onChange
 * @param {boolean} isAcrossMeeting Whether this is a vote of a meeting that has the rule.
 * @param {boolean} isInherited A further round has the rule if its first round had it.
 */
export function oneOfficeFields(draft, onChange, isAcrossMeeting, isInherited) {
  const offices = draft.contests.filter((contest) => kindOf(contest) === "people");
  if ((offices.length < 2 || offices.some(hasLists)) && !draft.one_office) return nothing;
  const people = repeatedIn(offices);
  /** @param {Candidate[]} candidacies */
  const confirmation = (candidacies) => {
    const recorded = new Set(candidacies.flatMap(({ person }) => person || []));
    const person = candidacies.find(({ nominated }) => nominated)?.person || newId();
    const record = (/** @type {boolean} */ isSame) => {
      for (const candidate of candidacies) candidate.person = isSame ? person : newId();
    };
    return choice({
      name: "same-person",
      value: namesOf(candidacies),
      type: "checkbox",
      label: asWritten(namesOf(candidacies)),
      checked: recorded.size < 2,
      disabled: candidacies.every(({ nominated }) => nominated),
      onChange: (isSame) => onChange(() => record(isSame)),
    });
  };
  const toggle = (/** @type {boolean} */ isOn) => onChange(() => (draft.one_office = isOn));
  const about = description(isAcrossMeeting, offices.length);
  const rule = checkbox("one-office", t("seating.one_office"), draft.one_office, toggle, about);
  const twice = draft.one_office
    ? html`<fieldset><legend>${t("seating.same")}</legend><p class="hint">${t("seating.same.hint")}</p>${people.map(confirmation)}</fieldset>`
    : notice({ kind: "warn", text: t("seating.twice", { names: people.map(namesOf).join(", ") }) });
  return html`${isInherited ? nothing : rule}${people.length ? twice : nothing}`;
}

// Who may answer a question. Nothing is shown unless the roll or the question has groups.

import { choice, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { address } from "../route.mjs";

/** Stands above a question that is not for everybody. */
export const onlyFor = ({ groups }) =>
  groups?.length ? html`<p class="only">${t("groups.only", { names: groups.join(", ") })}</p>` : nothing;

/** Questions are written before the list comes, when they could not ask for groups yet. */
export function unusedGroups({ election, meeting }, onRoll) {
  const questions = (meeting?.votes ?? [election]).flatMap((vote) => vote.questions);
  if (!onRoll.length || !questions.length || questions.some(({ groups }) => groups?.length)) return nothing;
  const link = address(election.id, meeting ? "agenda" : "questions");
  return notice({ text: html`${t("groups.unused")} <a href=${link}>${t("groups.unused.go")}</a>` });
}

/** `onRoll`: the names of the groups that voters are in. */
export function groupFields({ groups = [] }, number, change, onRoll) {
  const names = [...new Set([...onRoll, ...groups])].sort();
  if (!names.length) return nothing;
  const box = (name) =>
    choice({
      ...{ name: `groups-${number}`, value: name, type: "checkbox", checked: groups.includes(name) },
      label: onRoll.includes(name) ? name : t("groups.empty", { name }),
      onChange: (isOn) => change({ groups: names.filter((one) => (one === name ? isOn : groups.includes(one))) }),
    });
  return html`<fieldset><legend>${t("groups.who")}</legend>
    <p class="hint">${t("groups.who.hint")}</p>${names.map(box)}</fieldset>`;
}

// What statutes may ask of an election of people. Most ask nothing, so all of it is folded away.

import { CONDITIONS, WITH_MAJORITY } from "../../lib/counting/conditions.mjs";
import { choice, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { abstentionField, foldedForm, majorityFields, quorumFields } from "./conditions.mjs";
import { METHOD_RULES, methodFields } from "./method-rules.mjs";

/** @param {(changes: object) => void} change */
export function electingFields(question, number, change, desk) {
  const { method, rules, none, shuffle } = question;
  const isUsed = none || shuffle || [...CONDITIONS, ...METHOD_RULES].some((rule) => rule in rules);
  const form = foldedForm(question, number, change, desk);
  const ties = form.ask("ties", {
    label: t("electing.ties"),
    value: rules.ties ?? "lot",
    options: ["lot", "open", "decide"].map((value) => [value, t(`electing.ties.${value}`)]),
    onInput: (value) => form.set({ ties: value === "lot" ? "" : value }),
  });
  const box = (name, about = "") =>
    choice({
      ...{ name: `${name}-${number}`, value: name, type: "checkbox", label: t(`electing.${name}`), about },
      checked: question[name],
      onChange: (checked) => form.change({ [name]: checked }),
    });
  const ownLabel = field({
    name: `none-label-${number}`,
    label: t("electing.none.label"),
    hint: t("electing.none.label.hint"),
    value: question.none_label ?? "",
    maxlength: 200,
    onInput: (value) => form.change({ none_label: value }),
  });
  return html`
    <details class="rare" ?open=${isUsed || question.unfolded}><summary>${t("electing")}</summary>
      ${WITH_MAJORITY.includes(method) ? majorityFields(form) : nothing} ${quorumFields(form)} ${ties}
      ${abstentionField(form)} ${methodFields(form)}
      <div>${box("none", t("electing.none.about"))} ${none ? html`<div class="under">${ownLabel}</div>` : nothing} ${box("shuffle")}</div>
    </details>
  `;
}

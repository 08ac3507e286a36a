// The counting method, found by two plain questions: what is decided, and how people may answer.

import { choice, field } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { byMethod, ofKind, RARE, seatsOf, WAYS } from "./methods.mjs";

const MOST_SEATS = 99;
const words = (key) => t(key).split("|");

/** @param {(changes: object) => void} change */
export function deciding(question, number, change) {
  const kind = (value) =>
    choice({
      ...{ name: `kind-${number}`, value, label: t(`kind.${value}`), checked: question.kind === value },
      onChange: () => change(ofKind(question, value, words("kind.yesno.options"))),
    });
  return html`
    <fieldset><legend>${t("kind")}</legend>${Object.keys(WAYS).map(kind)}</fieldset>
    ${question.kind === "several" ? seats(question, number, change) : nothing}
  `;
}

function seats(question, number, change) {
  const onInput = (value) => {
    const count = Math.min(MOST_SEATS, Math.max(1, Math.round(Number(value)) || 1));
    change({ rules: { ...question.rules, seats: count } });
  };
  return field({
    ...{ name: `seats-${number}`, label: t("kind.seats"), value: String(seatsOf(question)), type: "number" },
    ...{ inputmode: "numeric", onInput },
  });
}

/** How people may answer. @param {(changes: object) => void} change */
export function answering(question, number, change) {
  const line = (method) =>
    choice({
      name: `way-${number}`,
      value: method,
      label: t(`way.${method}`),
      about: t(`way.${method}.${question.kind}`),
      checked: question.method === method,
      onChange: () => change(byMethod(question, method, words("way.grades"))),
    });
  const isRare = RARE[question.kind].includes(question.method);
  return html`
    <fieldset><legend>${t("way")}</legend>${WAYS[question.kind].map(line)}
      <details class="rare" ?open=${isRare}><summary>${t("way.more")}</summary>${RARE[question.kind].map(line)}</details>
    </fieldset>
  `;
}

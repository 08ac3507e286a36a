// The three steps of a trustee, as the page shows them: one is open, the others say what was done or what comes.

import { duty, honest, keyForm, making, startOver } from "../../../../trustee/forms.mjs";
import { lostView } from "../../../../trustee/lost.mjs";
import { ask, asWritten, dialog, notice } from "../../../../ui/components.mjs";
import { moreFields } from "../../../../ui/controls.mjs";
import { moment, parts, t } from "../../../../ui/i18n.mjs";
import { html, nothing } from "../../../../ui/page.mjs";

const STEPS = ["make", "test", "release"];

/** @param {import("./office.mjs").Office} office */
export function stepsView(office) {
  const { election, own, step } = office;
  const duties = html`<ol class="duties">${STEPS.map((name, at) => stepView(office, name, at))}</ol>`;
  return html`
    <p class="soft">${parts("trustee.for", { name: asWritten(own.name) })}</p>
    <h1><bdi>${election.title}</bdi></h1>
    ${step === 3 ? notice({ kind: "good", title: t("trustee.done"), text: t("trustee.done.text") }) : nothing}
    ${office.said ? notice({ kind: "good", text: office.said }) : nothing}
    ${office.problems()}
    ${election.status === "cancelled" ? notice({ text: t("trustee.cancelled") }) : duties}
    ${lostView(office)}
    ${step < 2 ? honest(election, commandsFor(office)) : nothing}
  `;
}

function stepView(office, name, at) {
  const content = (state) =>
    state === "now" ? FORMS[name](office) : html`<p class="soft">${t(`trustee.${name}.${state}`)}</p>`;
  return duty(t(`trustee.${name}`), at, office.step, content);
}

const FORMS = { make: making, test: testing, release: releasing };

function testing(office) {
  return html`<p>${t("trustee.test.text")}</p>${keyForm(office, "test", () => office.test())}${startOver(office)}`;
}

/** Waits for the close; then asks for the file again. */
function releasing(office) {
  const { election, isWanted } = office;
  if (isWanted) {
    const check = async () => {
      await office.check();
      if (office.found) ask("give");
    };
    return html`<p>${t("trustee.release.text")}</p>${keyForm(office, "release", check)}${giving(office)}`;
  }
  const closes = election.closes_at
    ? t("trustee.release.when", { time: moment(election.closes_at, election) })
    : t("trustee.release.later");
  return html`
    <p>${election.count_waits ? t("trustee.count.waits") : closes}</p>
    <p class="soft">${t("trustee.print")} <code translate="no">${office.own.fingerprint.slice(0, 16)}</code></p>
    ${moreFields({ id: "retest", label: t("trustee.retest"), content: keyForm(office, "test", () => office.test()) })}
  `;
}

function giving(office) {
  const { board } = office.found ?? {};
  const text =
    board &&
    html`<p>${t("trustee.give.text", { count: board.casts })}</p>
    <p class="soft small">${t("trustee.give.compare")} <code class="eid" translate="no">${Array.from(board.eid.subarray(0, 8), (byte) => byte.toString(16).padStart(2, "0")).join("")}</code></p>`;
  return dialog({
    ...{ id: "give", title: t("trustee.give"), text, yes: t("trustee.release"), no: t("trustee.cancel") },
    onYes: () => office.release(),
  });
}

const commandsFor = ({ id }) => [
  "ballot trustee keygen trustee.key",
  `ballot trustee enrol trustee.key --node ${new URL(document.baseURI).origin} --election ${id} --email …`,
];

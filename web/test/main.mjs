// @ts-check
// The checker: /test/#ID. It shows what a tested ballot holds, and which fingerprint is recorded for the reader.

import { WORDS } from "../ui/code-signin.mjs";
import { asWritten, button, field, notice } from "../ui/components.mjs";
import { fingerprintView } from "../ui/fingerprint.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing, openPage } from "../ui/page.mjs";
import { answerOf, marksOf } from "../vote/answers.mjs";
import { answer } from "../vote/marking.mjs";
import { voteOf } from "../vote/whose.mjs";
import { Checking, TEXT_FIELD } from "./checking.mjs";

const ID_IN_LINK = /(?:^|#|%23)([\w-]{21}[AQgw])(?![\w-])/;

/** What was typed where the address names no election. */
const invitation = { link: "", error: "" };
/** @type {Checking | null} */
let checking = null;

/** @param {() => unknown} action */
const onSubmit = (action) => (/** @type {Event} */ event) => {
  event.preventDefault();
  action();
};

function askInvitation() {
  const open = () => {
    const id = invitation.link.trim().match(ID_IN_LINK)?.[1];
    if (id) location.hash = id;
    else invitation.error = t("vote.link.text");
    page.update();
  };
  const onInput = (/** @type {string} */ link) => Object.assign(invitation, { link });
  return html`<h1>${t("test.checker")}</h1>
    <form novalidate @submit=${onSubmit(open)}>
      ${field({ name: "invitation", label: t("test.invitation"), value: invitation.link, error: invitation.error, onInput })}
      <div class="actions">${button(t("signin.continue"), { kind: "main", type: "submit" })}</div>
    </form>`;
}

/** @param {Checking} checking */
const loading = (checking) => html`<h1>${t("test.checker")}</h1>
  ${
    checking.problem
      ? html`${checking.problems()}<div class="actions">${button(t("vote.stopped.again"), { kind: "main", onClick: () => checking.open() })}</div>`
      : html`<div class="waiting" aria-hidden="true"></div>`
  }`;

/** @param {Checking} checking */
const signIn = (checking) => html`
  <h1>${t(checking.definition ? "test.recorded" : "test.checker")}</h1>
  ${checking.definition ? nothing : html`<p>${t("test.signin")}</p>`}
  <div class="card">${checking.signIn?.view()}</div>
  ${checking.definition ? html`<div class="actions">${againButton(checking)}</div>` : nothing}
`;

/** @param {Checking} checking */
function start(checking) {
  const onInput = (/** @type {string} */ text) => Object.assign(checking, { text });
  const camera = html`<video id="camera" playsinline aria-hidden="true"></video>
    <div class="actions">${button(t("vote.cancel"), { onClick: () => checking.stopScanning() })}</div>`;
  const error = checking.errorAt(TEXT_FIELD);
  return html`
    <h1>${t("test.checker")}</h1>
    <p>${t("test.about")}</p>
    ${checking.scanning ? camera : html`<div class="actions">${button(t("test.scan"), { kind: "main", onClick: () => checking.scan() })}</div>`}
    <form class="part" novalidate @submit=${onSubmit(() => checking.check())}>
      ${field({ name: TEXT_FIELD, label: t("test.text"), value: checking.text, error, isCode: true, onInput })}
      ${error ? nothing : checking.problems()}
      <div class="actions">${button(t("test.check"), { type: "submit", busy: checking.busy })}</div>
    </form>
    <p class="part">${button(t("test.recorded.show"), { kind: "quiet", onClick: () => checking.showRecorded() })}</p>
  `;
}

/**
 * Warns of marks that the words leave out. A ranking that begins with a spoilt rank looks right, and counts for nobody.
 * @param {any} question @param {(number | string)[]} marks
 */
function foreignMarks(question, marks) {
  const tested = JSON.stringify(marks);
  const worded = JSON.stringify(answerOf(question, marksOf(question, marks), String));
  return worded === tested
    ? nothing
    : notice({ kind: "bad", text: parts("test.foreign", { marks: asWritten(tested) }) });
}

/** Points out written names, because one may look exactly like a candidate's. @param {(number | string)[]} marks */
function writtenNames(marks) {
  const names = marks.filter((mark) => typeof mark === "string").join(", ");
  return names ? notice({ text: parts("test.written", { names: asWritten(names) }) }) : nothing;
}

/** Shows every question, also those of other groups, because a mark there is a fault too. @param {Checking} checking */
function answers(checking) {
  const { answers: marks = [], fingerprint = "" } = checking.checked ?? {};
  const answered = (/** @type {any} */ question, /** @type {number} */ number) => html`<section class="answer">
    <h2><bdi>${question.text}</bdi></h2>
    ${question.groups?.length ? html`<p class="hint">${parts("test.groups", { groups: asWritten(question.groups.join(", ")) })}</p>` : nothing}
    ${answer(question, marksOf(question, marks[number]))}
    ${writtenNames(marks[number])} ${foreignMarks(question, marks[number])}
  </section>`;
  return html`
    <h1>${t("test.answers")}</h1>
    <div class="card">${checking.definition?.questions.map(answered)}</div>
    <p class="hint part">${t("test.fingerprint")}</p>
    ${fingerprintView(fingerprint)}
    <p><strong>${t("test.question")}</strong></p>
    <div class="actions">
      ${button(t("test.yes"), { onClick: () => checking.show("passed") })}
      ${button(t("test.no"), { onClick: () => checking.show("failed") })}
    </div>
  `;
}

/** @param {Checking} checking */
const againButton = (checking) => button(t("test.again"), { onClick: () => checking.startOver() });

/** @param {Checking} checking */
const passed = (checking) => html`
  <h1>${t("test.passed")}</h1>
  <p>${t("test.passed.text")}</p>
  ${checking.problems()}
  <div class="actions">
    ${button(t("test.recorded.show"), { kind: "main", busy: checking.busy, onClick: () => checking.showRecorded() })}
    ${againButton(checking)}
  </div>
`;

/** @param {Checking} checking */
const failed = (checking) => html`
  <h1>${t("test.failed")}</h1>
  ${notice({ kind: "bad", text: t("test.failed.text") })}
  <p>${t("test.failed.slip")}</p>
  <section class="card onward"><code dir="ltr" translate="no">${checking.text}</code></section>
  <div class="actions">${againButton(checking)}</div>
`;

/** @param {Checking} checking */
function recorded(checking) {
  const { shown, ballots = [] } = checking.recorded ?? {};
  const sections = ballots.map(
    ({ member, fingerprint }) => html`<section class="answer">
      <h2>${voteOf({ shown }, member)}</h2>
      ${fingerprint ? fingerprintView(fingerprint) : html`<p>${t("test.recorded.none")}</p>`}
    </section>`,
  );
  return html`
    <h1>${t("test.recorded")}</h1>
    <div class="card">${ballots.length ? sections : html`<p>${t(shown?.on_roll ? "test.recorded.none" : "refused.NotOnRoll")}</p>`}</div>
    ${ballots.some(({ fingerprint }) => fingerprint) ? html`<p class="part">${t("test.recorded.compare")}</p>` : nothing}
    ${checking.problems()}
    <div class="actions">
      ${button(t("vote.stopped.again"), { busy: checking.busy, onClick: () => checking.showRecorded() })}
      ${againButton(checking)}
    </div>
  `;
}

const unopened = () => html`<h1>${t("vote.stopped.draft")}</h1><p>${t("vote.stopped.draft.text")}</p>`;
const untestable = () => html`<h1>${t("test.checker")}</h1><p>${t("test.untestable")}</p>`;

const SCREENS = { loading, signIn, unopened, untestable, start, answers, passed, failed, recorded };

function view() {
  if (!checking) return askInvitation();
  const { title, organised_by: name = "", contact = "" } = /** @type {any} */ (checking.definition ?? {});
  page.help = { name, contact };
  return html`${title ? html`<p class="soft"><bdi>${title}</bdi></p>` : nothing}${SCREENS[checking.screen](checking)}`;
}

const areas = ["vote", "proxy", "ballot-test", WORDS];
const page = await openPage({ areas, guide: "/help/guide/ballot-test", view });
const id = location.hash.match(ID_IN_LINK)?.[1];
addEventListener("hashchange", () => location.reload());
if (id) checking = new Checking(page, id);
await checking?.open();

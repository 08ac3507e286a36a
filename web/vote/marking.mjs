// The screens that show a ballot: to fill in, to read through before the cast, and as it was counted.

import { traitsOf } from "../lib/counting/traits.mjs";
import { isNamed, schemeOf } from "../lib/scheme/name.mjs";
import { attachmentList } from "../ui/attachments.mjs";
import { asWritten, button, notice } from "../ui/components.mjs";
import { has, locale, t } from "../ui/i18n.mjs";
import { fullText } from "../ui/motion.mjs";
import { html, nothing } from "../ui/page.mjs";
import { worded } from "../ui/rules.mjs";
import { prose } from "../ui/text.mjs";
import * as answers from "./answers.mjs";
import { linkButton, saveButton } from "./devices.mjs";
import { orderOf } from "./order.mjs";
import { questionView } from "./question.mjs";
import { loginNotice } from "./restored.mjs";
import { way, wrong } from "./screens.mjs";

/** A simple vote is named after its one question, which is then shown only once. */
const isOwnTitle = ({ title, questions }) => questions.length === 1 && questions[0].text === title;

/** @typedef {import("./booth.mjs").Booth} Booth */
/** @typedef {import("./paper.mjs").Paper} Paper */

/** A message, or its variant for the way in which voters sign in. */
const keyFor = (key, { way: signIn = "mail" }) => (has(`${key}.${signIn}`) ? `${key}.${signIn}` : key);

/** A named vote says so before anything else. @param {{scheme?: string, way?: string}} definition */
export const namedNotice = (definition) =>
  isNamed(definition)
    ? notice({ kind: "warn", title: t("vote.named"), text: t(keyFor("vote.named.text", definition)) })
    : nothing;

/** In a meeting the answers must be in sight at once, so only the review explains it. @param {{scheme?: string}} definition */
const namedTag = (definition) =>
  isNamed(definition) ? html`<p><span class="tag warn">${t("vote.named")}</span></p>` : nothing;

/** @param {Paper} booth */
function choose(booth) {
  const { description, attachments } = booth.definition;
  const ask = (question, number) =>
    questionView({
      question,
      number,
      marks: booth.marks[number],
      error: booth.errors[number],
      seed: booth.orderSeed,
      withdrawn: booth.withdrawnFrom(number),
      statements: booth.corrected?.statements?.[number],
      inMeeting: Boolean(booth.definition.meeting),
      onChange: (marks) => booth.mark(number, marks),
      onWrite: (name) => booth.write(number, name),
    });
  return html`
    ${way(0)} ${booth.wasInterrupted ? notice({ kind: "warn", text: t("vote.interrupted") }) : nothing}
    ${booth.definition.meeting ? namedTag(booth.definition) : namedNotice(booth.definition)}
    <h1 class=${booth.asked.length && isOwnTitle(booth.definition) ? "unseen" : ""}><bdi>${booth.definition.title}</bdi></h1>
    ${description ? html`<div class="intro">${prose(description)}</div>` : nothing}
    ${attachmentList(booth.page, booth.id, attachments)}
    ${booth.shown?.replaces ? notice({ text: t(booth.shown.after_restore === "repeat" ? "restored.repeat" : "vote.replaces") }) : nothing}
    ${booth.shown?.round_changes?.flat().length ? notice({ kind: "warn", text: html`<a href="/e/#${booth.id}">${t("rounds.differs")}</a>` }) : nothing}
    ${organisersNotice(booth)} ${franchise(booth)}
    ${booth.asked.length ? each(booth, ask) : notice({ text: t("vote.unasked") })}
    ${booth.definition.unopposed?.map(withoutVote) ?? nothing}
    <div class="actions">
      ${button(t("vote.review"), { kind: "main", onClick: () => booth.review() })}
    </div>
  `;
}

/** Why a position is missing from the ballot. @param {{position: string, names: string[]}} seats */
const withoutVote = ({ position, names }) =>
  html`<p><strong>${asWritten(position)}</strong><br />${t("vote.unopposed", { names: new Intl.ListFormat(locale()).format(names) })}</p>`;

/** The voter's own questions, each with its number in the definition. @param {Paper} booth */
const each = ({ asked, definition }, view) => asked.map((number) => view(definition.questions[number], number));

/** The member as the nodes show them, with the reason if their vote hides among too few. @param {Paper} booth */
const electorOf = ({ shown, member }) => shown?.voters?.find(({ id }) => !member || id === member) ?? {};

/** The message that says why a vote hides among too few. @param {{exposure?: string | null, alike?: number}} elector */
export const exposureKey = ({ exposure, alike }) =>
  `vote.exposed.${{ turnout: "all", class: alike < 2 ? "alone" : "few" }[exposure] ?? "others"}`;

/** For each member and warning, the vote in which it was first shown. @type {Map<string, string>} */
const firstWarnedIn = new Map();

/**
 * What the vote weighs, and whether that gives it away. In a meeting, the warning is explained once, and then takes
 * one line. @param {Paper} booth
 */
function franchise(booth) {
  const { id: vote, member, definition } = booth;
  const { weight = 1, exposure } = electorOf(booth);
  const weighs = weight === 1 ? nothing : html`<p>${t("vote.weight", { weight })}</p>`;
  if (!exposure || isNamed(definition)) return weighs;
  const reason = exposureKey(electorOf(booth));
  const warning = `${member} ${reason}`;
  if (!firstWarnedIn.has(warning)) firstWarnedIn.set(warning, vote);
  return firstWarnedIn.get(warning) === vote
    ? html`${weighs}${notice({ kind: "warn", title: t("vote.exposed"), text: `${t(reason)} ${t("vote.exposed.remedy")}` })}`
    : html`${weighs}<p><span class="tag warn">${t("vote.exposed")}</span></p>`;
}

/** The one that the log proves. @param {Pick<Paper, "notice" | "isNoticeNew">} booth */
export function organisersNotice(booth) {
  const text = booth.notice;
  const said = html`<span class="lines" dir="auto">${text}</span>`;
  return text
    ? notice({ kind: "warn", title: t(booth.isNoticeNew ? "vote.notice.new" : "vote.notice"), text: said })
    : nothing;
}

/** The review repeats a full text up to this length, such as the line that says whom a Yes elects. */
const MAX_REPEATED_TEXT = 300;

/** `stays`: the vote cannot go on at another device. @param {Booth} booth */
function review(booth, { stays = !booth.canHandOver }) {
  const asked = (question, number) => html`
    <section class="answer">
      <h2><bdi>${question.text}</bdi></h2>
      ${question.fullText?.length <= MAX_REPEATED_TEXT ? fullText(question.fullText) : nothing}
      ${answer(question, booth.marks[number], booth.orderSeed, booth.withdrawnFrom(number))}
      <button type="button" class="button" aria-label=${t("vote.change.of", { question: question.text })}
        @click=${() => booth.change(number)}>${t("vote.change")}</button>
    </section>
  `;
  return html`
    ${way(1)}
    <h1>${t("vote.check")}</h1>
    ${organisersNotice(booth)}
    <div class="card">${each(booth, asked)}</div>
    ${booth.store.lasts ? nothing : volatile(booth, stays)} ${wrong(booth.problem)}
    ${namedNotice(booth.definition)} ${booth.revealsLogin ? loginNotice() : nothing}
    <p class="soft secrecy">${secrecySentence(booth.definition, electorOf(booth))}
      <a href="/help/guide/voters#who-can-see-your-vote" target="_blank" hreflang="en">${t("vote.secrecy.more")}</a></p>
    <p><strong>${t("vote.final")}</strong></p>
    <div class="actions">
      ${button(t("vote.cast"), { kind: "main", busy: booth.isBusy || booth.testing?.isResealing, onClick: () => booth.cast() })}
      ${stays ? nothing : linkButton(booth)}
    </div>
    ${booth.link?.view() ?? booth.testing?.reviewPart() ?? nothing}
  `;
}

/** Whom the voter relies on. Nobody is promised secrecy whose vote hides among too few. */
export function secrecySentence(definition, elector) {
  if (elector.exposure && !isNamed(definition)) return t(exposureKey(elector));
  const trustees = (definition.trustees ?? []).map(({ name }) => name).join(", ");
  return t(keyFor(`vote.secrecy.${schemeOf(definition)}`, definition), { trustees });
}

/** For browsers that keep nothing: the file is what is left should the page be closed too early. @param {Booth} booth */
const volatile = (booth, stays) => html`
  ${notice({ kind: "warn", text: t("vote.volatile") })}
  ${stays ? nothing : html`<p>${saveButton(booth)}</p>`}
`;

/** What was marked, in words; ranks as a numbered list. */
export function answer(asked, marks, seed = "", withdrawn = []) {
  const question = worded(asked);
  const name = (mark) => asWritten(answers.nameOf(question, mark));
  const form = answers.formOf(question);
  if (marks.nobody)
    return html`<p class="soft">${t(traitsOf(question.method).isMotion ? "vote.abstain" : "vote.blank")}</p>`;
  if (form === "votes") return votesGiven(question, marks);
  if (["one", "some", "list"].includes(form)) {
    return html`<ul class="chosen">${marks.chosen.map((mark) => html`<li>${name(mark)}</li>`)}</ul>`;
  }
  if (form === "order" || form === "levels") {
    const ranks = answers.ranksOf(marks);
    const line = (mark, place) =>
      html`<li><span class="place" translate="no">${ranks[place]}</span> ${name(mark)}</li>`;
    return html`<ol class="chosen">${marks.chosen.map(line)}</ol>`;
  }
  const given = (value) => (value === undefined ? "–" : (question.grades[value] ?? value));
  const line = (option) => html`<dt>${name(option)}</dt><dd>${asWritten(given(marks.given[option]))}</dd>`;
  return html`<dl class="chosen">${orderOf(asked, seed, withdrawn).map(line)}</dl>`;
}

/** Shows each candidate with their list and their votes, and how many votes stay unused. */
function votesGiven(question, marks) {
  const line = ([mark, votes]) => {
    const name = answers.nameOf(question, mark);
    const list = question.rules.lists?.find(({ candidates }) => candidates.includes(name));
    const number = html`<span class="tag">${t("vote.given", { count: votes })}</span>`;
    return html`<li><span>${asWritten(name)} ${list ? html`<span class="hint">${asWritten(list.name)}</span>` : nothing}</span>
      ${answers.givesSeveral(question) ? number : nothing}</li>`;
  };
  const count = question.maxChoices - marks.chosen.length;
  const answer = answers.answerOf(question, marks, String);
  return html`<ul class="chosen votes">${answers.votesByMark(answer).map(line)}</ul>
    ${count ? notice({ kind: "warn", text: t("vote.unused", { count }) }) : nothing}`;
}

/** The ballot as the published seed opens it. @param {Booth} booth */
function counted(booth, { done }) {
  const { answers: found } = booth.counted;
  const body = found
    ? each(
        booth,
        (question, number) =>
          html`<section class="answer"><h2><bdi>${question.text}</bdi></h2>${answer(question, answers.marksOf(question, found[number]))}</section>`,
      )
    : notice({ kind: "bad", text: t("vote.counted.missing") });
  return html`<h1 id="counted">${t("vote.counted.title")}</h1><div class="card">${body}</div>
    <div class="actions">${button(t("vote.result"), { kind: "main", onClick: done })}</div>`;
}

/** By the name that the booth knows a screen by. */
export const BALLOT_SCREENS = { choose, review, counted };

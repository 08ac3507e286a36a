// A trustee's page in a meeting: the keys are made and opened once, and then it shows the tap that is due.

import { keyForm, making } from "../../../../trustee/forms.mjs";
import { lostView } from "../../../../trustee/lost.mjs";
import { asWritten, button, notice } from "../../../../ui/components.mjs";
import { annulment } from "../../../../ui/corrections.mjs";
import { parts, t } from "../../../../ui/i18n.mjs";
import { html, nothing } from "../../../../ui/page.mjs";
import { ownLine } from "./sitting.mjs";

/** @typedef {import("./sitting.mjs").Sitting} Sitting */

/** @param {Sitting} sitting */
export function agendaView(sitting) {
  const { meeting, own } = sitting;
  const isDone = meeting.state === "ended" && !sitting.votes("enrolled").length;
  return html`
    <p class="soft">${parts("trustee.for", { name: asWritten(own.name) })}</p>
    <h1><bdi>${meeting.title}</bdi></h1>
    ${sitting.isLive ? nothing : notice({ kind: "warn", text: t("error.unanswered") })}
    ${sitting.said ? notice({ kind: "warn", text: sitting.said }) : nothing}
    ${sitting.doubt ? notice({ kind: "bad", text: sitting.doubt }) : nothing} ${sitting.problems()}
    ${isDone ? notice({ kind: "good", title: t("trustee.done") }) : sitting.ring ? due(sitting) : opening(sitting)}
    <ul class="keys">${meeting.votes.filter((vote) => ownLine(vote) && vote.status !== "cancelled" && !annulment(vote)).map(line)}</ul>
  `;
}

const line = (vote) =>
  html`<li><bdi>${vote.title}</bdi> <span class="tag">${t(`trustee.meeting.${ownLine(vote).status}`)}</span></li>`;

/** @param {Sitting} sitting */
function opening(sitting) {
  if (!sitting.isMade) return html`<div class="card">${making(sitting, t("trustee.meeting.make"))}</div>`;
  const isKept = Boolean(sitting.kept);
  return html`<div class="card"><p>${t(isKept ? "trustee.meeting.kept" : "trustee.meeting.open.text")}</p>
    ${keyForm(sitting, "meeting.open", () => sitting.test(), !isKept)}</div>${lost(sitting)}`;
}

/** @param {Sitting} sitting */
function lost(sitting) {
  const election = sitting.missing[0] ?? { status: "draft" };
  // Once the copy is open, the missing keys are known not to be in it.
  const saveAgain = sitting.kept && !sitting.ring ? () => sitting.save(sitting.kept) : undefined;
  return lostView({ own: { status: "enrolled" }, election, lose: () => sitting.lose(), saveAgain });
}

/** A release comes first: the hall waits for it. @param {Sitting} sitting */
function due(sitting) {
  const main = (label, onClick) =>
    html`<div class="actions">${button(label, { kind: "main", busy: sitting.busy, onClick })}</div>`;
  const vote = sitting.votes("enrolled").find(({ id }) => sitting.boards.has(id));
  if (vote) {
    const { title, casts } = sitting.boards.get(vote.id);
    return html`<div class="card"><h2><bdi>${title}</bdi></h2><p>${t("trustee.give.text", { count: casts })}</p>
      ${main(t("trustee.release"), () => sitting.releaseFor(vote))}</div>`;
  }
  if (sitting.missing.length) {
    return html`<div class="card"><p>${t("trustee.meeting.missing")}</p>
      ${keyForm(sitting, "meeting.open", () => sitting.test())}</div>${lost(sitting)}`;
  }
  if (!sitting.votes("invited").length) return notice({ text: t("trustee.meeting.wait") });
  return html`<div class="card"><p>${t("trustee.meeting.enrol.text")}</p>${main(t("trustee.meeting.enrol"), () => sitting.enrol())}</div>`;
}

// @ts-check
// One nomination in full, and the committee's decision on it.

import { detailFields, limitsOf, nomineeCard, profileOf, stateKey } from "../../nominate/profile.mjs";
import { api } from "../../ui/api.mjs";
import { asWritten, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html, nothing } from "../../ui/page.mjs";
import { Form } from "../parts/form.mjs";
import { IN_TAB } from "../parts/keep.mjs";
import { lacksNames, openFirst } from "../parts/names.mjs";
import { Stopped } from "../parts/prompt.mjs";
import { nameIn } from "../roll/proxy-list.mjs";
import { memberKeys, refusalAt } from "./members.mjs";
import { isUnmatched } from "./overview.mjs";
import { paperForm } from "./paper-form.mjs";

/** @import { Nomination } from "../../nominate/profile.mjs" @import { List, Opener } from "./screen.mjs" */

/** @param {import("../desk.mjs").Desk} desk @param {List} list @param {Nomination} nomination */
function card(desk, list, nomination) {
  const { member, left_roll: hasLeft, supporters_left: gone = [] } = nomination;
  const [supporters, needed] = [nomination.supporters ?? [], list.call.supporters];
  const names = (members = supporters) => members.map((own) => nameIn(desk.codes.file, own)).join(", ");
  const count = needed ? t("nominate.supporters", { number: supporters.length, needed }) : t("nominations.proposers");
  const roll = member ? t("nominations.member", { name: names([member]) }) : t("nominations.unmatched");
  const left = names(supporters.filter(({ id }) => gone.includes(id)));
  const facts = html`<p class="hint">${hasLeft ? "" : roll} ${nomination.on_paper ? t("nominations.on_paper") : ""}</p>
    ${needed || names() ? html`<p><strong>${count}</strong> <span class="soft">${asWritten(names())}</span></p>` : nothing}
    ${lacksNames(desk) ? openFirst(desk, async () => {}) : nothing}
    ${hasLeft ? notice({ kind: "warn", text: t("nominations.left") }) : nothing}
    ${left ? notice({ kind: "warn", text: t("nominations.supporters.left", { names: left }) }) : nothing}`;
  return html`<h2>${asWritten(list.call.positions[nomination.position].title || "…")}</h2>
    <ul class="nominees">${nomineeCard(nomination, t(stateKey(nomination, list)), facts)}</ul>`;
}

/** @param {string} id @param {boolean} mayChange @returns {Opener} */
export const verdictForm = (id, mayChange) => (desk, list) => {
  const nomination = list.nominations.find((own) => own.id === id);
  if (!nomination) return null;
  const { state, version, supporter_count: supporters, reason } = nomination;
  const path = `/api/nominations/${desk.election.id}/entries/${id}`;
  const position = list.call.positions[nomination.position];
  const isOffered = mayChange && list.call.order.includes(nomination.position);
  const [stands, waives] = [["consented", "accepted"].includes(state), (supporters ?? 0) < list.call.supporters];
  const mayDecide = isOffered && (stands || state === "rejected");
  const limits = { ...position, details: mayDecide ? limitsOf(position) : [] };
  const details = nomination.confirmed_details ?? nomination.details;
  const initial = { details, member: "", reason: nomination.support_waived ? reason : "" };
  const form = new Form(desk, "", `verdict:${id}`, initial, IN_TAB);
  const answers = () => profileOf(limits, form.values).details;
  const isMailed = desk.mails && nomination.member && !nomination.left_roll;
  const hint = waives ? "nominations.waive.hint" : `nominations.reason.${isMailed ? "hint" : "unmailed"}`;
  const mayMatch = isOffered && isUnmatched(nomination);
  const matchHint =
    desk.mails && list.call.period !== "closed" ? "nominations.match.hint" : "nominations.match.unmailed";
  const view = () => html`${card(desk, list, nomination)}
    ${mayMatch ? form.field("member", { label: t("nominations.match.who"), hint: t(matchHint) }) : nothing}
    ${limits.details.length ? html`<p>${t("nominations.limits.hint")}</p>` : nothing}
    ${detailFields(limits.details, answers(), (change) => form.set(change), list.nominations)}
    ${mayDecide && (stands || waives) ? form.field("reason", { label: t("nominations.reason"), hint: t(hint), lines: true, maxlength: 2000 }) : nothing}`;
  const decide = (/** @type {boolean} */ accept) => async () => {
    const reason = accept && !waives ? "" : form.values.reason;
    if ((waives || !accept) && !reason.trim()) throw new Stopped(t("nominate.empty"), "reason");
    const terms = accept && { details: answers(), waive_support: waives };
    return api.post(`${path}/decision`, { accept, version, reason, ...terms });
  };
  const match = async () => {
    const [member] = await memberKeys(desk, form.values.member, "member");
    if (!member) throw new Stopped(t("nominate.empty"), "member");
    await api.post(`${path}/member`, { member }).catch((error) => Promise.reject(refusalAt(error, "member")));
  };
  /** @type {Opener} */
  const correct = (_, current) => {
    if (mayMatch && form.text("member")) throw new Stopped(t("nominations.match.first"), "member");
    return paperForm(desk, current, id);
  };
  const accepting = state === "accepted" ? limits.details.length > 0 && "save" : waives ? "waive" : "accept";
  const actions = [
    mayMatch ? { label: "match", run: match } : [],
    mayDecide && accepting ? { label: accepting, run: decide(true) } : [],
    isOffered && state !== "withdrawn" ? { label: state === "proposed" ? "consented" : "correct", opens: correct } : [],
    mayDecide && stands ? { label: "reject", run: decide(false), isSecondary: true } : [],
    mayChange && !stands ? { label: "erase", run: () => api.delete(path), isSecondary: true } : [],
  ].flat();
  return { title: "review", form, view, actions };
};

// Members who share a mailbox, and proxies: whose vote this is, and how the next one follows on the same device.

import { api } from "../ui/api.mjs";
import { asWritten, button } from "../ui/components.mjs";
import { parts, t } from "../ui/i18n.mjs";
import { html, nothing } from "../ui/page.mjs";
import { shortId } from "../ui/short-id.mjs";
import { hasBegun, wrong } from "./screens.mjs";

/** @typedef {import("./booth.mjs").Booth} Booth */
/** @typedef {import("../lib/client/store.mjs").Store} Store */

/**
 * One member's part of a store. A recorded vote lasts only as long as this object: whoever comes next has the same login,
 * and the receipt would show them the vote. The device keeps only that it `isCast`.
 * @param {Store} store @param {string} member @returns {Store}
 */
export function storeOf(store, member) {
  const recorded = new Map();
  const own = (name) => `${name} of ${member}`;
  return {
    lasts: store.lasts,
    load: async (name) => recorded.get(name) ?? store.load(own(name)),
    save(name, secrets) {
      if (secrets.recorded) recorded.set(name, secrets);
      else recorded.delete(name);
      return store.save(own(name), secrets.recorded ? { isCast: true } : secrets);
    },
    async remove(name) {
      if (!recorded.delete(name)) await store.remove(own(name));
    },
  };
}

/** The number tells two of the same name apart. @param {{shown: any}} booth */
export function nameOf({ shown }, { id, name, number, email, as_proxy: isHeld }) {
  const isUnique = name && shown.voters.filter((other) => other.name === name).length === 1;
  return isUnique ? name : [name, number].filter(Boolean).join(" · ") || email || (isHeld ? shortId(id) : "");
}

/** Whose ballot this is, in words. @param {{shown: any}} booth */
export function voteOf(booth, member) {
  const name = asWritten(nameOf(booth, member) || api.user?.email || shortId(member.id));
  if (member.as_proxy) return parts("proxy.for", { name });
  return isHolder(booth.shown) ? t("proxy.own") : parts("vote.whose.is", { name });
}

/** Whether all ballots of this login but one are proxies. */
export const isHolder = ({ voters }) => voters.length > 1 && voters.filter((one) => !one.as_proxy).length === 1;

/** @param {Booth} booth */
function whose(booth) {
  const holds = booth.shown.voters.some((one) => one.as_proxy);
  const haveAllFinished = booth.shown.issued === booth.shown.cast;
  const line = (member) => html`<li>
    ${button(holds ? html`<span>${voteOf(booth, member)}</span>` : asWritten(nameOf(booth, member)), { onClick: () => booth.try(() => booth.turnTo(member.id)) })}
    ${hasBegun(member) ? html`<span class="soft">${t(haveAllFinished ? "vote.whose.voted" : "vote.whose.began")}</span>` : nothing}</li>`;
  return html`
    <p class="soft"><bdi>${booth.shown.title}</bdi></p>
    <h1>${t("vote.whose")}</h1>
    <p>${t(holds ? "proxy.whose" : "vote.whose.text")}</p>
    ${wrong(booth.problem)}
    <ul class="members">${booth.shown.voters.map(line)}</ul>
  `;
}

/**
 * With codes alone no server knows the name. The last four characters are checks, and no part of the secret.
 * @param {{code: string}} letter
 */
export const codeEnding = ({ code }) => parts("code.ending", { end: asWritten(code.slice(-4)) });

/** Above every screen of a member's vote. @param {Booth} booth */
export function memberLine(booth) {
  const member = booth.shown?.voters?.find(({ id }) => !booth.member || id === booth.member);
  if (!member) return nothing;
  const mayChange = booth.shown.voters.length > 1 && !["sending", "recorded"].includes(booth.screen);
  const isNameless = booth.letter && booth.shown.voters.length === 1 && !nameOf(booth, member);
  return html`<p class="member"><strong>${isNameless ? codeEnding(booth.letter) : voteOf(booth, member)}</strong>
    ${mayChange ? button(t("vote.whose.other"), { kind: "quiet", onClick: () => booth.try(() => booth.turnTo("")) }) : nothing}</p>`;
}

/** Below it stands the proxy that the member gave. @param {Booth} booth */
const represented = (booth) => html`<p class="soft"><bdi>${booth.shown.title}</bdi></p><h1>${t("proxy.title")}</h1>`;

export const MEMBER_SCREENS = { whose, represented };

// @ts-check
// The copies of meetings that this browser has begun and not finished.

import { asWritten, notice } from "../../ui/components.mjs";
import { t } from "../../ui/i18n.mjs";
import { html } from "../../ui/page.mjs";
import { keep, kept } from "../parts/keep.mjs";
import { address } from "../parts/route.mjs";

/**
 * @typedef {object} UnfinishedCopy
 * @property {string} key The Idempotency-Key, with which the same request finishes it.
 * @property {string} title
 * @property {string} [id] Of the new meeting, once the servers have done their part.
 */

const STORE = "meeting-copies";

/** By the ids of their originals. @returns {Record<string, UnfinishedCopy>} */
const unfinishedCopies = () => kept(STORE) ?? {};

/** @param {string} original @returns {UnfinishedCopy | undefined} */
export const unfinishedCopyOf = (original) => unfinishedCopies()[original];

/** Without a `copy`, it forgets the one that was noted. @param {string} original @param {UnfinishedCopy} [copy] */
export const noteUnfinishedCopy = (original, copy) => keep(STORE, { ...unfinishedCopies(), [original]: copy });

/** Draws a warning for each, with the way to finish it. */
export const unfinishedCopyNotes = () =>
  Object.entries(unfinishedCopies()).map(([original, { title }]) => {
    const text = html`${asWritten(title)}<br /><a href=${address(original, "copy")}>${t("reuse.finish")}</a>`;
    return notice({ kind: "warn", title: t("reuse.unfinished"), text });
  });

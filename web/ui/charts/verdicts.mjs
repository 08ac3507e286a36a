// @ts-check
// A counted vote as a meeting shows it: on the phones, on the wall and at the chair's desk.

import { unopposedView } from "../unopposed.mjs";
import { resultCard, storiesOf } from "./card.mjs";

/**
 * For each question the verdict and the bars, and then the positions that needed no vote.
 * @param {import("../../lib/statements/record.mjs").ResultRecord} record
 */
export const verdictsView = (record) => [...storiesOf(record).map((story) => resultCard(story)), unopposedView(record)];

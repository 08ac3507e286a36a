// @ts-check
// With paper ballots, the count waits for the committee, so that papers which are opened after the deadline still count.

/** The changes to a draft that allow paper ballots. */
export const WITH_PAPER = { paper: true, count_waits: true, counts_at: null };

/** Tells whether its count will wait for the papers. @param {{paper?: boolean, count_waits?: boolean, counts_at?: string | null}} election */
export const waitsForPapers = ({ paper, count_waits: waits, counts_at: time }) => Boolean(paper && waits && !time);

/** Tells whether voting has closed, and the committee has yet to say who voted on paper. @param {{paper?: boolean, count_waits_for?: string | null}} election */
export const awaitsTicks = ({ paper, count_waits_for: reason }) => Boolean(paper) && reason === "organiser";

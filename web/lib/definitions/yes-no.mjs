// @ts-check
// Recognises the Yes/No ballot for a further round's only candidate. See `lone_candidate.py`.

const METHOD = "plurality";
export const NONE_OF_THESE = "None of these";

/**
 * Tells whether a question has that form. Option 0 is then Yes, and option 1 is No.
 * @param {{method?: string, options?: string[], rules?: Record<string, unknown>, write_ins?: number, writeIns?: number}}
 *   question As the API shows it, or as a definition is read.
 */
export function isYesNo({ method, options = [], rules, write_ins: shownWriteIns, writeIns }) {
  const hasAnswers = options.length === 2 && options[1] === NONE_OF_THESE && rules?.none_of_these === 1;
  return method === METHOD && hasAnswers && !(shownWriteIns || writeIns);
}

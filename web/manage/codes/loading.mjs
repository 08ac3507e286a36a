// @ts-check
// Most elections have no voting codes, so the console loads their modules only for one that has.

export const loadCodeTools = () => import("./tools.mjs");

/** @param {{way?: string, organiser_key?: string | null}} election */
export const usesCodes = ({ way, organiser_key: key }) => way !== "mail" || Boolean(key);

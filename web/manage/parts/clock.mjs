// Times as an organiser types them: those of the clock at hand, whose zone is said.

const two = (number) => String(number).padStart(2, "0");

/** What a field for date and time holds, for a time as the API says it; "" for none. */
export function toField(time) {
  if (!time) return "";
  const date = new Date(time);
  const day = [date.getFullYear(), two(date.getMonth() + 1), two(date.getDate())].join("-");
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}`;
}

/** The time for the API, or null while the field is not whole. */
export function fromField(value) {
  const date = new Date(value);
  return value && !Number.isNaN(date.getTime()) ? date.toISOString() : null;
}

/** Whether the clocks skip what a field holds, as when summer time begins. `Date` would take another time instead. @param {string} value */
export function isSkipped(value) {
  const time = fromField(value);
  return time !== null && !value.includes(toField(time).slice(-"MM-DDThh:mm".length));
}

/** As text: a number would be written 2,207. */
export const yearOf = (time) => String(new Date(time).getFullYear());

/** More than a year ahead, which is seldom meant. @param {{closes_at: string | null}} election */
export const closesFarAway = ({ closes_at: closes }) => Date.parse(closes) - Date.now() > 366 * 86_400_000;

/** In a week, at six in the evening. */
export function inAWeek(now = new Date()) {
  const date = new Date(now.getFullYear(), now.getMonth(), now.getDate() + 7, 18);
  return date.toISOString();
}

/**
 * In two weeks at six in the evening, or halfway to the vote's first date if that is sooner.
 * @param {{opens_at: string | null, closes_at: string | null}} election
 */
export function endOfNominations(election, now = new Date()) {
  const daysLeft = (Date.parse(election.opens_at ?? election.closes_at) - now.getTime()) / 86_400_000;
  const days = daysLeft >= 2 ? Math.min(14, Math.floor(daysLeft / 2)) : 14;
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + days, 18).toISOString();
}

/** "America/New York". It has no offset, which may be another on the day that is typed. */
export const zone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll("_", " ");

/** The name of this browser's zone, or "" if it has none that servers know. */
export function ownZone() {
  const { timeZone = "" } = new Intl.DateTimeFormat().resolvedOptions();
  return timeZone.includes("/") && timeZone !== "Etc/Unknown" ? timeZone : "";
}

/** The zones to choose from. Early browsers of 2022 cannot list them. */
export const zoneNames = (chosen) =>
  [...new Set([chosen, ownZone() || "UTC", "UTC", ...(Intl.supportedValuesOf?.("timeZone") ?? [])])].sort();

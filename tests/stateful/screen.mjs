// Reads a page's template as a person would: its lines of text, and what can be tapped.

/** In the place of lit-html. */
export const LIT = {
  html: (strings, ...values) => ({ strings, values }),
  svg: () => "",
  nothing: "",
};

const INLINE = new Set(["a", "bdi", "code", "small", "span"]);
const TOKEN = /<(\/?)([a-z][a-z0-9]*)([^>]*)>|[^<]+/g;
const HANDLER = /@(?:click|change)=#(\d+)/;

function markup(value, handlers) {
  if (Array.isArray(value)) return value.map((part) => markup(part, handlers)).join("");
  if (typeof value === "function") return `#${handlers.push(value) - 1}`;
  if (!value?.strings) return String(value ?? "").replace(/[<>]/g, " ");
  return value.strings.map((text, at) => text + markup(value.values[at], handlers)).join("");
}

/** What is folded away shows only its summary. An alert answers a tap, and is no part of the page's state. */
const hides = (name, attributes) =>
  name === "dialog" || /role=alert/.test(attributes) || (name === "details" && !/open=true/.test(attributes));

export function readScreen(template) {
  const [handlers, controls, open] = [[], [], []];
  let text = "";
  const [main = ""] = markup(template, handlers).match(/<main.*<\/main>/s) ?? [];
  for (const [token, isEnd, name, attributes] of main.matchAll(TOKEN)) {
    const isSummary = open.some((element) => element.name === "summary");
    const isShown = open.filter(({ isHidden }) => isHidden).length <= (isSummary ? 1 : 0);
    if (!name) {
      if (isShown) text += token.replace(/\s+/g, " ");
      continue;
    }
    if (!INLINE.has(name)) text += "\n";
    const handler = handlers[attributes.match(HANDLER)?.[1]];
    if (name === "input" && handler) open.at(-1).handler = handler; // Its label is what is tapped.
    if (isEnd) {
      const closed = open.pop();
      if (closed.handler && isShown) controls.push({ handler: closed.handler, text: text.slice(closed.from).trim() });
    } else if (!attributes.endsWith("/")) {
      open.push({ name, handler, from: text.length, isHidden: hides(name, attributes) });
    }
  }
  const lines = text.split("\n").map((line) => line.replace(/\s+/g, " ").trim());
  return { lines: lines.filter(Boolean), controls };
}

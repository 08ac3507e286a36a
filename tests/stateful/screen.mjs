// Reads a page's template as a person would: its lines of text, its alerts, and what can be tapped or typed into.

/** In the place of lit-html. */
export const LIT = {
  html: (strings, ...values) => ({ strings, values }),
  svg: () => "",
  nothing: "",
};

const INLINE = new Set(["a", "bdi", "code", "small", "span"]);
const TOKEN = /<(\/?)([a-z][a-z0-9]*)([^>]*)>|[^<]+/g;
const HANDLER = /@(?:click|change)=#(\d+)/;
const ALERT = /role=alert/;
const [ID, TYPING, SUBMIT] = [/\sid="?([^\s"]+)/, /@input=#(\d+)/, /@submit=#(\d+)/];

function markup(value, handlers) {
  if (Array.isArray(value)) return value.map((part) => markup(part, handlers)).join("");
  if (typeof value === "function") return `#${handlers.push(value) - 1}`;
  if (!value?.strings) return String(value ?? "").replace(/[<>]/g, " ");
  return value.strings.map((text, at) => text + markup(value.values[at], handlers)).join("");
}

/** What is folded away shows only its summary. An alert answers a tap, and is no part of the page's state. */
const hides = (name, attributes) =>
  name === "dialog" || ALERT.test(attributes) || (name === "details" && !/open=true/.test(attributes));

export function readScreen(template) {
  const [handlers, controls, open, alerts, fields] = [[], [], [], [], {}];
  let text = "";
  const [main = ""] = markup(template, handlers).match(/<main.*<\/main>/s) ?? [];
  for (const [token, isEnd, name, attributes] of main.matchAll(TOKEN)) {
    const isSummary = open.some((element) => element.name === "summary");
    const isShown = open.filter(({ isHidden }) => isHidden).length <= (isSummary ? 1 : 0);
    if (!name) {
      if (isShown) text += token.replace(/\s+/g, " ");
      else if (open.some(({ isAlert }) => isAlert) && token.trim()) alerts.push(token.trim());
      continue;
    }
    if (!INLINE.has(name)) text += "\n";
    const onSubmit = open.find(({ name }) => name === "form")?.onSubmit;
    const handler = /type=submit/.test(attributes) ? onSubmit : handlers[attributes.match(HANDLER)?.[1]];
    if (name === "input" && handler) open.at(-1).handler = handler; // Its label is what is tapped.
    const [id, onInput] = [attributes.match(ID)?.[1], handlers[attributes.match(TYPING)?.[1]]];
    if (onInput) fields[id] = { onInput, onSubmit };
    if (isEnd) {
      const closed = open.pop();
      if (closed.handler && isShown)
        controls.push({ id: closed.id, handler: closed.handler, text: text.slice(closed.from).trim() });
    } else if (!attributes.endsWith("/")) {
      open.push({
        name,
        id,
        handler,
        onSubmit: handlers[attributes.match(SUBMIT)?.[1]],
        from: text.length,
        isHidden: hides(name, attributes),
        isAlert: ALERT.test(attributes),
      });
    }
  }
  const lines = text.split("\n").map((line) => line.replace(/\s+/g, " ").trim());
  return { lines: lines.filter(Boolean), alerts, controls, fields };
}

// What happens in an election, as it happens.

import { api } from "../../ui/api.mjs";

const AGAIN_MS = 4000;

/**
 * The events of the election at `path`. An EventSource can show no login, so where it is refused, as by a server that
 * keeps its log for members, the same events are made by asking again and again.
 * @returns {Pick<EventSource, "addEventListener" | "close">}
 */
export function eventsOf(path) {
  const source = new EventSource(`${path}/events`);
  const told = new Map();
  let timer;
  const look = async () => {
    const election = await api.get(path).catch(() => null);
    for (const [name, state] of Object.entries(election ? statesOf(election) : {})) {
      const data = JSON.stringify(state);
      if (timer && told.get(name) !== data) source.dispatchEvent(new MessageEvent(name, { data }));
      told.set(name, data);
    }
  };
  source.addEventListener("error", () => {
    if (source.readyState === EventSource.CLOSED) timer ??= setInterval(look, AGAIN_MS);
  });
  const close = () => {
    source.close();
    clearInterval(timer);
    timer = 0;
  };
  return { addEventListener: source.addEventListener.bind(source), close };
}

const statesOf = ({ status, keys_missing: missing, published, opened, roll_size: roll, issued, cast, on_paper }) => ({
  status: { status },
  keys: { missing },
  counting: { published, opened },
  turnout: { roll, issued, cast, on_paper },
});

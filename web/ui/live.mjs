// A meeting as it goes on (docs/reference/api-meetings.md), for as long as the page likes and whatever the network does.

import { send, serverSentEvents } from "../lib/client/nodes.mjs";
import { api, Refused } from "./api.mjs";

/** A node says the time every ten seconds. */
const BEAT_MS = 10_000;
const SILENCE_MS = 2.5 * BEAT_MS;
const WAITS_MS = [1000, 2000, 4000, 8000];

/** Up to so long, and longer after each failure: a hall that lost its network does not come back all at once. */
export const pauseMs = (failures) => Math.random() * WAITS_MS[Math.min(failures, WAITS_MS.length - 1)];

/**
 * Tells each event when it has changed. Nothing in them is proven. Returns what ends it.
 * @param {string} meeting
 * @param {(name: string, fields: any) => void} onEvent
 * @param {(isLive: boolean, refusal?: Refused) => void} [onLink] Not live: it has failed twice. A refusal ends it.
 * @param {string} [route] The stream's name, with its query.
 */
export function follow(meeting, onEvent, onLink = () => {}, route = "events") {
  const path = `/api/meetings/${meeting}/${route}`;
  const [told, ended] = [new Map(), new AbortController()];
  let [stream, heardAt, failures, isLive, hurry] = [new AbortController(), 0, 0, false, () => {}];

  const hear = (name, data) => {
    [heardAt, failures] = [Date.now(), 0];
    if (!isLive) onLink(true);
    isLive = true;
    if (told.get(name) === data || ended.signal.aborted) return;
    told.set(name, data);
    onEvent(name, JSON.parse(data));
  };
  /** Timers stand still in a locked phone, and its stream dies without a word. */
  const wake = () => {
    if (Date.now() - heardAt > 1.2 * BEAT_MS) stream.abort();
    hurry();
  };
  const watch = setInterval(() => Date.now() - heardAt > SILENCE_MS && stream.abort(), 1000);
  document.addEventListener("visibilitychange", () => document.hidden || wake(), { signal: ended.signal });
  addEventListener("online", () => setTimeout(wake, pauseMs(0)), { signal: ended.signal });
  const end = () => {
    clearInterval(watch);
    ended.abort();
    stream.abort();
  };

  (async () => {
    for (let turn = 0; !ended.signal.aborted;) {
      [stream, heardAt] = [new AbortController(), Date.now()];
      try {
        await listen(api.nodes[turn % api.nodes.length], path, stream.signal, hear);
      } catch (error) {
        if (ended.signal.aborted) return;
        if (error instanceof Refused) {
          end();
          return onLink(false, error);
        }
        // The same node gets a second try: mostly the network was away.
        if (++failures > 1) {
          [turn, isLive] = [turn + 1, false];
          onLink(false);
        }
      }
      await new Promise((go) => {
        hurry = () => go(undefined);
        setTimeout(go, pauseMs(Math.max(0, failures - 1)));
      });
    }
  })();
  return end;
}

/** One stream, to its end. An EventSource could send no token. */
async function listen(node, path, signal, hear) {
  const token = await api.accessToken();
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const response = await send([node], path, { headers, signal });
  for await (const messages of serverSentEvents(response)) {
    for (const { id, event, data } of messages) {
      api.noteIndex(Number(id)); // What the page reads because of an event must not be older.
      // Apart from this loop, so that a fault of the page is not taken for one of the network.
      if (event) queueMicrotask(() => hear(event, data));
    }
  }
}

/**
 * Makes a function that has `read` run once more. Readings do not overlap, so an older answer never replaces a newer one.
 * @template T @param {() => Promise<T>} read @returns {() => Promise<T>}
 */
export function oneAtATime(read) {
  let [running, queued] = [Promise.resolve(), null];
  return () => {
    queued ??= running.then(() => {
      queued = null;
      return read();
    });
    running = queued.catch(() => {});
    return queued;
  };
}

// Subscribes to the network's event stream. The browser reconnects by itself, but gives up if a response is not a
// stream; this module then reopens it with exponential backoff.

const LONGEST_PAUSE = 15_000;

/** Returns how many milliseconds to wait before the next attempt. */
export const pauseBefore = (attempt) => Math.min(LONGEST_PAUSE, 1000 * 2 ** Math.min(attempt, 10));

/** Opens the event stream, and returns a function that closes it. */
export function follow(onEvent, onLost, browser = globalThis) {
  let attempt = 0;
  let stream, retry;
  open();
  return () => {
    browser.clearTimeout(retry);
    stream.close();
  };

  function open() {
    stream = new browser.EventSource('/api/v1/events');
    stream.onopen = () => (attempt = 0);
    stream.onmessage = (message) => onEvent(JSON.parse(message.data));
    stream.onerror = () => {
      onLost();
      if (stream.readyState === 2) retry = browser.setTimeout(open, pauseBefore(attempt++));
    };
  }
}

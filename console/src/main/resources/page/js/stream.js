// Follows the network's event stream. After a break the browser reconnects by itself. It gives up when the answer
// is not a stream; then this module opens a new one, and waits longer each time.

const LONGEST_PAUSE = 15_000;

/** Returns how many milliseconds to wait before the next attempt. */
export const pauseBefore = (attempt) => Math.min(LONGEST_PAUSE, 1000 * 2 ** Math.min(attempt, 10));

/** Returns the function that stops it. */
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

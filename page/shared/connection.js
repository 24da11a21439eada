// The WebSocket to the server. It connects again by itself, and the server then sends everything again.
import { notice } from "./dom.js";
import { say } from "./translations.js";

const PING_MILLIS = 5000;

export class Connection {
  #socket;
  #handlers = [];

  /** Each member of `handlers` takes the value and the time of the messages of its type. */
  on(handlers) {
    this.#handlers.push(handlers);
  }

  send(type, value) {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify({ type, value }));
  }

  /** `credentials` gives the first message of each connection. */
  open(credentials) {
    const socket = (this.#socket = new WebSocket(location.origin.replace("http", "ws")));
    // A network that drops packets closes nothing, so silence counts as a loss too.
    let unanswered = 0;
    const pings = setInterval(() => (unanswered++ > 2 ? socket.onclose() : this.send("ping")), PING_MILLIS);
    const end = (reason) => {
      clearInterval(pings);
      socket.onclose = socket.onmessage = null;
      socket.close();
      notice(reason);
    };
    socket.onopen = () => socket.send(JSON.stringify(credentials()));
    socket.onclose = () => {
      end(say("No connection to Kubarium. Trying again… If it is running, reload this page."));
      setTimeout(() => this.open(credentials), 1000);
    };
    socket.onmessage = ({ data }) => {
      unanswered = 0;
      const { type, value, at } = JSON.parse(data);
      if (type === "refused" || type === "replaced") end(value);
      if (type === "welcome") notice("");
      for (const handlers of this.#handlers) handlers[type]?.(value, at);
    };
  }
}

/**
 * The key after the # of the address. It is taken out of the address bar, which a projector shows.
 * In `localStorage` it also serves other tabs.
 */
export function keyFromAddress(storage = sessionStorage) {
  const hasKey = () => /^#[^=]+$/.test(location.hash);
  onhashchange = () => hasKey() && location.reload();
  if (hasKey()) {
    // `storage.key` is a method, not an item.
    storage.setItem("key", location.hash.slice(1));
    history.replaceState(null, "", location.pathname);
  }
  return { key: storage.getItem("key") ?? "" };
}

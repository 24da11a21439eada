// A seat's terminal, drawn by the xterm.js of the server's machine.
import { $ } from "./dom.js";
import modules from "./xterm-modules.js";

const SCROLL_BAR_PIXELS = 16;
const loaded = {};

/** Runs one of xterm.js's CommonJS modules. */
function load(path) {
  if (!loaded[path]) {
    const module = (loaded[path] = { exports: {} });
    modules[path]((name) => load(new URL(name, `file:${path}`).pathname), module, module.exports);
  }
  return loaded[path].exports;
}

function theme() {
  const style = getComputedStyle(document.body);
  const [background, foreground, green, yellow, red, blue] = ["card", "ink", "good", "wait", "bad", "accent"]
    .map((name) => style.getPropertyValue(`--${name}`).trim());
  return { background, foreground, green, yellow, red, blue, cyan: blue, cursor: foreground, selection: "#8886" };
}

/** Opens the terminal in #terminal, which must be visible. The teacher's only shows. */
export function openTerminal(connection, isOwn) {
  const Terminal = load("/xterm");
  const terminal = new Terminal({
    rendererType: "dom", fontFamily: "DejaVu Sans Mono, Menlo, Consolas, monospace", fontSize: innerWidth < 600 ? 12 : 14,
    scrollback: 3000, disableStdin: !isOwn, drawBoldTextInBrightColors: false, theme: theme(),
  });
  terminal.open($("#terminal"));
  // Otherwise Shift+Tab stops at these elements, which give the focus back to the terminal.
  for (const element of [terminal.element, $(".xterm-viewport")]) element.tabIndex = -1;
  addEventListener("theme", () => terminal.setOption("theme", theme()));
  // The browser keeps the keys that move the focus, paste, and copy a selection.
  terminal.attachCustomKeyEventHandler(({ key, shiftKey, ctrlKey }) =>
    isOwn && !(key === "Tab" && shiftKey) && !(ctrlKey && (key === "v" || (key === "c" && terminal.hasSelection()))));
  const decoder = new TextDecoder();
  connection.on({
    seat: () => terminal.reset(),
    output: (bytes) => terminal.write(decoder.decode(bytes, { stream: true })),
    size: ({ columns, rows }) => isOwn || terminal.resize(columns, rows),
  });
  if (isOwn) control(terminal, connection);
  return terminal;
}

function control(terminal, connection) {
  const fit = () => {
    if (!$("#terminal").offsetWidth) return;
    const [room, cell] = [getComputedStyle($("#terminal")), $(".xterm-char-measure-element").getBoundingClientRect()];
    terminal.resize(
      Math.floor((parseFloat(room.width) - SCROLL_BAR_PIXELS) / cell.width),
      Math.floor(parseFloat(room.height) / Math.ceil(cell.height)));
    terminal.scrollToBottom();
    connection.send("size", { columns: terminal.cols, rows: terminal.rows });
  };
  new ResizeObserver(fit).observe($("#terminal"));
  connection.on({ seat: fit });
  terminal.on("data", (keys) => {
    for (const piece of keys.match(/.{1,4000}/gsu) ?? []) connection.send("keys", piece);
  });
}

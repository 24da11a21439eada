// The presenter's page: a lab, one slide for each key. Its deck comes from `demo --html`, `demo --page` or a class.
import { cardOf, resultOf } from "./cards.js";
import { Connection, keyFromAddress } from "./connection.js";
import { Detour } from "./detour.js";
import { $, el, notice, update } from "./dom.js";
import { usePictures } from "./markdown.js";
import { deck as ownDeck } from "./settings.js";
import { slidesOf } from "./slides.js";
import { Wall } from "./wall.js";
import { say, translate } from "./words.js";

/** @typedef {import("./messages.js").Move} Move */

/** @type {Record<string, Move>} A presenter's remote sends the page keys. */
const KEYS = {
  " ": "next",
  Enter: "next",
  ArrowRight: "next",
  ArrowDown: "next",
  PageDown: "next",
  ArrowLeft: "back",
  ArrowUp: "back",
  PageUp: "back",
  "Shift ArrowRight": "laterStep",
  "Shift ArrowLeft": "earlierStep",
  Home: "title",
  n: "command",
  t: "detour",
  f: "screen",
};

translate();
const connection = new Connection();
/** @type {import("./messages.js").Link} */
const link = connection;
const wall = new Wall();
const detour = new Detour(link, wall, show);
$("#wall").append(wall.element);
/** @type {import("./messages.js").Deck | undefined} */
let deck;
/** @type {import("./slides.js").Slide[]} */
let slides = [];
let place = 0;
/** @type {import("./messages.js").Spread | null} */
let spread = null;
let code = "";

/** @returns {{lab?: import("./messages.js").LabKey, order?: import("./messages.js").Order, place?: number}} What this tab showed before a reload. */
const remembered = () => JSON.parse(sessionStorage.presented ?? "{}");
const isLive = () => !ownDeck && !deck?.order;

/** @param {import("./messages.js").Deck | null} value */
function takeDeck(value) {
  if (!value) {
    delete sessionStorage.presented;
    return location.reload();
  }
  const before = remembered();
  deck = value;
  slides = slidesOf(deck, !!deck.order);
  usePictures(deck.pictures);
  document.title = `Kubarium: ${deck.title}`;
  $("#own").hidden = !isLive();
  const isSame = before.lab === deck.lab && before.order?.id === deck.order?.id;
  const asked = slides.findIndex((slide) => slide.kind === "question" && slide.question === deck?.order?.question);
  go(isSame ? (before.place ?? 0) : asked);
}

/** @param {number} index */
function go(index) {
  place = Math.max(0, Math.min(index, slides.length - 1));
  sessionStorage.presented = JSON.stringify({ lab: deck?.lab, order: deck?.order, place });
  if (deck?.order) link.send("ask", slides[place].poll ?? null);
  if (!detour.isOn) show();
}

function notes() {
  const keys = say("Space or Page Down goes on. n goes to the next command, and f fills the screen.");
  if (deck?.order)
    return [code ? say("Join at {0} with code {1}", location.origin, code) : say("Join at {0}", location.origin), keys];
  return isLive() ? [keys, say("t lets you type a command of your own.")] : [keys];
}

function showCard() {
  const slide = slides[place];
  if (!deck) return;
  // The spread of the slide before may still be on its way out.
  const own = spread?.phase === slide.poll?.phase ? spread : null;
  update($("#card"), cardOf(slide, deck, { spread: own, notes: notes() }));
}

function show() {
  if (!deck) return;
  const [slide, { steps, label }] = [slides[place], deck];
  const asked = slides.slice(place).find(({ kind }) => kind === "question" || kind === "spread");
  const isHidden = asked?.step === slide.step && "question" in asked && deck.questions[asked.question].hidesMap;
  document.body.dataset.slide = slide.kind;
  document.body.classList.toggle("mapless", isHidden || slide.kind === "block");
  wall.show(deck.scenes[slide.scene], { hop: slide.kind === "hop" ? slide.hop : undefined });
  const where =
    slide.kind === "title" || slide.step >= steps ? "" : ` · ${say("step {0} of {1}", slide.step + 1, steps)}`;
  $("#place").textContent = say("Lab {0}", label) + where;
  showCard();
  update($("#result"), slide.kind === "command" ? resultOf(slide.command) : []);
  $("#result").scrollTop = 0;
  placeResult(slide.kind === "command" ? slide.command.output : null);
  $("#card").scrollTop = 0;
  markRest();
  const dashes = Array.from({ length: steps }, (_, step) =>
    el(`button.${step < slide.step ? "done" : step === slide.step && place > 0 ? "open" : ""}`, {
      title: say("step {0} of {1}", step + 1, steps),
      tabIndex: -1,
      onclick: () => detour.hasKeys || go(startOf(step)),
    }),
  );
  update($("#steps"), dashes);
}

/**
 * A short result without columns stands beside the map, which then stays whole. Any other takes the whole width.
 * @param {string | null} output
 */
function placeResult(output) {
  const { classList } = document.body;
  classList.toggle("beside", output !== null && !/\S(\t| {2,})\S/.test(output));
  if (hasRest($("#result"))) classList.remove("beside");
}

/** @param {number} step */
function startOf(step) {
  const index = slides.findIndex((slide) => slide.kind !== "title" && slide.step >= step);
  return index < 0 ? slides.length - 1 : index;
}

/** @type {(box: HTMLElement) => boolean} */
const hasRest = (box) => box.scrollHeight - box.scrollTop - box.clientHeight > 0.01 * innerHeight;

function markRest() {
  $("#rest").hidden = !hasRest(scroller());
}

/** @returns {HTMLElement} The part of the slide that may not fit the screen. */
const scroller = () => $(detour.isOn || slides[place]?.kind === "command" ? "#result" : "#card");

/**
 * Shows the next or the last screenful of a slide that is too long; returns false if there is none.
 * @param {1 | -1} direction
 */
function turnPage(direction) {
  const box = scroller();
  const hasMore = direction > 0 ? hasRest(box) : box.scrollTop > 0;
  if (hasMore) box.scrollBy(0, direction * 0.85 * box.clientHeight);
  return hasMore;
}

/** @param {Move} name */
function move(name) {
  if (name === "screen")
    return void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());
  if (!deck) return;
  const { step, played } = slides[place];
  if (detour.hasKeys) {
    const direction = name === "next" ? 1 : name === "back" ? -1 : 0;
    if (name === "detour") detour.end();
    else if (direction && !turnPage(direction)) wall.player.step(direction);
  } else if (name === "next" || name === "space") {
    if (!turnPage(1)) go(place + 1);
  } else if (name === "back") {
    if (!turnPage(-1)) go(place - 1);
  } else if (name === "command") {
    // A question is not passed by accident.
    go(
      slides.findIndex(
        ({ kind }, index) => (index > place && ["command", "question", "answer"].includes(kind)) || kind === "end",
      ),
    );
  } else if (name === "laterStep") go(startOf(step + 1));
  else if (name === "earlierStep") go(place > startOf(step) ? startOf(step) : step > 0 ? startOf(step - 1) : 0);
  else if (name === "title") go(0);
  else if (isLive()) detour.start(played);
  else notice(say("This page has no cluster. For commands of your own, run kubarium demo {0} --page.", deck.label));
}

addEventListener("keydown", (event) => {
  const { key, shiftKey, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
  const isPageKey = key === "PageDown" || key === "PageUp";
  const isInControl = target instanceof Element && target.closest("input, select, button:focus-visible");
  const name = key === "Escape" && detour.hasKeys ? "detour" : KEYS[shiftKey ? `Shift ${key}` : key];
  if (!name || (isInControl && !isPageKey && key !== "Escape")) return;
  event.preventDefault();
  notice("");
  move(name);
});
// A button that kept the focus after a click would take the space bar.
addEventListener("click", ({ detail, target }) => {
  if (detail === 0 || !(target instanceof Element) || target.closest("select")) return;
  target.closest("button")?.blur();
  if (detour.hasKeys && getSelection()?.isCollapsed) $("#line input").focus();
});
$("#back").onclick = () => move("back");
$("#next").onclick = () => move("next");
$("#own").onclick = () => move("detour");
$("#result").onscroll = $("#card").onscroll = window.onresize = markRest;
new MutationObserver(markRest).observe($("#result"), { childList: true });

link.on({
  welcome(value) {
    code = value.code ?? "";
  },
  deck: takeDeck,
  demo: move,
  spread(value) {
    spread = value;
    showCard();
    markRest();
  },
});
if (ownDeck) takeDeck(ownDeck);
else connection.open(() => ({ ...keyFromAddress(), isProjector: true, order: remembered().order }));

// The map in the presenter's page. Its texts keep a size that the last row can read, so a map is flattened to fit
// the screen. One that is too tall for that scrolls to each hop.
import { el, update } from "./dom.js";
import { FilmPlayer } from "./film.js";
import { draw } from "./lanes.js";
import { enlargeTexts } from "./shapes.js";
import { prefersStillness, Sheet } from "./sheet.js";

/** The size of the smallest text, in a drawing's own unit. `presenter.css` makes it 3 % of the screen's height. */
const SMALLEST = 14;
/** To how much of its height a map may be flattened, and the distance of two lines that this takes. */
const [FLATTEST, LEADING] = [0.72, 16.5];

export class Wall {
  #sheet = new Sheet();
  #figures = el("div.figures");
  player = new FilmPlayer(this.#sheet, () => this.#follow());
  element = el("div.canvas", this.#sheet.element, this.#figures);

  constructor() {
    enlargeTexts(SMALLEST, LEADING);
    this.#sheet.element.setAttribute("preserveAspectRatio", "none");
    new ResizeObserver(() => this.#follow()).observe(this.element);
  }

  /**
   * Shows `scene` at the hop with the key `hop`, or else as it is in the end. With `plays`, its new hops play by themselves.
   * @param {import("./messages.js").Scene} scene
   * @param {{hop?: string, plays?: boolean}} [how]
   */
  show({ drawing, refusal, figures }, { hop, plays } = {}) {
    this.element.classList.toggle("blank", !drawing);
    update(this.#figures, refusal ? [el("p.empty", refusal)] : draw(figures ?? []));
    if (!drawing) this.player.clear();
    else if (plays) this.player.show(drawing, true);
    else this.player.showHop(drawing, hop ?? null);
    if (!drawing) this.element.scrollTop = this.element.scrollHeight;
  }

  #flatten() {
    const map = this.#sheet.element;
    const { width, height } = map.viewBox.baseVal ?? {};
    if (!width || !map.clientWidth) return;
    const natural = (map.clientWidth * height) / width;
    const share = Math.max(FLATTEST, Math.min(1, this.element.clientHeight / natural));
    map.style.setProperty("--flat", String(share));
    map.style.setProperty("--height", `${Math.floor(natural * share)}px`);
  }

  /** Scrolls as little as brings the tokens, and then also the shapes that act, into view. */
  #follow() {
    const { element } = this;
    const { hop } = this.player;
    this.#flatten();
    if (element.classList.contains("blank")) element.scrollTop = element.scrollHeight;
    if (!hop) return;
    const scale = this.#sheet.element.getScreenCTM()?.d ?? 1;
    const spans = [
      ...this.#sheet.shapes.flatMap(({ id, box }) => (box && hop.lit.includes(id) ? [[box[1], box[1] + box[3]]] : [])),
      ...hop.flights.map(({ rest }) => [rest[1], rest[1]]),
    ];
    const margin = 30 * scale;
    const top = spans.reduce(
      (top, [from, to]) => Math.min(Math.max(top, to * scale + margin - element.clientHeight), from * scale - margin),
      element.scrollTop,
    );
    element.scrollTo({ top, behavior: prefersStillness() ? "instant" : "smooth" });
  }
}

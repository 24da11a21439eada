// Lets the chips of a scene glide from where they were to where they are.

const GLIDE = { duration: 400, easing: "cubic-bezier(.2, .7, .2, 1)" };

/**
 * @param {HTMLElement} parent
 * @param {() => void} change
 */
export function withMotion(parent, change) {
  const chips = () => /** @type {HTMLButtonElement[]} */ ([...parent.querySelectorAll("button.chip")]);
  const before = new Map(chips().map((chip) => [chip.value, chip.getBoundingClientRect()]));
  change();
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  for (const chip of chips()) {
    const [old, now] = [before.get(chip.value), chip.getBoundingClientRect()];
    if (!old || (old.x === now.x && old.y === now.y)) continue;
    chip.animate({ transform: [`translate(${old.x - now.x}px, ${old.y - now.y}px)`, "none"] }, GLIDE);
  }
}

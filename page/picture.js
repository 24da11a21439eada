// The picture and its clock. Every state of every part is kept with its time, so the slider can show
// any moment; only "Go on from here" changes the cluster.
import { $, el, update } from "./dom.js";
import * as drawings from "./drawings.js";

const PARTS = ["request", "raft", "nodes", "traffic"];

export function showPicture(connection, mayControl) {
  let states = [];
  let clock = null;
  // The moment that the slider shows; null follows the cluster.
  let moment = null;
  let isDue = false;

  const button = (label, onclick) => el("button", { onclick }, label);
  const show = (wanted) => {
    moment = wanted;
    redraw();
  };
  const ask = (type, value) => {
    connection.send(type, value);
    show(null);
  };
  const speeds = [["Pause", 0], ["Slower", 0.2], ["Run", 1]].map(([label, speed]) =>
    el("button", { speed, onclick: () => ask("speed", speed) }, label));
  const controls = el("span.row", speeds, button("Step", () => ask("step")));
  const slider = el("input", { type: "range", ariaLabel: "Moment of the session", step: 100 });
  slider.oninput = () => show(+slider.value + 100 > +slider.max ? null : +slider.value);
  const time = el("time");
  const rewind = button("Go on from here", () => ask("rewind", moment));
  const past = el("p.banner", "This is the past.", button("Back to now", () => show(null)), rewind);
  const sections = PARTS.map((part) => el(`section.${part}`));
  $("#picture").append(el("div.clock", el("div.row", controls, slider, time), past), ...sections);

  function drawClock(at) {
    Object.assign(slider, { min: clock.start, max: clock.now, value: at });
    slider.ariaValueText = time.textContent = new Date(at + 1000 * clock.zone).toISOString().slice(11, 19);
    controls.hidden = !mayControl || clock.speed === null;
    rewind.hidden = !mayControl || !clock.canRewind;
    past.hidden = moment === null;
    for (const control of speeds) control.ariaPressed = control.speed === clock.speed;
  }

  function draw() {
    isDue = false;
    if (!clock) return;
    drawClock(moment ?? clock.now);
    PARTS.forEach((part, index) => {
      const own = states.filter((state) => state.part === part);
      const state = own.findLast((state) => state.at <= (moment ?? Infinity)) ?? own[0];
      update(sections[index], state ? drawings[part](state.value, redraw) : []);
    });
  }

  function redraw() {
    if (!isDue) requestAnimationFrame(draw);
    isDue = true;
  }

  function forget(_, at = 0) {
    states = states.filter((state) => state.at <= at);
    show(null);
  }

  for (const part of PARTS) {
    connection.on({
      [part](value, at) {
        states.push({ part, value, at });
        redraw();
      },
    });
  }
  connection.on({
    seat: forget,
    forget,
    clock(value) {
      clock = value;
      redraw();
    },
  });
}

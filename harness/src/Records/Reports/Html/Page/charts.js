import { app, look, watch } from "./app.js";
import { element, place } from "./element.js";
import { lanes } from "./lanes.js";
import { nodeLegend } from "./nodes.js";
import { operations } from "./operations.js";
import { overview } from "./overview.js";
import { followPointer } from "./pointer.js";
import { rates } from "./rates.js";
import { resourceParts, resources } from "./resources.js";
import { pan, zoom } from "./scale.js";
import { placeOf } from "./select.js";
import { moment, plural } from "./words.js";

export const Modes = { latency: "Latency", calls: "Calls", keys: "Keys" };
const Surfaces = [overview, lanes, rates, resources, operations];

/** Builds the charts, which share one axis of time, and keeps them drawn. */
export function buildCharts() {
  const step = (label, text, next) => element("button", { type: "button", class: "quiet", "aria-label": label, title: label, onclick: () => look(next()) }, text);
  const { chart, chooser } = resourceParts();
  place("charts",
    overview.canvas, lanes.canvas, nodeLegend(), rates.canvas, ...chart,
    element("div", { class: "bar" },
      element("div", { class: "modes", role: "group", "aria-label": "How operations are arranged" },
        Object.entries(Modes).map(([mode, name]) => element("button", { type: "button", "data-mode": mode, onclick: () => look({ mode }) }, name))),
      ...chooser,
      element("span", { class: "window", id: "window" }),
      step("Earlier", "←", () => pan(-0.5)), step("Later", "→", () => pan(0.5)), step("Zoom in", "+", () => zoom(0.5)), step("Zoom out", "−", () => zoom(2)),
      step("Whole run", "Whole run", () => ({ from: 0, to: app.end }))),
    element("div", { class: "fill" }, operations.canvas, element("p", { id: "none", class: "soft", hidden: true }, "No operation in this time range matches the filters.")),
    element("div", { id: "cursor", hidden: true }));
  Surfaces.forEach(followPointer);
  watch(draw);
  new ResizeObserver(() => look({})).observe(document.getElementById("charts"));
}

export function draw() {
  Surfaces.forEach(surface => surface.render());
  const { from, to, mode } = app.view, shown = placeOf(app.chosen.all, to) - placeOf(app.chosen.all, from);
  document.getElementById("window").textContent = `${moment(from, to - from)} – ${moment(to, to - from)}, ${plural(shown, "operation")}`;
  document.getElementById("none").hidden = shown > 0;
  for (const button of document.querySelectorAll("[data-mode]"))
    button.setAttribute("aria-pressed", button.dataset.mode === mode);
}

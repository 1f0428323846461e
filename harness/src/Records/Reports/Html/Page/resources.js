// @ts-check
import { app, look } from "./app.js";
import { element } from "./element.js";
import { Surface } from "./surface.js";
import { colors } from "./theme.js";

/** @typedef {{ name: string, node: string, points: [number, number][] }} Series */
/** @typedef {{ left: number, width: number, surface: Surface }} Area */

const Height = 72;
const Pens = ["accent", "leader", "ink"];
const Dashes = [[], [6, 3], [2, 2]];

/** @returns {Series[]} */
const allSeries = () => /** @type {any} */ (app.content).resources;
let shown = "";

/** One resource of every node, on the time axis of the faults. */
export const resources = new Surface("Resource use of each node", () => Height, draw);

/** The chart, and the list that chooses its resource. A run without samples has neither. */
export function resourceParts() {
  const names = [...new Set(allSeries().map(series => series.name))];
  if (!names.length)
    return { chart: [], chooser: [] };
  shown = names[0];
  const onchange = (/** @type {Event} */ event) => {
    shown = /** @type {HTMLSelectElement} */ (event.target).value;
    look({});
  };
  const options = names.map(name => element("option", {}, name));
  return { chart: [resources.canvas], chooser: [element("select", { "aria-label": "Resource", onchange }, options)] };
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {Area} area
 */
function draw(context, area) {
  const palette = /** @type {Record<string, string>} */ (colors), { from, to } = /** @type {any} */ (app.view);
  const lines = allSeries().filter(series => series.name === shown).sort((a, b) => a.node.localeCompare(b.node));
  const top = lines.flatMap(series => series.points).reduce((most, [, value]) => Math.max(most, value), 1);
  context.fillStyle = palette.line;
  context.fillRect(area.left, Height - 6, area.width, 1);
  context.fillStyle = palette.soft;
  context.fillText(String(top), 0, 9);
  context.fillText(shown, 0, 23, area.left - 4);
  lines.forEach(({ node, points }, number) => {
    context.save();
    context.fillStyle = context.strokeStyle = palette[Pens[number % Pens.length]];
    context.fillText(node, number % 3 * 18, 38 + Math.floor(number / 3) * 12);
    context.beginPath();
    context.rect(area.left, 0, area.width, Height);
    context.clip();
    context.beginPath();
    for (const [time, value] of points.filter((_, index) =>
      !(points[index + 1]?.[0] < from || points[index - 1]?.[0] > to))) {
      const x = area.left + (time - from) / (to - from) * area.width, y = Height - 6 - value / top * (Height - 14);
      context.lineTo(x, y);
      context.fillRect(x - 1, y - 1, 2, 2);
      area.surface.spots.push({ x: x - 3, y: y - 5, width: 6, height: 10, title: `${node}: ${value}`, text: shown });
    }
    context.setLineDash(Dashes[Math.floor(number / Pens.length)]);
    context.stroke();
    context.restore();
  });
}

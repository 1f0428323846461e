import { app } from "./app.js";
import { element } from "./element.js";
import { colors } from "./theme.js";
import { placeAt } from "./scale.js";
import { fitText } from "./surface.js";
import { moment } from "./words.js";

/** Stripes need so many pixels to be seen. */
const Striped = 8;

const Names = {
  leader: "leader", down: "down", paused: "paused", hindered: "degraded", refused: "stopped, no violation", halted: "halted, a violation",
};

/** What the colours in the rows of the nodes mean, as far as this run has them. */
export function nodeLegend() {
  const used = Object.entries(Names).filter(([state]) => app.content.spans.some(span => span.state === state));
  return element("p", { class: "legend" }, [...used, ["accent", "disk captured"]].map(([state, name]) =>
    element("span", { class: `is-${state}`, style: `--mark: var(--${state})` }, name)));
}

/** One node: a line while it leads, blocks while something is wrong, small squares where its disk was captured. */
export function drawNode(context, area, node, y, height) {
  context.fillStyle = colors.ink;
  context.fillText(node, 0, y + height / 2);
  context.fillStyle = colors.line;
  context.fillRect(area.left, y + height / 2, area.width, 1);
  const spans = app.content.spans.filter(span => span.node === node && (span.to ?? app.end) >= app.view.from && span.from <= app.view.to);
  const troubles = spans.filter(span => span.state !== "leader");
  for (const span of spans.filter(span => span.state === "leader"))
    drawSpan(context, area, span, y, height, troubles);
  for (const span of troubles)
    drawSpan(context, area, span, y, height);
  for (const event of app.content.events) {
    if (event.kind === "capture" && event.nodes.includes(node) && event.at >= app.view.from && event.at <= app.view.to)
      drawCapture(context, area, event, y, height);
  }
}

function drawSpan(context, area, span, y, height, troubles) {
  const to = span.to ?? app.end;
  const x = placeAt(span.from, area), width = Math.max(2, placeAt(to, area) - x);
  const isLeader = span.state === "leader";
  const line = span.group ? y + 4 * span.group : y + height / 2 - 1;
  const [top, tall] = isLeader ? [line, span.group ? 3 : 4] : [y + 3, height - 6];
  const isPlain = !["paused", "hindered"].includes(span.state) || width < Striped;
  context.fillStyle = isPlain ? colors[span.state] : hatch(context, colors[span.state]);
  context.fillRect(x, top, width, tall);
  if (isLeader && !span.group)
    nameLeader(context, area, x, y, width, height, troubles);
  else if (!isLeader)
    nameSpan(context, span, x, y, width, height);
  const title = isLeader ? `${span.node}: ${span.text}` : `${span.node} ${Names[span.state]}: ${span.text}`;
  const about = isLeader && !span.group ? ", according to its log, which has a resolution of one second" : "";
  const recovery = app.content.events.find(event => event.at === span.from && event.recovery)?.recovery;
  area.surface.spots.push({ x, y: isLeader ? top - (span.group ? 0 : 2) : y, width, height: isLeader ? tall + (span.group ? 1 : 4) : height,
    title, text: `${moment(span.from)} – ${moment(to)}${about}${recovery ? `, ${recovery}` : ""}`, go: { from: span.from, to } });
}

/** Says who leads at the beginning of the line, unless something else has to be said there. */
function nameLeader(context, area, x, y, width, height, troubles) {
  const room = context.measureText("leader").width, left = Math.max(x, area.left) + 8;
  if (width < room + 30 || troubles.some(span => placeAt(span.from, area) < left + room + 10 && placeAt(span.to ?? app.end, area) > left))
    return;
  context.fillStyle = colors.paper;
  context.fillRect(left, y + 2, room + 8, height - 4);
  context.fillStyle = colors.leader;
  context.fillText("leader", left + 4, y + height / 2 + 0.5);
}

function nameSpan(context, span, x, y, width, height) {
  const room = Math.min(width - 8, context.measureText(span.text).width + 1);
  if (width < 44)
    return;
  if (span.state === "paused" || span.state === "hindered") {
    context.fillStyle = colors.paper;
    context.fillRect(x + 3, y + 4, room + 4, height - 8);
  }
  context.fillStyle = span.state === "down" || span.state === "halted" ? colors.paper : colors.ink;
  fitText(context, span.text, x + 5, y + height / 2 + 0.5, room);
}

function drawCapture(context, area, event, y, height) {
  const x = placeAt(event.at, area);
  context.fillStyle = colors.paper;
  context.fillRect(x - 4, y + height - 8, 8, 8);
  context.fillStyle = colors.accent;
  context.fillRect(x - 3, y + height - 7, 6, 6);
  area.surface.spots.push({ x: x - 4, y, width: 9, height, title: `disk captured: ${event.name}`, text: `${moment(event.at)} ${event.detail ?? ""}` });
}

const hatches = new Map();

/** Stripes tell a state apart also for those who do not see its colour. */
function hatch(context, color) {
  if (!hatches.has(color)) {
    const tile = document.createElement("canvas");
    tile.width = tile.height = 6;
    const stripes = tile.getContext("2d");
    stripes.strokeStyle = color;
    stripes.lineWidth = 2.2;
    for (const shift of [-6, 0, 6]) {
      stripes.moveTo(shift - 1, 7);
      stripes.lineTo(shift + 7, -1);
    }
    stripes.stroke();
    hatches.set(color, context.createPattern(tile, "repeat"));
  }
  return hatches.get(color);
}

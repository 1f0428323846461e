import { app } from "./app.js";
import { colors } from "./theme.js";
import { drawFindings } from "./found.js";
import { drawLog, logs } from "./logs.js";
import { placeAt, ticks } from "./scale.js";
import { fitText, Surface } from "./surface.js";
import { moment, plural } from "./words.js";
import { drawNode } from "./nodes.js";

const [AxisHeight, RowHeight, KeyHeight, LogHeight] = [20, 20, 17, 14];

/** What the cluster went through, row by row: phases, steps of the rollout, nodes, data keys and logs. */
export const lanes = new Surface(
  "Phases, rollout steps, nodes with their faults and leaders, data keys and logs over time. " +
    "The Events and Logs tabs list the same as text.",
  () => AxisHeight + RowHeight * (2 + hasFindings() + app.content.nodes.length) + KeyHeight * purposes().length + 6
    + LogHeight * loggingNodes().length,
  (context, area) => {
    drawAxis(context, area);
    let y = AxisHeight;
    if (hasFindings()) {
      drawFindings(context, area, y, RowHeight);
      y += RowHeight;
    }
    row(context, area, "phase", y, RowHeight, phases(), colors.phase);
    row(context, area, "rollout", y += RowHeight, RowHeight, rolloutSteps(), colors.step);
    for (const node of app.content.nodes)
      drawNode(context, area, node, y += RowHeight, RowHeight);
    y += RowHeight;
    for (const purpose of purposes()) {
      row(context, area, innerWidth < 860 ? purpose : `${purpose} key`, y, KeyHeight, keyLives(purpose), colors.phase);
      y += KeyHeight;
    }
    loggingNodes().forEach((node, index) => drawLog(context, area, node, y + index * LogHeight, LogHeight));
  });

const loggingNodes = () => app.content.nodes.filter(node => logs.files.some(log => log.node === node));

const hasFindings = () => app.content.findings.length > 0 ? 1 : 0;

const purposes = () => [...new Set(app.content.dataKeys.map(key => key.purpose))];

function drawAxis(context, area) {
  const { from, to } = app.view, { found, step } = ticks(from, to, area.width / 90);
  for (const time of found) {
    const x = Math.round(placeAt(time, area)) + 0.5;
    context.fillStyle = colors.faint;
    context.fillRect(x, AxisHeight - 4, 1, area.height);
    context.fillStyle = colors.soft;
    context.textAlign = "center";
    const text = moment(time, step * 10);
    context.fillText(text, Math.min(x, area.left + area.width + 10 - context.measureText(text).width / 2), AxisHeight / 2 - 2);
  }
  context.textAlign = "left";
}

const phases = () => spans(app.content.events.filter(event => event.kind === "phase"), event => event.name, event => `phase ${event.name}`);

const spans = (events, text, title) => events.map((event, number) =>
  ({ from: event.at, to: events[number + 1]?.at ?? app.end, text: text(event), title: title(event), detail: "" }));

function rolloutSteps() {
  const { events } = app.content;
  return events.filter(event => event.kind === "rollout-begin").map(begin => {
    const later = events.slice(events.indexOf(begin)).filter(event => event.name === begin.name);
    const end = later.find(event => event.kind === "rollout-end"), to = end?.at ?? app.end;
    const attempts = later.filter(event => event.kind === "rollout-attempt" && event.at <= to);
    const detail = `${plural(attempts.length, "attempt")}, ${end?.detail ?? "interrupted"}`;
    const step = { from: begin.at, to, text: begin.name, title: begin.name, detail };
    return end?.isDone
      ? step
      : { ...step, text: `✗ ${begin.name}`, title: `${begin.name} did not complete`, color: colors.fail, ink: "#000" };
  });
}

/** A key waits until new data is sealed with it; one that was replaced before that never did. */
const keyLives = purpose => app.content.dataKeys.filter(key => key.purpose === purpose).flatMap(key => {
  const over = key.to ?? app.end, used = key.from ?? over, things = purpose === "raft" ? "log entries" : "rows";
  return [
    { from: key.made, to: used, text: `DEK ${key.id}, not yet used`, title: `${purpose} key ${key.id} is not active yet`, detail: "nothing is encrypted with it yet", color: colors.faint },
    { from: used, to: over, text: `DEK ${key.id}`, title: `${purpose} key ${key.id} is active`, detail: `the audit decrypted ${key.opened} ${things} with it` },
  ].filter(({ from, to }) => from < to);
});

function row(context, area, name, y, height, blocks, color) {
  context.fillStyle = colors.soft;
  context.fillText(name, 0, y + height / 2);
  for (const block of blocks) {
    const x = placeAt(block.from, area), width = Math.max(2, placeAt(block.to, area) - x - 1);
    if (block.to < app.view.from || block.from > app.view.to)
      continue;
    context.fillStyle = block.color ?? color;
    context.fillRect(x, y + 2, width, height - 4);
    context.fillStyle = block.ink ?? colors.ink;
    fitText(context, block.text, x + 5, y + height / 2 + 0.5, width - 8);
    area.surface.spots.push({ x, y, width, height, title: block.title, text: `${moment(block.from)} – ${moment(block.to)} ${block.detail}`, go: block });
  }
}

import { app } from "./app.js";
import { colors } from "./theme.js";
import { placeAt } from "./scale.js";
import { Surface } from "./surface.js";
import { count } from "./survey.js";
import { findingTime } from "./evidence.js";
import { drawMark, urgency } from "./found.js";

const Height = 46;

/** The whole run, always: how busy it was, where findings are, and which part of it is shown below. */
export const overview = new Surface("The whole run: operations over time, and where findings are", () => Height, (context, area) => {
  const whole = { from: 0, to: app.end };
  drawBusy(context, area);
  app.findingTimes ??= app.content.findings.map(findingTime);
  for (const level of [0, 1, 2]) {
    const times = app.findingTimes.filter((time, at) => time !== null && urgency(app.content.findings[at]) === level);
    const marks = new Set(times.map(time => Math.round(placeAt(time, area, whole) / 3) * 3));
    marks.forEach(x => drawMark(context, x, 4, level));
  }
  const left = placeAt(app.view.from, area, whole), right = Math.max(left + 2, placeAt(app.view.to, area, whole));
  context.fillStyle = colors.paper;
  context.globalAlpha = 0.65;
  context.fillRect(area.left, 9, left - area.left, Height - 13);
  context.fillRect(right, 9, area.left + area.width - right, Height - 13);
  context.globalAlpha = 1;
  context.strokeStyle = colors.accent;
  context.strokeRect(left + 0.5, 9.5, right - left - 1, Height - 14);
  context.fillStyle = colors.soft;
  context.fillText("run", 0, Height / 2 + 2);
});

let busy = null;

/** The counts are kept until the filter or the width changes. */
function drawBusy(context, area) {
  const parts = Math.max(1, Math.floor(area.width / 2));
  if (busy?.number !== app.chosen.number || busy.parts !== parts) {
    const counts = count(0, app.end, parts);
    busy = { number: app.chosen.number, parts, counts, most: Math.max(1, ...counts[1].map((ok, part) => ok + counts[2][part] + counts[3][part])) };
  }
  const { counts, most } = busy;
  const scale = (Height - 15) / Math.sqrt(most), width = area.width / parts;
  for (let part = 0; part < parts; part++) {
    const total = Math.sqrt(counts[1][part] + counts[2][part] + counts[3][part]) * scale, bad = total && total * (counts[2][part] + counts[3][part]) / (counts[1][part] + counts[2][part] + counts[3][part]);
    context.fillStyle = colors.ok;
    context.fillRect(area.left + part * width, Height - 5 - total, width, total - bad);
    context.fillStyle = colors.fail;
    context.fillRect(area.left + part * width, Height - 5 - bad, width, bad);
  }
}

import { app } from "./app.js";
import { colors } from "./theme.js";
import { placeAt } from "./scale.js";
import { fitText, Surface } from "./surface.js";
import { partsOf, quantile, survey } from "./survey.js";
import { duration, grouped, outcomeName } from "./words.js";

const Height = 84;

/** Operations per second by outcome; what did not succeed stands below the line, where it cannot hide. */
export const rates = new Surface("Operations per second by outcome", () => Height, (context, area) => {
  const parts = partsOf(area), { from, to } = app.view, found = survey(parts), { counts } = found;
  const seconds = (to - from) / parts, width = area.width / parts;
  let above = 1, below = 0;
  for (let part = 0; part < parts; part++) {
    above = Math.max(above, counts[1][part]);
    below = Math.max(below, counts[2][part] + counts[3][part]);
  }
  const line = 6 + Math.round((Height - 24) * Math.max(0.25, above / (above + below)));
  const up = (line - 6) / above, down = (Height - 8 - line) / Math.max(1, below);
  for (let part = 0; part < parts; part++) {
    const x = area.left + part * width, [, ok, fail, info] = counts.map(count => count?.[part]);
    bar(context, colors.ok, x, line - ok * up, width, ok * up);
    bar(context, colors.fail, x, line + 1, width, fail * down);
    bar(context, colors.info, x, line + 1 + fail * down, width, info * down);
  }
  context.fillStyle = colors.line;
  context.fillRect(area.left, line, area.width, 1);
  context.fillStyle = colors.soft;
  context.fillText(`${rate(above / seconds)}/s`, 0, 11);
  context.fillText("ok", 0, line - 7);
  if (below) {
    context.fillText("not ok", 0, line + 9);
    if (Height - line > 30)
      context.fillText(`${rate(below / seconds)}/s`, 0, Height - 12);
  }
  for (const gap of app.content.gaps.filter(gap => gap.to > from && gap.from < to))
    drawGap(context, area, gap, line);
  area.surface.tell = x => tell(found, Math.floor((x - area.left) / width), seconds);
});

const rate = perSecond => perSecond < 10 ? perSecond.toFixed(1) : grouped(Math.round(perSecond));

/** Says why no request was sent. */
function drawGap(context, area, gap, height) {
  const x = placeAt(gap.from, area) + 2, width = placeAt(gap.to, area) - x - 2;
  context.fillStyle = colors.faint;
  context.fillRect(x, 6, width, height - 6);
  context.fillStyle = colors.soft;
  const fits = text => context.measureText(text).width <= width - 6;
  const title = [gap.title, gap.title === "clients paused" ? "idle" : "wait"].find(fits);
  context.fillText(title ?? "", x + 4, 14);
  if (height > 34 && title === gap.title)
    fitText(context, gap.text, x + 4, 28, width - 6);
  area.surface.spots.push({ x, y: 6, width, height: height - 6, title: gap.title, text: gap.text, go: gap });
}

function bar(context, color, x, y, width, height) {
  if (height > 0) {
    context.fillStyle = color;
    context.fillRect(x, y, Math.max(1, width - 0.5), Math.max(1, height));
  }
}

function tell(found, part, seconds) {
  if (!(part >= 0 && part < found.counts[1].length))
    return null;
  const told = [1, 2, 3].filter(outcome => found.counts[outcome][part]).map(outcome => `${found.counts[outcome][part]} ${outcomeName(outcome)}`);
  const median = quantile(found, part, 0.5);
  return { title: told.join(", ") || "no operations", text: `within ${duration(seconds)}${median === null ? "" : `; p50 ${duration(median)}, p99 ${duration(quantile(found, part, 0.99))}`}` };
}

import { app } from "./app.js";
import { colors } from "./theme.js";
import { findingTime } from "./evidence.js";
import { placeAt } from "./scale.js";
import { plural } from "./words.js";

const Apart = 10;

/** 2 for a new violation, 1 for an inconclusive finding, 0 for a violation of a known issue. */
export const urgency = finding => finding.doubt ? 1 : finding.known ? 0 : 2;

/** Marks where findings show; those that lie together share a mark, which opens the most urgent. */
export function drawFindings(context, area, y, height) {
  app.findingTimes ??= app.content.findings.map(findingTime);
  const together = new Map();
  app.findingTimes.forEach((time, number) => {
    if (time === null || time < app.view.from || time > app.view.to)
      return;
    const mark = Math.round(placeAt(time, area) / Apart);
    together.set(mark, [...together.get(mark) ?? [], number]);
  });
  context.fillStyle = colors.soft;
  context.fillText("findings", 0, y + height / 2);
  for (const numbers of together.values()) {
    numbers.sort((one, other) => urgency(app.content.findings[other]) - urgency(app.content.findings[one]));
    const x = placeAt(app.findingTimes[numbers[0]], area), { kind, message, proof } = app.content.findings[numbers[0]];
    drawMark(context, x, y + height / 2, urgency(app.content.findings[numbers[0]]), numbers.includes(app.view.finding));
    area.surface.spots.push({ x: x - 5, y, width: 10, height, title: numbers.length > 1 ? `${plural(numbers.length, "finding")}, first: ${kind}` : kind, text: (proof ?? message).slice(0, 160), open: numbers[0] });
  }
}

/** A triangle, so that it is not the colour alone that tells. */
export function drawMark(context, x, y, level, isOpen = false) {
  context.fillStyle = [colors.paused, colors.fail, colors.found][level];
  context.beginPath();
  context.moveTo(x - 4.5, y - 4);
  context.lineTo(x + 4.5, y - 4);
  context.lineTo(x, y + 4);
  context.fill();
  if (isOpen) {
    context.strokeStyle = colors.found;
    context.strokeRect(x - 7, y - 7, 14, 14);
  }
}

import { app } from "./app.js";
import { drawDots, drawQuantiles, drawScale } from "./latency.js";
import { boxOf, drawMarks } from "./marks.js";
import { Pixels } from "./pixels.js";
import { drawBlocks, nameBlocks } from "./rows.js";
import { placeOf } from "./select.js";
import { Surface } from "./surface.js";

const pixels = new Pixels();
let drawn = null;

/** Every chosen operation of the window, as dots by latency or as blocks in rows. */
export const operations = new Surface("Operations over time. The Operations tab lists those in this time range as text.", null, (context, area) => {
  drawn = area;
  const isLatency = app.view.mode === "latency", dim = app.view.finding !== null && (app.content.findings[app.view.finding]?.calls.length ?? 0) > 0;
  pixels.resize(Math.max(1, Math.round(area.width * area.ratio)), Math.max(1, Math.round(area.height * area.ratio)));
  (isLatency ? drawDots : drawBlocks)(pixels, area, dim);
  if (isLatency)
    drawScale(context, area);
  pixels.put(context, area.left, area.width, area.height);
  (isLatency ? drawQuantiles : nameBlocks)(context, area);
  drawMarks(context, area);
});

const Near = 7;

/** The operation that is drawn nearest to a place; null if none is near. */
export function operationAt(x, y) {
  if (!drawn || x < drawn.left)
    return null;
  const { from, to } = app.view, perPixel = (to - from) / drawn.width, time = from + (x - drawn.left) * perPixel;
  const reach = app.view.mode === "latency" ? 0 : app.calls.longest, list = app.chosen.all, last = placeOf(list, time + Near * perPixel);
  let best = null, least = Near;
  for (let i = placeOf(list, time - reach - Near * perPixel); i < last; i++) {
    const box = boxOf(list[i], drawn);
    const distance = Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height));
    if (distance < least || (distance === 0 && least === 0))
      [best, least] = [list[i], distance];
  }
  return best;
}

import { app } from "./app.js";
import { Levels, latencyOf } from "./calls.js";
import { element } from "./element.js";
import { placeOf } from "./select.js";
import { duration, grouped, outcomeName } from "./words.js";

/** How many operations of a window there were, how fast they came and how long they took, by what they did and how they ended. */
export function outcomeTable(from, to) {
  const { func, outcome, level } = app.calls, list = app.chosen.all, last = placeOf(list, to), found = new Map();
  for (let i = placeOf(list, from); i < last; i++) {
    const kind = func[list[i]] * 4 + outcome[list[i]];
    if (!found.has(kind))
      found.set(kind, { count: 0, levels: new Uint32Array(Levels) });
    const row = found.get(kind);
    row.count++;
    row.levels[level[list[i]]]++;
  }
  const cell = text => element("td", { class: "number" }, text);
  return element("table", null,
    element("thead", null, element("tr", null, ["", "Count", "Rate", "p50", "p99", "Max"].map((name, i) => element("th", { class: i && "number" }, name)))),
    element("tbody", null, [...found].toSorted(([one], [other]) => one - other).map(([kind, { count, levels }]) => element("tr", null,
      element("td", null, element("span", { class: `outcome ${outcomeName(kind % 4)}` }, `${app.content.functionNames[kind >> 2]} ${outcomeName(kind % 4)}`)),
      cell(grouped(count)), cell(`${(count / (to - from)).toPrecision(3)}/s`),
      cell(duration(share(levels, count, 0.5))), cell(duration(share(levels, count, 0.99))), cell(duration(share(levels, count, 1)))))));
}

function share(levels, count, wanted) {
  let rest = Math.ceil(count * wanted), level = 0;
  while ((rest -= levels[level]) > 0)
    level++;
  return level === Levels - 1 ? Infinity : latencyOf(level);
}

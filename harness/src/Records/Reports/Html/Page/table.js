import { app, look } from "./app.js";
import { element } from "./element.js";
import { duration, moment, outcomeName, sentence, shortValue } from "./words.js";

/** Operations as rows, each leading to its place in the charts. The one that a checker found wrong is marked. */
export function callTable(list, value = shortValue, wrong = null) {
  const { start, end, outcome, process, node } = app.calls;
  const row = call => element("tr", { "data-call": call, tabindex: 0, "aria-selected": app.view.call === call, onclick: () => look({ call }), onkeydown: event => event.key === "Enter" && look({ call }) },
    element("td", { class: "number" }, moment(start[call], 0.1)),
    element("td", null, element("span", { class: `outcome ${outcomeName(outcome[call])}`, title: outcomeName(outcome[call]) }, sentence(call, value)),
      outcome[call] === 1 ? null : element("span", { class: "soft" }, ` ${outcomeName(outcome[call])}`),
      call === wrong && element("mark", null, " wrong")),
    element("td", null, `${app.content.nodeNames[node[call]] ?? ""} p${process[call]}`),
    element("td", { class: "number" }, isFinite(end[call]) ? duration(end[call] - start[call]) : "–"));
  return element("table", null,
    element("thead", null, element("tr", null, element("th", { class: "number" }, "Start"), element("th", null, "Operation"), element("th", null, "Client"), element("th", { class: "number" }, "Latency"))),
    element("tbody", null, list.map(row)));
}

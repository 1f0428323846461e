import { app, look } from "./app.js";
import { element } from "./element.js";
import { placeOf } from "./select.js";
import { outcomeTable } from "./outcomes.js";
import { callTable } from "./table.js";
import { duration, moment, outcomeName, plural, valueOf } from "./words.js";

const Most = 100;

/** The operation that is looked at, then the figures of the window, then its first operations. */
export function operationList() {
  const { from, to, call } = app.view, list = app.chosen.all;
  const first = placeOf(list, from), last = placeOf(list, to), shown = [...list.subarray(first, Math.min(last, first + Most))];
  return [
    call !== null && whole(call),
    element("section", { class: "group" }, element("h2", null, `${moment(from, to - from)} – ${moment(to, to - from)}`), outcomeTable(from, to)),
    callTable(shown),
    last - first > Most && element("p", { class: "soft" }, `The first ${Most} of ${plural(last - first, "operation")}. Zoom in to see the rest.`),
  ];
}

function whole(call) {
  const { calls, content } = app, value = valueOf(call);
  const facts = {
    operation: `#${calls.invocation[call]}${calls.completion[call] ? ` – #${calls.completion[call]} in the history` : ", never completed"}`,
    outcome: `${outcomeName(calls.outcome[call])} after ${duration(calls.end[call] - calls.start[call])}`,
    began: moment(calls.start[call], 1e-4),
    client: `process ${calls.process[call]} on ${content.nodeNames[calls.node[call]] ?? "?"}`,
    value: value ?? null, error: content.errors[calls.error[call]], phase: content.events.findLast(event => event.kind === "phase" && event.at <= calls.start[call])?.name,
  };
  return element("section", { class: "group", id: "call", tabindex: -1 },
    element("div", { class: "steps" }, element("h2", null, `${content.functionNames[calls.func[call]]} ${content.keyNames[calls.key[call]] ?? ""}`), element("button", { type: "button", class: "quiet last", onclick: () => look({ call: null }) }, "Close")),
    element("dl", { class: "facts" }, Object.entries(facts).filter(([, fact]) => fact).flatMap(([name, fact]) => [element("dt", null, name), element("dd", { class: name === "value" ? "code" : null }, fact)])));
}

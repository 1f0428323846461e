import { app, choose, look, watch } from "./app.js";
import { Modes } from "./charts.js";
import { everything } from "./filters.js";
import { openFinding } from "./open.js";
import { Tabs } from "./panel.js";
import { windowOf } from "./scale.js";

/**
 * What is looked at, as a link: `#r7@12.3s` is key r7 around that moment, `#r7@12.3s-14s` a window; after it stand `&finding=3`, `&call=812` (an index of
 * history.jsonl), `&mode=calls`, `&process=4`, `&tab=events`, and what is hidden: `&node=n1,n2`, `&func=read`, `&outcome=ok`.
 */
const Around = 1, Pause = 200;
const Hidden = { node: "nodeNames", func: "functionNames" }, Outcomes = ["", "ok", "fail", "info"];

/** The finding of the history's current entry. Another one gets its own entry, so that Back leads to the one before. */
let entered = null, timer = null;

export function followLinks() {
  // hashchange comes a task later, when a pending write may have replaced the new address.
  addEventListener("popstate", read);
  read();
  watch(() => {
    clearTimeout(timer);
    if (app.view.finding === entered)
      timer = setTimeout(write, Pause, "replaceState");
    else
      write("pushState");
  });
}

/** Shows what the address says, and the default for each part that it lacks or that is unknown. */
function read() {
  clearTimeout(timer);
  const parts = location.hash.slice(1).split("&"), place = parts.find(part => !part.includes("=")) ?? "", told = new URLSearchParams(parts.filter(part => part.includes("=")).join("&"));
  const [, key = "", from, to] = /^([^@]*)(?:@(\d*\.?\d+)s?(?:-(\d*\.?\d+)s?)?)?/.exec(place);
  look({ from: 0, to: app.end, mode: "latency", call: null, tab: "findings" });
  choose(everything());
  openFinding(Number(told.get("finding")) - 1);
  entered = app.view.finding;
  const sets = Object.fromEntries(Object.entries(Hidden).map(([part, names]) => [part, numbers(told.get(part), app.content[names])]));
  if (entered === null || place)
    choose({ key: new URLSearchParams(`key=${key.replaceAll("+", "%2B")}`).get("key"), process: told.get("process") ?? "", ...sets, outcome: numbers(told.get("outcome"), Outcomes) });
  if (from)
    look(to ? windowOf(Number(from), Number(to)) : windowOf(Number(from) - Around, Number(from) + Around));
  for (const [name, known] of Object.entries({ mode: Modes, tab: Tabs })) {
    if (Object.hasOwn(known, told.get(name)))
      look({ [name]: told.get(name) });
  }
  if (told.has("call"))
    look({ call: callOf(Number(told.get("call"))) });
}

const numbers = (text, names) => new Set((text ?? "").split(",").map(name => names.indexOf(name)).filter(number => number > 0));

/** The operation with an invocation or a completion of that index. */
function callOf(index) {
  const { invocation, completion } = app.calls, found = invocation.indexOf(index);
  const call = found < 0 ? completion.indexOf(index) : found;
  return index > -1 && call >= 0 ? call : null;
}

/** A finding alone stands for its own window, mode and key, so beside one the defaults are written too. */
function write(how) {
  const { view, filter, content } = app, told = new URLSearchParams();
  const set = (name, value) => value && told.set(name, value);
  set("finding", view.finding !== null && String(view.finding + 1));
  set("call", view.call !== null && String(app.calls.invocation[view.call]));
  set("mode", (view.mode !== "latency" || view.finding !== null) && view.mode);
  set("tab", view.tab !== "findings" && view.tab);
  set("process", filter.process);
  Object.entries(Hidden).forEach(([part, names]) => set(part, [...filter[part]].map(number => content[names][number]).join(",")));
  set("outcome", [...filter.outcome].map(outcome => Outcomes[outcome]).join(","));
  const digits = Math.max(1, Math.min(6, Math.ceil(2 - Math.log10(view.to - view.from))));
  const isWhole = view.from === 0 && view.to === app.end;
  const span = `@${view.from.toFixed(digits)}s-${isWhole ? Math.ceil(view.to) : view.to.toFixed(digits)}s`;
  const place = encodeURIComponent(filter.key) + (isWhole && view.finding === null ? "" : span);
  const address = [place, told.toString()].filter(Boolean).join("&");
  entered = view.finding;
  if (address !== location.hash.slice(1))
    history[how](null, "", `#${address}`);
}

import { fileOf } from "./ask.js";
import { toggleTheme } from "./colours.js";
import { neighbour } from "./list-of-runs.js";
import { compareMarked, mark } from "./narrow.js";
import { show, state } from "./state.js";

const step = by => () => show({ run: neighbour(by), with: "" });

/** The keys of every view. */
const Everywhere = {
  1: () => show({ view: "" }), 2: () => show({ view: "campaigns" }), 3: () => show({ view: "trends" }), t: toggleTheme,
};

/** The keys of the list of runs. In the other views, the arrow keys scroll. */
const OfRuns = {
  ...Everywhere,
  ArrowDown: step(1), j: step(1), ArrowUp: step(-1), k: step(-1),
  Enter: () => state.run && open(fileOf(state.run, "report.html")),
  c: () => state.run && mark(state.run), "=": () => state.marked.length === 2 && compareMarked(),
  "/": () => document.getElementById("text").focus(),
  Escape: () => show({ run: "", with: "" }),
};

export function followKeys() {
  addEventListener("keydown", event => {
    const isTyping = event.target instanceof HTMLInputElement && event.target.type !== "checkbox";
    if (isTyping && event.key === "Escape")
      event.target.blur();
    const actions = state.view === "" ? OfRuns : Everywhere;
    const isPressed = event.key === "Enter" && event.target.closest("button, a, input, summary");
    if (isTyping || isPressed || event.ctrlKey || event.metaKey || event.altKey || !Object.hasOwn(actions, event.key))
      return;
    event.preventDefault();
    actions[event.key]();
  });
}

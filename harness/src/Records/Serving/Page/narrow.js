import { element, place } from "./element.js";
import { parseSearch } from "./search.js";
import { show, state, watch } from "./state.js";
import { grouped, newCauses, plural, verdictName } from "./text.js";

const Verdicts = ["valid", "invalid", "unknown", "unjudged"];

export const verdictOf = run => run.outcome ?? "unjudged";

let found = {};

/** The runs that the filters leave. */
export function shownRuns() {
  const { runs, text, hide, only } = state;
  if (found.runs !== runs || found.text !== text || found.hide !== hide || found.only !== only)
    found = { runs, text, hide, only, shown: find() };
  return found.shown;
}

function find() {
  const matches = parseSearch(state.text, state.runs), hidden = state.hide.split(" ");
  return state.runs.filter(run => !hidden.includes(verdictOf(run)) && matches(run)
    && (state.only !== "new" || newCauses(run).length > 0));
}

export function buildFilters() {
  const input = element("input", { type: "search", id: "text", placeholder: "Cause, issue, fault, commit, seed 1…", "aria-label": "Search runs", oninput: event => show({ text: event.target.value }) });
  const buttons = Verdicts.map(verdict => element("button", { type: "button", "data-verdict": verdict, onclick: () => toggle(verdict) }));
  const onlyNew = element("input",
    { type: "checkbox", id: "only-new", onchange: () => show({ only: onlyNew.checked ? "new" : "" }) });
  const count = element("span", { class: "count" });
  const compare = element("button", { type: "button", class: "compare", onclick: compareMarked }, "Compare two");
  place("filters", input, element("fieldset", { "aria-label": "Verdicts" }, buttons),
    element("label", { class: "only" }, onlyNew, "Only new causes"), count, compare);
  document.getElementById("filters").addEventListener("submit", event => event.preventDefault());
  watch(change => {
    if (input.value !== state.text)
      input.value = state.text;
    for (const button of buttons) {
      const { verdict } = button.dataset;
      if (Object.hasOwn(change, "runs"))
        button.textContent = `${verdictName(verdict)} ${grouped(state.runs.filter(run => verdictOf(run) === verdict).length)}`;
      button.setAttribute("aria-pressed", !state.hide.split(" ").includes(verdict));
    }
    onlyNew.checked = state.only === "new";
    const shown = shownRuns().length;
    count.textContent = shown === state.runs.length ? "" : `${plural(shown, "run")} shown`;
    compare.disabled = state.marked.length !== 2;
    compare.title = compare.disabled ? "Tick two runs first (c)" : "";
  });
}

/** The first click shows only that verdict, and further ones add or remove one. With none chosen, all are shown. */
function toggle(verdict) {
  const hidden = Verdicts.filter(one => state.hide.split(" ").includes(one));
  const next = Verdicts.filter(one => (hidden.length === 0 || hidden.includes(one)) !== (one === verdict));
  show({ hide: next.length === Verdicts.length ? "" : next.join(" ") });
}

/** The older one to the left. */
export function compareMarked() {
  const [run, other] = state.marked.toSorted((one, two) => state.runs.findIndex(run => run.id === two) - state.runs.findIndex(run => run.id === one));
  show({ run, with: other });
}

export function mark(id) {
  show({ marked: state.marked.includes(id) ? state.marked.filter(one => one !== id) : [...state.marked, id].slice(-2) });
}

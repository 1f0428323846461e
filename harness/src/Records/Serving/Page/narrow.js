import { element, place } from "./element.js";
import { show, state, watch } from "./state.js";
import { grouped, moment, newCauses, plural, verdictName } from "./text.js";

const Verdicts = ["valid", "invalid", "unknown", "unjudged"];

export const verdictOf = run => run.outcome ?? "unjudged";

const texts = new WeakMap();

/** Everything about a run that can be looked for. */
function textOf(run) {
  if (!texts.has(run)) {
    const causes = run.causes.flatMap(cause =>
      [cause.what, cause.mechanism, cause.signature, cause.knownIssue, ...cause.nodes]);
    texts.set(run, [run.id, `seed ${run.seed}`, run.workload, run.scenario, run.defect, run.build, moment(run.started), ...causes].filter(Boolean).join(" ").toLowerCase());
  }
  return texts.get(run);
}

let found = {};

/** The runs that the filters leave: every word must be there. */
export function shownRuns() {
  const { runs, text, hide, only } = state;
  if (found.runs !== runs || found.text !== text || found.hide !== hide || found.only !== only)
    found = { runs, text, hide, only, shown: find() };
  return found.shown;
}

function find() {
  const words = state.text.toLowerCase().split(/\s+/).filter(Boolean), hidden = state.hide.split(" ");
  return state.runs.filter(run => !hidden.includes(verdictOf(run)) && words.every(word => textOf(run).includes(word))
    && (state.only !== "new" || newCauses(run).length > 0));
}

export function buildFilters() {
  const input = element("input", { type: "search", id: "text", placeholder: "Cause, known issue, node, seed, name…", "aria-label": "Search runs", oninput: event => show({ text: event.target.value }) });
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

function toggle(verdict) {
  const hidden = state.hide.split(" ").filter(Boolean);
  show({ hide: (hidden.includes(verdict) ? hidden.filter(one => one !== verdict) : [...hidden, verdict]).join(" ") });
}

/** The older one to the left. */
export function compareMarked() {
  const [run, other] = state.marked.toSorted((one, two) => state.runs.findIndex(run => run.id === two) - state.runs.findIndex(run => run.id === one));
  show({ run, with: other });
}

export function mark(id) {
  show({ marked: state.marked.includes(id) ? state.marked.filter(one => one !== id) : [...state.marked, id].slice(-2) });
}

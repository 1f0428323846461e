import { element, place } from "./element.js";
import { mark, shownRuns, verdictOf } from "./narrow.js";
import { show, state, watch } from "./state.js";
import { moment, outcomeName } from "./text.js";

const Columns = {
  verdict: { name: "Verdict", style: "middle", text: verdictOf },
  causes: { name: "Causes", style: "first", text: causeText },
  run: { name: "Run", style: "middle", text: run => run.scenario ?? run.id.split("/")[0] },
  build: { name: "Build", style: "middle spare", text: run => run.build ?? "" },
  workload: { name: "Workload", style: "narrow spare", text: run => run.workload ?? "" },
  nodes: { name: "Nodes", style: "narrow first", text: run => [...new Set(run.causes.flatMap(cause => cause.nodes))].toSorted().join(" ") },
  seed: { name: "Seed", style: "narrow spare", text: run => run.seed ?? "", order: run => Number(run.seed) },
  started: { name: "Started", style: "middle", text: run => moment(run.started), order: run => Date.parse(run.started) },
};

/** Pixels; the same stands in store.css. */
const RowHeight = 31;

/** Rows above and below what can be seen, so that a scroll does not show white, and that not every one draws anew. */
const Spare = 10;

const [above, below] = [0, 0].map(() => element("tr", { "aria-hidden": true }));

/** The row of each run that was seen: whoever types sees many of them again. */
const rows = new WeakMap();
let list, table, body, shown = [], drawn = { first: 0, last: 0 };

/** The list. Only the rows that can be seen are there: thousands would make every key that is typed wait. */
export function buildList() {
  list = document.getElementById("list");
  body = element("tbody", { onclick: choose });
  const heads = Object.entries(Columns).map(([column, { name, style }]) =>
    element("th", { class: style, "data-column": column }, element("button", { type: "button", onclick: () => show({ sort: (state.sort || "-started") === `-${column}` ? column : `-${column}` }) }, name)));
  table = element("table", null, element("thead", null, element("tr", null, element("th", null, element("span", { class: "unseen" }, "Compare")), heads)), body);
  const empty = element("p", { class: "empty" });
  place("list", table, empty);
  list.addEventListener("scroll", () => {
    const { first, last } = seen();
    if (first < drawn.first || last > drawn.last)
      draw();
  });
  new ResizeObserver(draw).observe(list);
  watch(change => {
    if (["runs", "text", "hide", "only", "sort"].some(name => Object.hasOwn(change, name)))
      arrange(heads, empty);
    if (Object.hasOwn(change, "run"))
      lookAt(shown.findIndex(run => run.id === state.run));
    draw();
  });
}

export const neighbour = step => shown[Math.max(0, Math.min(shown.length - 1, shown.findIndex(run => run.id === state.run) + step))]?.id ?? "";

/** The server sends the newest first. */
function arrange(heads, empty) {
  const [column, isDescending] = [state.sort.replace("-", "") || "started", state.sort.startsWith("-") || state.sort === ""];
  const order = Columns[column]?.order ?? Columns[column]?.text ?? Columns.started.order;
  shown = shownRuns();
  if (state.sort !== "")
    shown = shown.map(run => [order(run), run]).sort(([one], [other]) => (one < other ? -1 : one > other ? 1 : 0) * (isDescending ? -1 : 1)).map(([, run]) => run);
  for (const head of heads)
    head.dataset.column === column ? head.setAttribute("aria-sort", isDescending ? "descending" : "ascending") : head.removeAttribute("aria-sort");
  table.setAttribute("aria-rowcount", shown.length);
  empty.hidden = shown.length > 0;
  empty.textContent = state.runs.length === 0 ? "This store has no runs yet. Start one with: elastickv-jepsen rollout" : "No run matches the filters.";
}

/** The rows that can be seen, or would be if there were so many. */
function seen() {
  const first = Math.max(0, Math.min(shown.length, Math.floor(list.scrollTop / RowHeight)));
  return { first, last: Math.min(shown.length, first + Math.ceil(list.clientHeight / RowHeight)) };
}

function draw() {
  const { first, last } = seen();
  drawn = { first: Math.max(0, first - Spare), last: Math.min(shown.length, last + Spare) };
  above.style.height = `${drawn.first * RowHeight}px`;
  below.style.height = `${(shown.length - drawn.last) * RowHeight}px`;
  body.replaceChildren(above, ...shown.slice(drawn.first, drawn.last).map((run, row) => rowOf(run, drawn.first + row)), below);
}

function rowOf(run, number) {
  if (!rows.has(run))
    rows.set(run, newRow(run));
  const row = rows.get(run);
  row.querySelector("input").checked = state.marked.includes(run.id);
  row.setAttribute("aria-rowindex", number + 1);
  row.setAttribute("aria-selected", [state.run, state.with].includes(run.id));
  return row;
}

function newRow(run) {
  const cells = Object.entries(Columns).map(([column, { text, style }]) => {
    const told = text(run);
    return column === "verdict" ? element("td", null, element("span", { class: `verdict ${told}` }, outcomeName(run))) : element("td", { class: style, title: told }, told);
  });
  return element("tr", { "data-run": run.id }, element("td", null, element("input", { type: "checkbox", tabindex: -1, "aria-label": `Compare ${run.id}` })), cells);
}

/** New causes in words, then known issues by their ids. */
function causeText({ causes }) {
  const known = [...new Set(causes.map(cause => cause.knownIssue).filter(Boolean))];
  const titles = causes.filter(cause => !cause.knownIssue).map(cause => cause.what);
  return [...titles, ...known.length > 0 ? [`known: ${known.join(", ")}`] : []].join("; ");
}

function lookAt(row) {
  const room = list.clientHeight - 2 * RowHeight;
  if (row >= 0 && (row * RowHeight < list.scrollTop || row * RowHeight > list.scrollTop + room))
    list.scrollTop = row * RowHeight - room / 2;
}

function choose(event) {
  const id = event.target.closest("tr")?.dataset.run;
  if (event.target instanceof HTMLInputElement)
    mark(id);
  else if (id)
    show({ run: state.run === id && !state.with ? "" : id, with: "" });
}

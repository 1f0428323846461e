import { ask } from "./ask.js";
import { line } from "./drawing.js";
import { element, place } from "./element.js";
import { show } from "./state.js";
import { day, moment, plural, short, verdictName } from "./text.js";

/** So many runs of a kind stand in its row. */
const MostMarks = 80;

/** What the archive shows over time. */
export async function showTrends() {
  const trends = await ask("/api/trends");
  if (trends.trouble) {
    place("trends", element("p", { class: "empty" }, trends.trouble));
    return;
  }
  place("trends", element("div", { class: "columns" },
    trends.missing && element("p", { class: "unknown", id: "missing" }, trends.missing),
    chapter("Causes", "New causes first, each from its first occurrence to its last.", causes(trends)),
    chapter("Verdicts", `${plural(trends.runs.length, "run")} since ${day(trends.runs[0].started)}, newest on the right. A scenario is flaky if its verdict changes while the build does not.`, kinds(trends)),
    chapter("Performance by phase", "One point for each build, newest on the right. Latencies are medians over its runs.", speeds(trends))));
}

const chapter = (name, note, content) => element("section", null, element("h2", null, name), element("p", { class: "soft" }, note), content);

function kinds({ kinds, runs }) {
  const byKind = Map.groupBy(runs, run => run.kind);
  return element("table", null, kinds.map(kind => element("tr", null,
    element("th", { scope: "row" }, kind.name),
    element("td", { class: "number" }, kind.flakiness === null ? "" : element("span", { class: kind.flakiness > 0 ? "unknown" : "soft" }, `${Math.round(kind.flakiness * 100)} % flaky`)),
    element("td", { class: "marks" }, byKind.get(kind.name).slice(-MostMarks).map(mark)))));
}

/** One run; a click leads to it, if this store has it. */
function mark(run) {
  const name = `${verdictName(run.outcome)}: ${run.id}, ${moment(run.started)}`;
  return element("button", { type: "button", class: `mark ${run.outcome}`, title: name, "aria-label": name, tabindex: -1, onclick: () => show({ view: "", run: run.id, with: "" }) });
}

function causes({ causes, runs }) {
  if (causes.length === 0)
    return element("p", null, "No archived run has a cause.");
  return element("table", null, causes.map(cause => {
    const shown = cause.shownBy, isNew = cause.status.startsWith("new");
    const [first, last] = [runs[shown[0]], runs[shown.at(-1)]];
    return element("tr", null,
      element("th", { scope: "row" }, element("button", { type: "button", class: "link", onclick: () => show({ view: "", text: cause.identity, only: "", hide: "", run: "", with: "" }) }, cause.what),
        element("div", { class: "soft" },
          element("b", { class: isNew && "invalid" }, cause.status.replace("inconclusive", "unknown")),
          " · ", plural(cause.runs, "run"),
          cause.knownIssueLink && [" · ", issueLink(cause.knownIssueLink)])),
      element("td", { class: "number" }, [...new Set([first, last].map(run => day(run.started)))].join(" – "), element("div", { class: "soft" }, cause.since ? `not seen in the last ${plural(cause.since, "run")}` : "seen in the latest run of its kind")),
      element("td", null, span(shown, runs.length)));
  }));
}

/** Only a web address can be followed; any other link stays text. */
const issueLink = (/** @type {string} */ link) =>
  /^https?:\/\//.test(link) ? element("a", { href: link, rel: "noreferrer" }, "description") : link;

/** Where in the row of all runs a cause showed. */
function span(shown, count) {
  const cells = 80, hits = Array(cells).fill(0);
  for (const at of shown)
    hits[Math.floor(at * cells / count)]++;
  const [first, last] = [hits.findIndex(Boolean), hits.findLastIndex(Boolean)], most = Math.max(...hits);
  return element("div", { class: "span" }, hits.map((hit, cell) => element("i", { class: hit ? `hit level${Math.ceil(4 * hit / most)}` : cell > first && cell < last && "between" })));
}

const Measures = [
  ["ok per second", speed => speed.perSecond],
  ["median, ms", speed => speed.median],
  ["p99, ms", speed => speed.percentile99],
];

/** One table for each program, because a line across two programs shows no trend. */
const speeds = ({ speeds }) => [...Map.groupBy(speeds, speed => speed.build.program)]
  .map(([program, measured]) => speedTable(program || "unrecorded program", measured));

/**
 * @param {string} program
 * @param {{ build: { label: string }, phase: string, function: string }[]} speeds
 */
function speedTable(program, speeds) {
  const keyOf = speed => JSON.stringify(speed.build);
  const builds = [...Map.groupBy(speeds, keyOf)].map(([key, [{ build }]]) => ({ key, label: build.label }));
  const cells = (name, measured) => Measures.map(([what, of]) => {
    const numbers = builds.map(({ key }) => measured.find(speed => keyOf(speed) === key))
      .map(speed => speed ? of(speed) : null);
    const title = builds.map(({ label }, at) => `${label}: ${short(numbers[at])}`).join("\n");
    return [
      element("td", { class: "number", title }, short(numbers.findLast(number => number !== null))),
      element("td", null, line(numbers, `${name}, ${what}`)),
    ];
  });
  return element("table", { class: "speeds" },
    element("tr", null, element("th", null, element("b", null, program), `, ${plural(builds.length, "build")}`),
      Measures.map(([name]) => element("th", { colspan: 2 }, name))),
    [...Map.groupBy(speeds, speed => `${speed.phase} ${speed.function}`)].map(([name, measured]) =>
      element("tr", null, element("th", { scope: "row" }, name), cells(name, measured))));
}

import { ask, failure, fileOf } from "./ask.js";
import { outcomeSections } from "./causes.js";
import { comparison } from "./compare.js";
import { element, place } from "./element.js";
import { fileTree } from "./files.js";
import { mark } from "./narrow.js";
import { show, state } from "./state.js";
import { facts, verdictName } from "./text.js";

/** What a run's folder says of it: its plan and its judgement, each null if it is not there; and what it tested, with the commands that repeat it. */
export async function readRun(id) {
  const card = state.runs.find(run => run.id === id);
  const path = id.split("/").map(encodeURIComponent).join("/");
  const [plan, subject, verdict = null, outcome = null] = await Promise.all([
    ask(fileOf(id, "plan.json")), ask(`/api/subject/${path}`),
    ...card?.verdict ? [ask(fileOf(id, "verdict.json")), ask(`/api/outcome/${path}`)] : [],
  ]);
  return { id, plan, verdict, outcome, subject, card };
}

/** Counts the selections, so that a slow answer does not replace the details of a later one. */
let selections = 0;

/** The run that was chosen, or two beside each other. */
export async function showDetails() {
  const selection = ++selections;
  const { run, with: other } = state, room = document.getElementById("details");
  room.hidden = !run;
  room.classList.toggle("wide", Boolean(other));
  if (!run)
    return;
  if (other)
    place("details", element("p", { class: "soft" }, "Reading both histories…"));
  const content = await describe([run, other].filter(Boolean)).catch(error => [failure(error), close()]);
  if (selection === selections)
    place("details", content);
}

async function describe(ids) {
  const runs = await Promise.all(ids.map(readRun)), gone = runs.find(run => run.plan === null);
  if (gone)
    throw new Error(`There is no run ${gone.id} in this store.`);
  return runs.length > 1 ? comparison(...runs, close()) : about(runs[0]);
}

const close = () => element("button", { type: "button", class: "quiet", title: "Close (Escape)", onclick: () => show({ run: "", with: "" }) }, "Close");

function about({ id, plan, verdict, outcome, subject, card }) {
  const openProof = cause => open(`${fileOf(id, "report.html")}#finding=${cause.first + 1}`);
  return [
    element("div", { class: "top" },
      element("div", null,
        element("h2", { class: card?.outcome ?? "unjudged" }, outcome?.heading ?? verdictName(card?.outcome)),
        element("p", { class: "soft" }, id)),
      close()),
    element("p", { class: "doors" },
      verdict && element("a", { class: "door main", href: fileOf(id, "report.html"), target: "_blank", title: "Enter" }, "Open report"),
      verdict && element("a", { class: "door", href: fileOf(id, "summary.txt"), target: "_blank" }, "Summary"),
      element("button", { type: "button", title: "Tick two runs to compare them (c)", onclick: () => mark(id) }, "Compare")),
    verdict === null && element("p", { class: "explained" }, "This run is in progress or was interrupted. ", element("code", null, subject.judge), " checks what it has stored."),
    outcome && outcomeSections(outcome, openProof),
    element("h3", null, "Run"),
    element("dl", { class: "facts" }, Object.entries({ ...facts(plan, card), tested: subject.node }).filter(([, fact]) => fact).flatMap(([name, fact]) => [element("dt", null, name), element("dd", null, fact)])),
    verdict && [element("h3", null, "Checkers"), checkers(verdict.results)],
    element("h3", null, "Replay"),
    element("code", { class: "replay" }, subject.replay),
    element("h3", null, "Files"),
    fileTree(id),
  ];
}

const checkers = results => element("table", null, results.map(result => element("tr", null,
  element("td", null, element("span", { class: `verdict ${result.verdict}`, title: result.verdict }, element("span", { class: "checker" }, result.checker))),
  element("td", { class: "number" }, result.verdict))));

import { ask, escaped, failure, fileOf, proofOf } from "./ask.js";
import { outcomeSections } from "./causes.js";
import { copyable } from "./command.js";
import { comparison } from "./compare.js";
import { element, place } from "./element.js";
import { fileTree } from "./files.js";
import { mark } from "./narrow.js";
import { show, state } from "./state.js";
import { facts, verdictName } from "./text.js";

/**
 * Reads a run's plan, verdict and build. Each is null if it is missing or unreadable, and `errors` says why, so that
 * one damaged file does not hide the others.
 * @param {string} id
 */
export async function readRun(id) {
  const card = cardOf(id), path = escaped(id), errors = new Map();
  const read = address => ask(address).catch(error => (errors.set(error.message, error), null));
  const [plan, subject, verdict = null, outcome = null] = await Promise.all([
    read(fileOf(id, "plan.json")), read(`/api/subject/${path}`),
    ...card?.verdict ? [read(fileOf(id, "verdict.json")), read(`/api/outcome/${path}`)] : [],
  ]);
  if (plan === null && subject === null)
    throw [...errors.values()][0] ?? new Error(`There is no run ${id} in this store.`);
  return { id, plan: plan ?? {}, verdict, outcome, subject: subject ?? {}, card, errors: [...errors.values()] };
}

const cardOf = (/** @type {string} */ id) => state.runs.find(run => run.id === id);

/** Counts the selections, so that a slow answer does not replace the details of a later one. */
let selections = 0;

/** The runs in the panel, and their entries in the list when they were read. */
let shown = { ids: "", cards: "" };

/** The run that was chosen, or two beside each other. */
export async function showDetails() {
  const selection = ++selections;
  const { run, with: other } = state, room = document.getElementById("details"), ids = [run, other].filter(Boolean);
  const isOther = shown.ids !== ids.join();
  shown = { ids: ids.join(), cards: JSON.stringify(ids.map(cardOf)) };
  room.hidden = !run;
  room.classList.toggle("wide", Boolean(other));
  if (!run)
    return;
  if (other)
    place("details", element("p", { class: "soft" }, "Reading both histories…"));
  const content = await describe(ids).catch(error => [failure(error), close()]);
  if (selection !== selections)
    return;
  place("details", content);
  if (isOther)
    room.scrollTop = 0;
}

/** Reads the chosen runs again if one has been judged since it was shown. */
export function refreshDetails() {
  if (shown.ids !== "" && shown.cards !== JSON.stringify([state.run, state.with].filter(Boolean).map(cardOf)))
    showDetails();
}

async function describe(ids) {
  const runs = await Promise.all(ids.map(readRun));
  return runs.length > 1 ? comparison(...runs, close()) : about(runs[0]);
}

const close = () => element("button", { type: "button", class: "quiet", title: "Close (Escape)", onclick: () => show({ run: "", with: "" }) }, "Close");

function about({ id, plan, verdict, outcome, subject, card, errors }) {
  const openProof = cause => open(proofOf(id, cause));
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
    errors.map(failure),
    outcome === null && Boolean(subject.judge) && [
      element("p", { class: "group" },
        card?.verdict ? "Its verdict cannot be read." : "This run is in progress, or has no readable verdict.",
        " This command checks what it has stored:"),
      copyable(subject.judge),
    ],
    outcome && outcomeSections(outcome, openProof),
    element("h3", null, "Run"),
    element("dl", { class: "facts" }, Object.entries({ ...facts(plan, card), tested: subject.node }).filter(([, fact]) => fact).flatMap(([name, fact]) => [element("dt", null, name), element("dd", null, fact)])),
    outcome && verdict && [element("h3", null, "Checkers"), checkers(verdict.results)],
    subject.replay && [element("h3", null, "Replay"), copyable(subject.replay)],
    element("h3", null, "Files"),
    fileTree(id),
  ];
}

const checkers = results => element("table", null, results.map(result => element("tr", null,
  element("td", null, element("span", { class: `verdict ${result.verdict}`, title: result.verdict }, element("span", { class: "checker" }, result.checker))),
  element("td", { class: "number" }, result.verdict))));

import { app } from "./app.js";
import { coverageSections } from "./coverage.js";
import { element } from "./element.js";
import { openFinding } from "./open.js";
import { checkerTable } from "./run.js";
import { moment, plural } from "./words.js";

const ShownAtOnce = 12;

/** All findings by checker and kind: first what is proven, then what is doubtful. */
export function findingList() {
  const { findings, checkers } = app.content;
  if (findings.length === 0)
    return [element("section", { class: "group" }, element("h2", null, "No findings")), ...coverageSections(), checkerTable()];
  const groups = Map.groupBy(findings.map((finding, number) => ({ finding, number })), ({ finding }) => `${finding.checker} ${finding.kind} ${finding.doubt}`);
  const inOrder = [...groups.values()].toSorted(([one], [other]) => isDoubt(one.finding) - isDoubt(other.finding));
  const cut = checkers.filter(checker => checker.found > findings.filter(finding => finding.checker === checker.name).length);
  return [causeList(), ...inOrder.map(group), ...cut.map(checker => element("p", { class: "soft" }, `${checker.name}: all ${plural(checker.found, "finding")} are in verdict.json`)), ...coverageSections()];
}

/** What stands behind them all: that is what an engineer wants to know first. */
function causeList() {
  const { causes } = app.content;
  const cause = ({ what, expected, at, after, findings, first, message, known, stacks }) => element("li", null,
    element("button", { type: "button", class: "link", disabled: first === undefined, onclick: () => openFinding(first) }, what), ` ${plural(findings, "finding")}`,
    element("div", { class: "soft" }, [at !== undefined && `first at ${moment(at)}`, after && `after ${after}`].filter(Boolean).join(", ")),
    known && element("div", null, `Known issue ${known}`),
    stacks.length > 0 && element("details", null,
      element("summary", null, "Stacks"), element("pre", { class: "why", tabindex: 0 }, stacks.join("\n"))),
    element("div", { class: "says" }, short(message)), expected && element("div", { class: "soft" }, `Expected: ${expected}.`));
  return causes.length > 0 && element("section", { class: "group" }, element("h2", null, causes.length === 1 ? "One cause" : `${causes.length} causes`), element("ol", { class: "causes" }, causes.map(cause)));
}

function group(members) {
  const { checker, kind } = members[0].finding, doubt = isDoubt(members[0].finding);
  const more = members.slice(ShownAtOnce);
  const rest = more.length > 0 && element("button", { type: "button", class: "link", onclick: event => event.target.replaceWith(...more.map(entry)) }, `${plural(more.length, "more", "more")}`);
  return element("details", { class: "group", open: true },
    element("summary", null, `${kind.replaceAll("-", " ")} `, element("span", { class: "soft" }, `${members.length}, ${checker}${doubt ? ", inconclusive" : ""}`)),
    members.slice(0, ShownAtOnce).map(entry), rest || null);
}

const entry = ({ finding, number }) =>
  element("button", { type: "button", class: isDoubt(finding) ? "finding doubt" : "finding", "data-finding": number, onclick: () => openFinding(number) }, short(finding.message));

/** Findings of a checker that could not judge prove nothing wrong. */
const isDoubt = finding => finding.doubt || app.content.checkers.find(checker => checker.name === finding.checker).verdict !== "invalid";

/** Long values make a list unreadable; the finding itself has them whole. */
const short = message => message.replace(/CNRY([\w-]{6})[\w-]{20,}/g, "$1…");

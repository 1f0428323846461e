import { app } from "./app.js";
import { outcomeSections, shortenValues } from "./causes.js";
import { coverageSections } from "./coverage.js";
import { element } from "./element.js";
import { urgency } from "./found.js";
import { openFinding } from "./open.js";
import { checkerTable } from "./run.js";
import { plural } from "./words.js";

const ShownAtOnce = 12;

/** The outcome, then all findings by checker and kind: first what is proven, then what is doubtful. */
export function findingList() {
  const { findings, checkers, outcome } = app.content;
  const first = outcomeSections(outcome, cause => openFinding(cause.first));
  if (findings.length === 0)
    return [...first, ...coverageSections(), checkerTable()];
  const groups = Map.groupBy(findings.map((finding, number) => ({ finding, number })), ({ finding }) => `${finding.checker} ${finding.kind} ${urgency(finding)}`);
  const inOrder = [...groups.values()].toSorted(([one], [other]) => urgency(other.finding) - urgency(one.finding));
  const cut = checkers.filter(checker => checker.found > findings.filter(finding => finding.checker === checker.name).length);
  return [
    ...first,
    element("details", { class: "group", id: "all-findings", open: outcome.knownCauses.length === 0 },
      element("summary", null, "All findings, by checker"),
      inOrder.map(group),
      cut.map(checker => element("p", { class: "soft" }, `${checker.name}: the rest are in verdict.json`))),
    ...coverageSections(),
  ];
}

function group(members) {
  const { checker, kind, doubt, known } = members[0].finding;
  const more = members.slice(ShownAtOnce);
  const rest = more.length > 0 && element("button", { type: "button", class: "link", onclick: event => event.target.replaceWith(...more.map(entry)) }, `${plural(more.length, "more", "more")}`);
  return element("details", { class: "group", open: true },
    element("summary", null, `${kind.replaceAll("-", " ")} `, element("span", { class: "soft" }, `${members.length} listed, ${checker}${doubt ? ", unknown" : known ? ", known" : ""}`)),
    members.slice(0, ShownAtOnce).map(entry), rest || null);
}

const entry = ({ finding, number }) =>
  element("button", { type: "button", class: ["finding known", "finding doubt", "finding"][urgency(finding)], "data-finding": number, onclick: () => openFinding(number) },
    shortenValues(finding.proof ?? finding.message));

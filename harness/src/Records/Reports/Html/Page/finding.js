import { app, look } from "./app.js";
import { element } from "./element.js";
import { letters } from "./evidence.js";
import { hexView } from "./hex.js";
import { lineOf, openLine } from "./logs.js";
import { openFinding } from "./open.js";
import { callTable } from "./table.js";
import { duration, valueOf } from "./words.js";

/** A finding with all that proves it. */
export function explained(number) {
  const { findings, checkers } = app.content, finding = findings[number], named = letters(finding);
  const why = checkers.find(checker => checker.name === finding.checker)?.why;
  const line = lineOf(finding), showLog = () => openLine(line, finding.node ?? "");
  const step = (text, to) => element("button", { type: "button", disabled: !findings[to], onclick: () => openFinding(to) }, text);
  return element("article", { class: "explained" },
    element("div", { class: "steps" },
      element("button", { type: "button", onclick: () => look({ finding: null }) }, "All findings"),
      element("span", { class: "last" }), step("Previous", number - 1), step("Next", number + 1)),
    element("h2", null, finding.kind.replaceAll("-", " "), element("span", { class: "soft" }, ` (checker ${finding.checker})`)),
    finding.known && element("p", { class: "soft" }, `Known issue ${finding.issues.join(" or ")} accounts for this finding.`),
    element("p", null, withLetters(finding.proof ?? finding.message, named)),
    line && element("button", { type: "button", class: "link", id: "open-log", onclick: showLog },
      `Show ${finding.node ? `the log of ${finding.node}` : "the logs"} at this finding`),
    named.size > 0 && element("dl", { class: "facts" }, [...named].flatMap(([value, letter]) => [element("dt", null, element("b", null, letter)), element("dd", { class: "code" }, excerpt(value, finding))])),
    finding.calls.length > 0 && callTable(finding.calls, value => named.get(value) ?? value),
    finding.proof && element("details", null,
      element("summary", { class: "soft" }, "The checker's message"), withLetters(finding.message, named)),
    finding.file && disk(finding),
    why && finding.key && why.startsWith(`Key ${finding.key} `) && [element("h3", null, "Step by step"), element("pre", { class: "why", tabindex: 0 }, why)]);
}

/** Of a long value, the command that the finding is about or else the beginning, and all of it on request. */
function excerpt(value, { calls, quotes }) {
  const quote = quotes[calls.findIndex(call => valueOf(call) === value)];
  return quote ? [quote, element("details", null, element("summary", { class: "soft" }, "The whole operation"), value)] : value;
}

/** Values are long and alike; a letter for each can be read and compared. */
function withLetters(message, named) {
  if (named.size === 0)
    return message;
  const values = [...named.keys()].toSorted((one, other) => other.length - one.length);
  const pattern = new RegExp(`(${values.map(value => value.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")).join("|")})`);
  return message.split(pattern).map(part => named.has(part) ? element("mark", null, named.get(part)) : part);
}

function disk(finding) {
  const capture = app.content.events.find(event => event.kind === "capture" && event.name === finding.capture && event.nodes.includes(finding.node));
  const facts = { node: finding.node, capture: finding.capture && `${finding.capture}${capture ? `, ${duration(capture.at)} after the start` : ""}`, file: finding.file, offset: finding.offset !== undefined && `${finding.offset} (0x${finding.offset.toString(16)})` };
  return [
    element("dl", { class: "facts" }, Object.entries(facts).filter(([, fact]) => fact).flatMap(([name, fact]) => [element("dt", null, name), element("dd", { class: name === "file" ? "code" : null }, fact)])),
    finding.bytes ? hexView(finding) : finding.offset !== undefined && element("p", { class: "soft" }, "The file could not be read when this page was written."),
  ];
}

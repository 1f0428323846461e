import { app, look } from "./app.js";
import { element } from "./element.js";
import { letters } from "./evidence.js";
import { hexView } from "./hex.js";
import { lineOf, openLine } from "./logs.js";
import { openFinding } from "./open.js";
import { callTable } from "./table.js";
import { duration } from "./words.js";

/** A finding with all that proves it. */
export function explained(number) {
  const { findings, checkers } = app.content, finding = findings[number], named = letters(finding);
  const why = checkers.find(checker => checker.name === finding.checker)?.why;
  const line = lineOf(finding), showLog = () => openLine(line, finding.node ?? "");
  const step = (text, to) => element("button",
    { type: "button", id: text.toLowerCase(), disabled: !findings[to], onclick: () => openFinding(to) }, text);
  return element("article", { class: "explained" },
    element("div", { class: "steps" },
      element("button", { type: "button", onclick: () => look({ finding: null }) }, "All findings"),
      element("span", { class: "last" }), step("Previous", number - 1), step("Next", number + 1)),
    element("h2", null, finding.kind.replaceAll("-", " "), element("span", { class: "soft" }, ` (checker ${finding.checker})`)),
    finding.known && element("p", { class: "soft" }, attribution(finding.issues)),
    element("p", null, withLetters(finding.proof ?? finding.message, named)),
    finding.wrong && wrongRequest(finding.wrong),
    line && element("button", { type: "button", class: "link", id: "open-log", onclick: showLog },
      `Show ${finding.node ? `the log of ${finding.node}` : "the logs"} at this finding`),
    named.size > 0 && element("dl", { class: "facts" }, [...named].flatMap(([value, letter]) => [element("dt", null, element("b", null, letter)), element("dd", { class: "code" }, excerpt(value))])),
    finding.calls.length > 0 && callTable(finding.calls, value => named.get(value) ?? value, finding.wrong?.call),
    finding.proof && element("details", null,
      element("summary", { class: "soft" }, "The checker's message"), withLetters(finding.message, named)),
    finding.file && disk(finding),
    why && finding.key && why.startsWith(`Key ${finding.key} `) && [element("h3", null, "Step by step"), element("pre", { class: "why", tabindex: 0 }, why)]);
}

/** @param {string[]} issues */
const attribution = issues => issues.length === 1 ? `Known issue ${issues[0]} accounts for this finding.`
  : `One of ${issues.length} known issues accounts for this finding; they were not told apart.`;

/** The most characters of a value that are shown without a click. */
const Longest = 200;

/** @param {string} value */
const excerpt = value => value.length <= Longest ? value : [`${value.slice(0, Longest)}…`, folded("All of it", value)];

const folded = (/** @type {string} */ title, /** @type {Node | string} */ content) =>
  element("details", null, element("summary", { class: "soft" }, title), content);

/**
 * The request that the checker named. The message shortens long replies, so they are here in full.
 * @param {{ number: number, count: number, request: string, reply: string, expected?: string }} wrong
 */
function wrongRequest({ number, count, request, reply, expected }) {
  const isLong = reply.length > Longest;
  const replies = Object.entries({ actual: reply, expected }).filter(([, text]) => text)
    .map(([name, text]) => [element("dt", null, name), element("dd", { class: "code" }, text)]);
  return element("div", { id: "wrong" },
    element("h3", null, count > 1 ? `The wrong request, ${number} of ${count} in its operation` : "The wrong request"),
    element("p", { class: "code" }, element("mark", null, request), !isLong && ` → ${reply}`),
    (isLong || Boolean(expected)) && folded("The replies in full", element("dl", { class: "facts" }, replies)));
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

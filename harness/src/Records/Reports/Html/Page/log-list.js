// @ts-check
import { app, look } from "./app.js";
import { element } from "./element.js";
import { logs, openLine, searchLogs } from "./logs.js";
import { windowOf } from "./scale.js";
import { grouped, moment, plural } from "./words.js";

const PageSize = 200, LinesBefore = 50, SecondsAround = 3;

const search = element("input", {
  type: "search", id: "log-search", placeholder: "Search the logs", "aria-label": "Search the logs",
  oninput: () => {
    searchLogs(search.value);
    look({});
  },
});
const nodes = element("select", {
  id: "log-node", "aria-label": "Node",
  onkeydown: (/** @type {Event} */ event) => event.stopPropagation(),
  onchange: () => {
    logs.node = nodes.value;
    look({});
  },
});
const count = element("span", { class: "soft", id: "log-count", role: "status" });
const list = element("div", { class: "log code", tabindex: 0 });

/** @type {unknown[]} What the list was last made from. */
let listed = [];

/** @returns {HTMLElement[]} The content of the tab, whose list `updateLogList` fills. */
export function logList() {
  if (logs.lines.length === 0)
    return [element("p", { class: "soft" }, "No node log was captured.")];
  const names = [...new Set(logs.files.map(log => log.node))];
  nodes.replaceChildren(...["", ...names].map(name => element("option", { value: name }, name || "All nodes")));
  listed = [];
  return [
    element("div", { class: "log-tools" }, search, nodes, count),
    ...logs.files.filter(log => log.isCut).map(log => element("p", { class: "soft" },
      `The log of ${log.node} is cut to ${plural(log.lines.length, "line")}. All of it is in ${log.location}.`)),
    list,
  ];
}

/** Goes to the first match of a search, to the marked line, or else to the start of the charts' window. */
export function updateLogList() {
  const now = [logs.marked, app.view.from, logs.search, logs.node];
  if (now.every((part, index) => part === listed[index]))
    return;
  if (listed.length > 0 && listed[0] === logs.marked && listed[1] !== app.view.from)
    now[0] = logs.marked = undefined;
  listed = now;
  [search.value, nodes.value] = [logs.search, logs.node];
  const lines = logs.matches.filter(line => !logs.node || line.log.node === logs.node);
  count.textContent = plural(lines.length, logs.search ? "matching line" : "line");
  const marked = logs.marked ? lines.indexOf(logs.marked) : -1;
  const byTime = lines.findLastIndex(line => line.at < (logs.marked?.at ?? app.view.from)) + 1;
  showFrom(lines, logs.search ? 0 : marked >= 0 ? marked : Math.min(byTime, lines.length - 1));
}

/**
 * @param {typeof logs.lines} lines
 * @param {number} target The index of the line to scroll to.
 */
function showFrom(lines, target) {
  const first = Math.max(0, target - LinesBefore), end = first + PageSize, rows = lines.slice(first, end).map(row);
  const more = (/** @type {string} */ text, /** @type {number} */ index) =>
    element("button", { type: "button", class: "link", onclick: () => showFrom(lines, index) }, text);
  list.replaceChildren(
    ...first > 0 ? [more(plural(first, "earlier line"), first - 1)] : [],
    ...rows,
    ...end < lines.length ? [more(plural(lines.length - end, "later line"), end)] : []);
  list.scrollTop = (rows[target - first]?.offsetTop ?? 0) - (lines[target] === logs.marked ? list.clientHeight / 2 : 0);
}

/** @param {typeof logs.lines[0]} line */
function row(line) {
  const go = () => {
    openLine(line, logs.node);
    look(windowOf(line.at - SecondsAround, line.at + SecondsAround));
    listed = [];
  };
  const style = line.isFatal ? "line error fatal" : line.isError ? "line error" : "line";
  return element("div", { class: style, "aria-current": line === logs.marked && "true" },
    line.skipped > 0 && element("i", { class: "soft" }, `${plural(line.skipped, "line")} of ${line.log.node} left out`),
    element("button", { type: "button", class: "link", title: `Go to line ${grouped(line.number)}`, onclick: go },
      `${line.log.node} ${moment(line.at, 100)}`),
    element("span", { tabindex: -1 }, highlighted(line.text)));
}

/** @param {string} text */
function highlighted(text) {
  if (!logs.search)
    return text;
  const pattern = new RegExp(`(${logs.search.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")})`, "i");
  return text.split(pattern).map((part, index) => index % 2 ? element("mark", null, part) : part);
}

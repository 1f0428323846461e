// @ts-check
import { app, look } from "./app.js";
import { findingTime } from "./evidence.js";
import { reveal } from "./reveal.js";
import { placeAt } from "./scale.js";
import { colors } from "./theme.js";
import { moment, plural } from "./words.js";

/**
 * @typedef {{ number: number, offset: number, at: number, text: string, isFatal: boolean }} StoredLine
 * @typedef {{ node: string, file: string, location: string, isCut: boolean, lines: StoredLine[] }} Log
 * @typedef {StoredLine & { log: Log, skipped: number, isError: boolean }} Line
 */

const ErrorWords = /\b(ERROR|FATAL|DATA RACE|failed to (serve|start))\b|^(panic|fatal error):/;
/** A shorter line may be in a finding's message by chance. */
const ShortestQuote = 20;
const MarkWidth = 4, TipLength = 200;

/** The nodes' logs, and what the reader has chosen of them. */
export const logs = {
  /** @type {Log[]} */
  files: [],
  /** @type {Line[]} The lines of all nodes, in the order of time. */
  lines: [],
  /** @type {Line[]} Those that contain the search text. */
  matches: [],
  search: "",
  /** Empty for all nodes. */
  node: "",
  /** @type {Line | undefined} */
  marked: undefined,
};

/** @param {Log[]} files */
export function loadLogs(files) {
  logs.files = files;
  logs.lines = files.flatMap(log => log.lines.map((line, index) => ({
    ...line, log, skipped: line.number - (log.lines[index - 1]?.number ?? 0) - 1,
    isError: line.isFatal || ErrorWords.test(line.text),
  }))).sort((one, other) => one.at - other.at);
  searchLogs("");
}

/** @param {string} text Plain text, in any case. */
export function searchLogs(text) {
  const wanted = text.toLowerCase();
  logs.search = text;
  logs.matches = text ? logs.lines.filter(line => line.text.toLowerCase().includes(wanted)) : logs.lines;
}

/**
 * Shows a line among its neighbours.
 * @param {Line} line
 * @param {string} node Whose lines to show; empty for all.
 */
export function openLine(line, node) {
  searchLogs("");
  Object.assign(logs, { marked: line, node });
  look({ tab: "logs" });
  reveal(".log [aria-current]", "center");
}

/**
 * The line that a finding points to or quotes, or else the last one before it.
 * @param {{ node?: string, file?: string, offset?: number, at?: number, message: string }} finding
 * @returns {Line | undefined}
 */
export function lineOf(finding) {
  const own = logs.lines.filter(line => !finding.node || line.log.node === finding.node);
  const time = finding.at ?? findingTime(finding) ?? app.end;
  const quoted = own.filter(line => line.text.length >= ShortestQuote && finding.message.includes(line.text));
  return own.findLast(line => line.log.file === finding.file && line.offset <= (finding.offset ?? -1))
    ?? quoted.sort((one, other) => Math.abs(one.at - time) - Math.abs(other.at - time))[0]
    ?? own.findLast(line => line.at <= time) ?? own[0];
}

/**
 * A mark for each second in which the node logged what is searched for. Errors are taller; red is for violations.
 * @param {CanvasRenderingContext2D} context
 * @param {{ left: number, width: number, surface: { spots: object[] } }} area
 * @param {string} node
 * @param {number} y
 * @param {number} height
 */
export function drawLog(context, area, node, y, height) {
  const palette = /** @type {Record<string, string>} */ (colors), { from, to } = app.view;
  context.fillStyle = palette.soft;
  context.fillText(`${node} log`, 0, y + height / 2);
  /** @type {Map<number, { line: Line, count: number }>} */
  const marks = new Map();
  for (const line of logs.matches.filter(one => one.log.node === node && one.at >= from && one.at <= to)) {
    const mark = marks.get(line.at) ?? { line, count: 0 };
    marks.set(line.at, { line: line.isError && !mark.line.isError ? line : mark.line, count: mark.count + 1 });
  }
  for (const { line, count } of marks.values()) {
    const x = placeAt(line.at, area) - MarkWidth / 2, inset = line.isError ? 1 : 4;
    context.fillStyle = line.isError ? palette.ink : logs.search ? palette.accent : palette.paused;
    context.fillRect(x, y + inset, MarkWidth, height - 2 * inset);
    area.surface.spots.push({
      x, y, width: MarkWidth, height, title: `${node} logged ${plural(count, "line")} at about ${moment(line.at, 100)}`,
      text: line.text.slice(0, TipLength), press: () => openLine(line, node),
    });
  }
}

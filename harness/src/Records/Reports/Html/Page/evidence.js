import { app } from "./app.js";

/** The time from the first to the last operation of a finding; null where it names none. */
export function evidenceSpan(finding) {
  if (finding.calls.length === 0)
    return null;
  const { start, end } = app.calls;
  const from = Math.min(...finding.calls.map(call => start[call]));
  const to = Math.max(...finding.calls.map(call => isFinite(end[call]) ? end[call] : start[call]));
  return { from, to };
}

/** When a finding shows: at its last operation, at the capture of its disk, or at the moment that its text names. */
export function findingTime(finding) {
  if (finding.capture && finding.at !== undefined)
    return finding.at;
  const span = evidenceSpan(finding);
  if (span)
    return span.to;
  const capture = finding.capture && app.content.events.find(event => event.kind === "capture" && event.name === finding.capture && event.nodes.includes(finding.node));
  if (capture)
    return capture.at;
  const told = / at ([\d.]+) s\b/.exec(finding.message);
  return told ? Number(told[1]) : null;
}

/** The values that the operations of a finding wrote or read, each with a letter. */
export function letters(finding) {
  const found = new Map();
  for (const call of finding?.calls ?? []) {
    const value = app.values?.[app.calls.value[call]];
    if (value && value.length > 4 && !found.has(value) && found.size < 26)
      found.set(value, String.fromCharCode(65 + found.size));
  }
  return found;
}

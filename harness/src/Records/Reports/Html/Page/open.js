import { app, choose, look } from "./app.js";
import { evidenceSpan, findingTime } from "./evidence.js";
import { reveal } from "./reveal.js";
import { windowOf } from "./scale.js";

/** Opens a finding: its operations are framed, and nothing but their key is shown. */
export function openFinding(number) {
  const finding = app.content.findings[number];
  if (!finding)
    return look({ finding: null });
  const { calls, content } = app, keys = new Set(finding.calls.map(call => content.keyNames[calls.key[call]]));
  if (finding.calls.length > 0)
    choose({ key: keys.size === 1 ? [...keys][0] ?? "" : "", process: "", node: new Set(), func: new Set(), outcome: new Set() });
  look({ finding: number, call: null, tab: "findings", ...where(finding) });
  reveal("#panel");
}

function where(finding) {
  // A finding on a disk has a time of its own only if its operations do not tell when it happened.
  if (finding.capture && finding.at !== undefined)
    return windowOf(finding.at - 2, finding.at + 2);
  const span = evidenceSpan(finding), time = findingTime(finding);
  if (span) {
    const room = Math.max(0.005, (span.to - span.from) * 0.25);
    return { ...windowOf(span.from - room, span.to + room), mode: "calls" };
  }
  return time === null ? {} : windowOf(time - 2, time + 2);
}

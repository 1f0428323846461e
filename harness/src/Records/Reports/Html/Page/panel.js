import { app, look, watch } from "./app.js";
import { element, place } from "./element.js";
import { eventList } from "./events.js";
import { findingList } from "./findings.js";
import { explained } from "./finding.js";
import { operationList } from "./list.js";
import { logList, updateLogList } from "./log-list.js";
import { runFacts } from "./run.js";

const Pause = 120;
export const Tabs = {
  findings: { name: () => "Findings", content: () => app.view.finding === null ? findingList() : explained(app.view.finding) },
  operations: { name: () => "Operations", content: operationList },
  events: { name: () => "Events", content: eventList },
  logs: { name: () => "Logs", content: logList },
  run: { name: () => "Run", content: runFacts },
};

/** What stands beside the charts, in words: findings, the operations of the window, events, logs, and the run itself. */
export function buildPanel() {
  const tabs = element("div", { class: "tabs", role: "tablist" }, Object.entries(Tabs).map(([tab, { name }]) =>
    element("button", { type: "button", role: "tab", id: `to-${tab}`, "aria-controls": `tab-${tab}`, onclick: () => look({ tab }), onkeydown: turn }, name())));
  place("panel", tabs, Object.keys(Tabs).map(tab => element("div", { id: `tab-${tab}`, role: "tabpanel", "aria-labelledby": `to-${tab}`, tabindex: 0 })));
  watch(show);
}

let shown = {}, timer = null;

function show() {
  const { tab, finding, call } = app.view;
  for (const name of Object.keys(Tabs)) {
    const button = document.getElementById(`to-${name}`);
    button.setAttribute("aria-selected", name === tab);
    button.tabIndex = name === tab ? 0 : -1;
    document.getElementById(`tab-${name}`).hidden = name !== tab;
  }
  const isNew = shown.tab !== tab || shown.finding !== finding || shown.values !== app.values;
  const before = shown, hasNewCall = tab === "operations" && before.call !== call;
  shown = { tab, finding, call, values: app.values };
  if (isNew || hasNewCall)
    fill(tab);
  else if (tab === "operations") {
    clearTimeout(timer);
    timer = setTimeout(() => fill(tab), Pause);
  }
  if (hasNewCall)
    revealCall(call, before.call);
  if (tab === "findings" && finding !== null && finding !== before.finding)
    document.getElementById("tab-findings").scrollTop = 0;
  if (tab === "logs")
    updateLogList();
}

/**
 * Scrolls to the details of the chosen operation or, once they are closed, back to its row.
 * @param {number | null} call
 * @param {number | null | undefined} before
 */
function revealCall(call, before) {
  const room = document.getElementById("tab-operations");
  const target = room.querySelector(call === null ? `[data-call="${before}"]` : "#call");
  target?.scrollIntoView({ block: "nearest" });
  if (room.contains(document.activeElement))
    target?.focus({ preventScroll: true });
}

/** Draws a tab anew. The focus moves to the successor of the control that had it, or else to the tab. */
export function fill(tab) {
  const room = document.getElementById(`tab-${tab}`), focused = document.activeElement;
  const hadFocus = room.contains(focused);
  room.replaceChildren(...[Tabs[tab].content()].flat().filter(Boolean));
  if (!hadFocus)
    return;
  const selector = focused.id ? `#${CSS.escape(focused.id)}:not(:disabled)` : `[data-call="${focused.dataset.call}"]`;
  (room.querySelector(selector) ?? room).focus({ preventScroll: true });
}

export const fillAll = () => Object.keys(Tabs).forEach(fill);

/** The arrow keys go from tab to tab, as the pattern of WAI-ARIA has it. */
function turn(event) {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key], names = Object.keys(Tabs);
  if (!step)
    return;
  event.stopPropagation();
  const tab = names.at((names.indexOf(app.view.tab) + step) % names.length);
  look({ tab });
  document.getElementById(`to-${tab}`).focus();
}

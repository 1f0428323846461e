import { app, flush, look, watch } from "./app.js";
import { readCalls } from "./calls.js";
import { buildCharts } from "./charts.js";
import { buildFilters } from "./filters.js";
import { buildHeader } from "./header.js";
import { followKeyboard } from "./keyboard.js";
import { followLinks } from "./link.js";
import { loadLogs } from "./logs.js";
import { buildPanel } from "./panel.js";
import { followPrinter } from "./print.js";
import { select } from "./select.js";
import { followSkipLink } from "./skip.js";
import { initialTheme, setTheme } from "./theme.js";
import { unpack, unpackJson } from "./unpack.js";
import { moment } from "./words.js";

async function start() {
  const [content, bytes, logFiles] = await Promise.all([unpackJson("content"), unpack("calls"), unpackJson("logs")]);
  loadLogs(logFiles);
  app.content = content;
  app.calls = readCalls(bytes, content.calls);
  app.end = lastMoment();
  app.view.to = app.end;
  watch(changed => {
    if (changed.filter || !app.chosen)
      app.chosen = select(app.calls, app.filter, content);
  });
  buildHeader();
  buildFilters();
  buildCharts();
  buildPanel();
  setTheme(initialTheme());
  followLinks();
  followKeyboard();
  followSkipLink();
  followPrinter();
  watch(say);
  flush();
  performance.mark("ready");
  if (document.readyState === "loading")
    await new Promise(done => document.addEventListener("DOMContentLoaded", done));
  app.values = await unpackJson("values");
  look({});
}

/** The end of the run: that of its timeline or of its last operation, whichever is later. */
function lastMoment() {
  const { start, end, count } = app.calls, events = app.content.events;
  let last = Math.max(events.at(-1)?.at ?? 0, count ? start[count - 1] : 0);
  for (let call = Math.max(0, count - 10_000); call < count; call++)
    last = Math.max(last, isFinite(end[call]) ? end[call] : 0);
  return last * 1.005 || 1;
}

/** Tells those who do not see the charts what they show. */
function say() {
  document.getElementById("status").textContent = `${moment(app.view.from)} to ${moment(app.view.to)}`;
}

/** For the console: `report.calls`, `report.content`, `report.values`. */
globalThis.report = app;
start().catch(error => {
  document.getElementById("verdict").textContent = `This page cannot be shown here (${error.message}). Read summary.txt in the same folder instead.`;
  throw error;
});

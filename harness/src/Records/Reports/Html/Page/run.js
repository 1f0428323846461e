import { app } from "./app.js";
import { copyable } from "./command.js";
import { element } from "./element.js";
import { grouped, moment, plural } from "./words.js";

const Keys = { "← →": "earlier, later", "+ −": "zoom in, zoom out", 0: "the whole run", "n p": "next, previous finding", "1 2 3": "latency, calls, keys", "/": "filter by key", t: "light or dark", Esc: "back" };

/** What kind of run it was, what was looked at, how to do it again, and the keys of this page. */
export function runFacts() {
  const { about, replay, omitted, readable, requests, shares } = app.content;
  const recoveries = app.content.events.filter(event => event.recovery)
    .map(event => [moment(event.at), `${event.name} ${event.nodes.join(", ")}`, event.recovery]);
  return [
    section("Run", about.map(line => element("p", null, line)), omitted > 0 && element("p", null, `${plural(omitted, "operation")} are left out to keep this page small; the run's history file has them all.`)),
    ...readable.length > 0 ? [section("Readable on a stolen disk", textTable(readable))] : [],
    ...shares.length > 0 ? [section("Requests checked", textTable(shares))] : [],
    ...requests.length > 0 ? [section("Failed and slow requests", textTable(requests))] : [],
    recoveries.length > 0 && section("Recovery times", textTable([["Began", "Fault", "After healing"], ...recoveries])),
    section("Checkers", checkerTable()),
    section("Replay", replay.map(([purpose, command]) => [element("p", null, `To ${purpose}:`), copyable(command)])),
    section("Keyboard shortcuts", element("dl", { class: "facts" }, Object.entries(Keys).flatMap(([key, what]) => [element("dt", null, element("kbd", null, key)), element("dd", null, what)]))),
  ];
}

/** What each checker answered, and what it looked at: a check that looked at nothing is none. */
export const checkerTable = () => element("table", null, element("tbody", null, app.content.checkers.map(({ name, verdict, looked }) => element("tr", null,
  element("td", null, verdict === "valid" ? verdict : element("b", null, verdict)),
  element("td", null, name, element("div", { class: "soft" }, Object.entries(looked).filter(([, count]) => count).map(([what, count]) => `${what.replaceAll("-", " ")} ${grouped(count)}`).join(", ")))))));

/** @param {string[][]} rows The heading, and then the rows. */
const textTable = rows => element("table", null, element("tbody", null,
  rows.map((row, index) => element("tr", null, row.map(cell => element(index === 0 ? "th" : "td", null, cell))))));

const section = (title, ...content) => element("section", { class: "group" }, element("h2", null, title), content.flat());

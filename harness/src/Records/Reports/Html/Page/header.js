import { app } from "./app.js";
import { element, place } from "./element.js";
import { toggleTheme } from "./theme.js";
import { plural } from "./words.js";

/** The verdict, and what the run was, on one line. */
export function buildHeader() {
  const { outcome, run, build, warning, about, calls, omitted } = app.content;
  document.title = `${outcome.heading}: ${run}`;
  const box = document.getElementById("verdict");
  box.classList.add(outcome.verdict);
  box.textContent = outcome.heading;
  place("warning", warning && `Warning: ${warning}`);
  place("about", element("b", null, build), " · ", [run, about[0], plural(calls + omitted, "operation")].join(" · "));
  place("tools", element("button", { type: "button", class: "quiet", title: "Light or dark (t)", onclick: toggleTheme }, "Theme"), element("button", { type: "button", class: "quiet", onclick: () => print() }, "Print"));
}

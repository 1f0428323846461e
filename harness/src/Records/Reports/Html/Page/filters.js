import { app, choose, watch } from "./app.js";
import { element, place } from "./element.js";
import { outcomeName } from "./words.js";

const MostSuggested = 2000;

/** The filter: a key, a process, and switches for nodes, functions and outcomes. */
export function buildFilters() {
  const { keyNames, nodeNames, functionNames } = app.content;
  const field = (name, about, more) => element("input", { name, placeholder: about, "aria-label": `Filter by ${name}`, autocomplete: "off", spellcheck: "false", ...more, oninput: event => choose({ [name]: event.target.value.trim() }) });
  document.getElementById("filters").addEventListener("submit", event => event.preventDefault());
  place("filters",
    element("span", null, field("key", "key", { list: "keys", id: "key" }), " ", field("process", "process", { class: "narrow", pattern: "[pP]?[0-9]*" })),
    element("datalist", { id: "keys" }, keyNames.slice(1, MostSuggested).map(value => element("option", { value }))),
    switches("node", nodeNames), switches("func", functionNames), switches("outcome", [null, 1, 2, 3].map(outcome => outcome && outcomeName(outcome))),
    element("button", { type: "button", class: "quiet", id: "clear", onclick: () => choose(everything()) }, "Show all"));
  watch(show);
}

export const everything = () => ({ key: "", process: "", node: new Set(), func: new Set(), outcome: new Set() });

const Titles = { node: "Nodes", func: "Functions", outcome: "Outcomes" };

function switches(part, names) {
  const toggle = number => choose({ [part]: toggled(app.filter[part], number) });
  return element("fieldset", { "aria-label": Titles[part] }, names.map((name, number) => ({ name, number })).filter(({ name }) => name).toSorted((one, other) => part === "outcome" ? 0 : one.name.length - other.name.length || (one.name < other.name ? -1 : 1)).map(({ name, number }) => element("button", { type: "button", "data-part": part, "data-number": number, onclick: () => toggle(number) },
    part === "outcome" && element("span", { class: "swatch", style: `background: var(--${name})` }), name)));
}

function toggled(set, number) {
  const next = new Set(set);
  if (!next.delete(number))
    next.add(number);
  return next;
}

function show() {
  const { filter } = app, form = document.getElementById("filters");
  for (const name of ["key", "process"]) {
    const field = form.elements[name];
    if (document.activeElement !== field || filter[name] === "")
      field.value = filter[name];
  }
  for (const button of form.querySelectorAll("[data-part]"))
    button.setAttribute("aria-pressed", !filter[button.dataset.part].has(Number(button.dataset.number)));
  const isAll = !filter.key && !filter.process && !filter.node.size && !filter.func.size && !filter.outcome.size;
  document.getElementById("clear").style.visibility = isAll ? "hidden" : "visible";
}

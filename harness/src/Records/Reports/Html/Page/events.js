import { app, look } from "./app.js";
import { element } from "./element.js";
import { reveal } from "./reveal.js";
import { windowOf } from "./scale.js";
import { moment } from "./words.js";

const Most = 2000;

/** The timeline in words; each line leads to its moment. */
export function eventList() {
  const { events } = app.content;
  const go = event => {
    look(windowOf(event.at - 1.5, event.at + 1.5));
    reveal("#charts");
  };
  const row = event => element("tr", { "data-at": event.at, tabindex: 0, onclick: () => go(event), onkeydown: key => key.key === "Enter" && go(event) },
    element("td", { class: "number" }, moment(event.at, 1)),
    element("td", null, event.nodes.join(", ")),
    element("td", { class: "prose" }, `${event.kind.replaceAll("-", " ")} ${event.name === event.kind ? "" : event.name}`,
      event.detail ? element("div", { class: "soft" }, event.detail) : null, event.recovery));
  return [
    element("table", null, element("thead", null, element("tr", null, element("th", { class: "number" }, "Time"), element("th", null, "Nodes"), element("th", null, "Event"))), element("tbody", null, events.slice(0, Most).map(row))),
    events.length > Most && element("p", { class: "soft" }, "The remaining events are in timeline.jsonl."),
  ];
}

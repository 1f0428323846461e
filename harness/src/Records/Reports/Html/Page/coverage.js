import { app } from "./app.js";
import { element } from "./element.js";

/** What came of a scenario's expectations, and what the run did not test. */
export const coverageSections = () => [statementSection("Expectations", app.content.expectations), statementSection("Not tested", app.content.notTested)].filter(Boolean);

const statementSection = (title, statements) => statements.length > 0 && element("section", { class: "group coverage" },
  element("h2", null, title),
  element("table", null, element("tbody", null, statements.map(({ status, subject, why }) => element("tr", null,
    element("td", null, status === "held" ? status : element("b", null, status)),
    element("td", null, subject, why ? element("div", { class: "soft" }, why) : null))))));

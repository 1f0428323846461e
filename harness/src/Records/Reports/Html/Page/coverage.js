// @ts-check
import { app } from "./app.js";
import { element } from "./element.js";

/** @typedef {{ status: string, subject: string, why?: string }} Statement */

/** What came of a scenario's expectations, and what the run did not test. */
export function coverageSections() {
  /** @type {{ expectations: Statement[], notTested: Statement[], workarounds: Statement[] }} */
  const { expectations, notTested, workarounds } = /** @type {any} */ (app.content);
  return [
    statementSection("Expectations", expectations), statementSection("Not tested", notTested),
    statementSection("Workarounds", workarounds),
  ].filter(Boolean);
}

/**
 * @param {string} title
 * @param {Statement[]} statements
 */
const statementSection = (title, statements) => statements.length > 0 && element("section", { class: "group coverage" },
  element("h2", null, title),
  element("table", null, element("tbody", null, statements.map(({ status, subject, why }) => element("tr", null,
    element("td", null, status === "held" ? status : element("b", null, status)),
    element("td", null, subject, why ? element("div", { class: "soft" }, why) : null))))));

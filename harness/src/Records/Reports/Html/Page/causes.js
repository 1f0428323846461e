// @ts-check
import { element } from "./element.js";
import { plural } from "./words.js";

/**
 * @typedef {{ id: string, link: string, url?: string, description?: Record<string, string> }} Issue
 * @typedef {{
 *   what: string, expected?: string, at?: number, after?: string, violations: number, message: string, first?: number,
 *   issue?: Issue, explained?: string, notAccepted: string[], stacks: string[], summary?: string
 * }} Cause
 * @typedef {{
 *   conclusion: string, exitCode: number, violations: number, newCauses: Cause[], knownCauses: Cause[], hints: Cause[],
 *   reasons: { text: string, next: string }[]
 * }} Outcome
 */

/**
 * New causes, then the reasons for an unknown outcome, then known issues. Those are folded if anything precedes them.
 * @param {Outcome} outcome
 * @param {(cause: Cause) => void} openProof
 */
export function outcomeSections(outcome, openProof) {
  const { newCauses, knownCauses, hints, reasons } = outcome;
  const listOf = (/** @type {Cause[]} */ causes) =>
    element("ol", { class: "causes" }, causes.map(cause => causeItem(cause, openProof)));
  const ids = [...new Set(knownCauses.map(cause => cause.issue?.id))];
  const steps = [...new Set(reasons.map(reason => reason.next))];
  const isOpen = newCauses.length + reasons.length === 0 || ids.some(isLinkedIssue);
  return [
    element("p", { class: "group soft", id: "conclusion" }, `${outcome.conclusion} (exit code ${outcome.exitCode}).`,
      outcome.violations > 0 && ` ${plural(outcome.violations, "violation")} in all.`),
    newCauses.length > 0 && element("section", { class: "group", id: "new-causes" },
      element("h2", null, newCauses.length === 1 ? "New cause" : "New causes"), listOf(newCauses)),
    reasons.length > 0 && element("section", { class: "group", id: "reasons" },
      element("h2", null, "Why it is unknown"),
      steps.map(next => [
        element("ul", { class: "causes" },
          reasons.filter(reason => reason.next === next).map(reason => element("li", null, reason.text))),
        element("p", null, element("b", null, "Next: "), next),
      ]),
      hints.length > 0 && listOf(hints)),
    ids.length > 0 && element("details", { class: "group", id: "known-causes", open: isOpen },
      element("summary", null, plural(ids.length, "known issue"), " ",
        element("span", { class: "soft" }, ids.join(", "))),
      listOf(knownCauses)),
  ].filter(Boolean);
}

/** Long values make a list unreadable; the finding itself has them whole. */
export const shortenValues = (/** @type {string} */ message) => message.replace(/CNRY([\w-]{6})[\w-]{20,}/g, "$1…");

/** @param {string | undefined} id */
const isLinkedIssue = id => linkedIssue === id;
const linkedIssue = new URLSearchParams(location.hash.slice(1)).get("issue");

/**
 * @param {Cause} cause
 * @param {(cause: Cause) => void} openProof
 */
function causeItem(cause, openProof) {
  const { what, expected, at, after, violations, message, issue, explained, notAccepted, stacks, summary } = cause;
  const facts = [
    violations > 0 && plural(violations, "violation"),
    typeof at === "number" && `first at ${at.toFixed(1)} s`,
    after && `after ${after}`,
  ];
  return element("li", null,
    element("button",
      { type: "button", class: "link", title: "Open the proof", onclick: () => openProof(cause) }, summary ?? what),
    summary && element("div", null, `Seen as: ${what}`),
    element("div", { class: "soft" }, facts.filter(Boolean).join(", ")),
    element("div", { class: "says" }, shortenValues(message)),
    expected && element("div", { class: "soft" }, `Expected: ${expected}.`),
    stacks.length > 0 && element("details", null,
      element("summary", null, "Stacks"), element("pre", { class: "why", tabindex: 0 }, stacks.join("\n"))),
    issue && element("div", { class: "issue" }, "Known issue ", issueLink(issue),
      element("div", { class: "soft" }, notAccepted.length > 0
        ? `Its entry does not list these consequences, so they are new: ${notAccepted.join(", ")}.`
        : explained ?? "It matched by its symptom alone, so it could hide a new bug.")));
}

/**
 * A shipped issue's description is part of the page, so that its link also works in a downloaded report.
 * @param {Issue} issue
 */
function issueLink({ id, link, url, description }) {
  if (url)
    return element("a", { href: url, target: "_blank", rel: "noreferrer" }, id);
  if (!description)
    return link ? `${id} (${link})` : id;
  const facts = element("dl", { class: "facts", hidden: !isLinkedIssue(id) },
    Object.entries({ ...description, manual: link }).map(([name, text]) => [
      element("dt", null, name),
      element("dd", null, text.split("`").map((part, index) => index % 2 ? element("code", null, part) : part)),
    ]));
  const onclick = (/** @type {Event} */ event) => {
    event.preventDefault();
    facts.hidden = !facts.hidden;
  };
  const href = `#issue=${encodeURIComponent(id)}`;
  return [element("a", { href, title: "Show its description", onclick }, id), facts];
}

import { ask, fileOf } from "./ask.js";
import { copyable } from "./command.js";
import { element, place } from "./element.js";
import { show } from "./state.js";
import { moment, plural, verdictName } from "./text.js";

/** The states of a campaign, in the order of the overview. */
const States = ["invalid", "damaged", "unknown", "unjudged", "valid"];

const stateOf = ({ result, damage }) => damage && result?.verdict !== "invalid" ? "damaged"
  : States.includes(result?.verdict) ? result.verdict : "unjudged";

/** An overview of the campaigns: failures first, and then the newest. Each opens to show its runs. */
export async function showCampaigns() {
  const campaigns = await ask("/api/campaigns");
  place("campaigns", campaigns.length === 0
    ? element("p", { class: "empty" }, "This store has no campaigns yet. Start one with: elastickv-jepsen campaign nightly")
    : element("div", { class: "columns" },
      campaigns.toSorted((one, other) => States.indexOf(stateOf(one)) - States.indexOf(stateOf(other))).map(chapter)));
}

function chapter(campaign) {
  const { id, name, shard, started, isOver, runs, result, damage } = campaign, state = stateOf(campaign);
  const counts = Map.groupBy(runs, run => run.outcome ?? "unjudged");
  const told = ["invalid", "unknown", "valid", "unjudged"].filter(verdict => counts.has(verdict))
    .map(verdict => `${counts.get(verdict).length} ${verdictName(verdict).toLowerCase()}`);
  // A finished campaign's headline counts its runs, and unlike the marks it counts a repeated run once.
  const progress = ` · ${plural(runs.length, "run")}${told.length > 0 ? `: ${told.join(", ")}` : ""}`;
  return element("details", { class: "campaign" },
    element("summary", null,
      element("span", { class: `verdict ${state}` }, state === "damaged" ? "Damaged" : verdictName(state)),
      element("h2", null, name, !["", "1/1"].includes(shard) && `, shard ${shard}`),
      element("span", { class: "soft" }, moment(started), !(isOver && result) && progress,
        !isOver && " · unfinished; repeat its command to resume it", damage && state !== "damaged" && " · damaged"),
      result && element("span", { class: "headline" }, result.headline)),
    damage && element("p", { class: "damaged", role: "alert" }, damage),
    result && conclusion(id, result),
    element("table", null, [...Map.groupBy(runs, subject)].map(([what, attempts]) => element("tr", null,
      element("th", { scope: "row" }, what),
      element("td", { class: "marks" }, attempts.map(mark))))));
}

const reportNames = new Map([
  ["report.html", "Report"], ["promises.html", "Promises"], ["cost.svg", "Cost"], ["summary.txt", "Summary"],
]);

/**
 * The campaign's own verdict, which its runs alone do not give.
 * @param {string} id
 * @param {{advice: string, build: string, files: string[], notice?: {text: string, command?: string}}} result
 */
function conclusion(id, { advice, build, files, notice }) {
  return element("div", { class: "conclusion" },
    notice && [element("p", { class: "unknown" }, notice.text), notice.command && copyable(notice.command)],
    element("p", null, advice && `${advice}. `, `Tested: ${build}.`),
    element("p", null,
      files.map(file => element("a", { href: fileOf(id, file), target: "_blank" }, reportNames.get(file)))));
}

const subject = run => run.name.replace(/ seed \d+$/, "");

/** One run; a click leads to it, if this store has it still. */
function mark(run) {
  const name = `${run.error ?? verdictName(run.outcome)}: ${run.name}, ${Math.round(run.seconds)} s${run.id ? "" : "; not in this store"}`;
  return element("button", { type: "button", class: `mark ${run.outcome ?? "unjudged"}`, title: name, "aria-label": name, disabled: !run.id, onclick: () => show({ view: "", run: run.id, with: "" }) });
}

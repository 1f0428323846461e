import { ask } from "./ask.js";
import { element } from "./element.js";
import { facts, plural, short, verdictName } from "./text.js";

/** A difference of less than this part is noise. */
const Noise = 0.1;

/** Two runs beside each other; what differs is marked. */
export async function comparison(one, other, closeButton) {
  const [speeds, others] = await Promise.all([one, other].map(run => ask(`/api/speeds/${run.id}`)));
  const causes = pairs(...[one, other].map(causesOf), "identity");
  const [left, right] = [one, other].map(run => ({ build: run.subject?.node ?? run.card?.build, ...facts(run.plan, run.card) }));
  return [
    element("div", { class: "top" }, element("h2", null, "Two runs"), closeButton),
    table([" ", ...[one, other].map(run => run.id)],
      row("verdict", ...[one, other].map(run => verdictName(run.card?.outcome))),
      Object.keys(left).filter(name => left[name] || right[name]).map(name => row(name, left[name] || "–", right[name] || "–"))),
    causes.length > 0 && [element("h3", null, "Causes"), table([], causes.map(([, a, b]) => row((a ?? b).title, a?.told ?? "–", b?.told ?? "–")))],
    element("h3", null, "Checkers"),
    table([], pairs(one.verdict?.results, other.verdict?.results, "checker").map(([name, a, b]) => row(name, ...[a, b].map(result => result ? result.verdict : "–")))),
    element("h3", null, "Throughput and p99 latency by phase"),
    table([], pairs(speeds?.map(named), others?.map(named), "name").map(([name, a, b]) => speedRow(name, a, b))),
  ];
}

/** A run's causes, one for each identity, with the number of its violations and whether it is new. */
function causesOf({ outcome }) {
  const all = outcome?.newCauses.concat(outcome.knownCauses) ?? [];
  return [...Map.groupBy(all, cause => cause.identity)].map(([identity, same]) => ({
    identity,
    title: same[0].issue ? `${same[0].issue.id}: ${same[0].what}` : same[0].what,
    told: `${outcome.newCauses.includes(same[0]) ? "new" : "known"}, ${plural(same.reduce((sum, cause) => sum + cause.violations, 0), "violation")}`,
  }));
}

const named = speed => ({ ...speed, name: `${speed.phase} ${speed.function}` });

/** Those of both lists that have the same name, in the order of the first. */
function pairs(list = [], others = [], name) {
  const names = [...new Set([...list ?? [], ...others ?? []].map(item => item[name]))];
  return names.map(one => [one, ...[list, others].map(items => items?.find(item => item[name] === one))]);
}

const table = (heads, ...rows) => element("table", { class: "beside" }, heads.length > 0 && element("tr", null, heads.map(head => element("th", null, head))), rows);

const row = (name, one, other) => element("tr", { class: String(one) !== String(other) && "differs" }, element("th", null, name), element("td", null, one), element("td", null, other));

function speedRow(name, one, other) {
  const change = one?.percentile99 && other?.percentile99 ? other.percentile99 / one.percentile99 - 1 : 0;
  const told = speed => speed ? `${short(speed.ok / speed.seconds)}/s, ${short(speed.percentile99)} ms` : "–";
  const difference = Math.abs(change) > Noise && element("span", { class: change > 0 ? "worse" : "better" }, `  ${change > 0 ? "+" : "−"}${Math.round(Math.abs(change) * 100)} %`);
  return element("tr", null, element("th", null, name), element("td", null, told(one)), element("td", null, told(other), difference));
}

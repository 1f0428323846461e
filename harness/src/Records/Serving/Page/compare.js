import { ask, escaped, proofOf } from "./ask.js";
import { element } from "./element.js";
import { facts, plural, short, verdictName } from "./text.js";

/** A difference of less than this part is noise. */
const Noise = 0.1;

/** The settings that have a row among the facts. */
const Facts = ["defect", "workload", "nodes", "concurrency", "rate", "time-limit"];

/** Two runs beside each other; what differs is marked. */
export async function comparison(one, other, closeButton) {
  const runs = [one, other];
  const [speeds, others] = await Promise.all(runs.map(run => ask(`/api/speeds/${escaped(run.id)}`)));
  const causes = pairs(...runs.map(causesOf), "identity").map(([, ...both]) => both)
    .toSorted((first, second) => rank(first) - rank(second));
  const [left, right] = runs.map(run => ({ build: run.subject.node ?? run.card?.build, ...facts(run.plan, run.card) }));
  const heads = [" ", ...runs.map(({ id }) => element("a", { href: `#${new URLSearchParams({ run: id })}` }, id))];
  return [
    element("div", { class: "top" }, element("h2", null, "Two runs"), closeButton),
    table(heads, row("verdict", ...runs.map(run => verdictName(run.card?.outcome)))),
    causes.length > 0 && [element("h3", null, "Causes"), table([], causes.map(causeRow))],
    element("h3", null, "Builds and settings"),
    table([],
      Object.keys(left).filter(name => left[name] || right[name])
        .map(name => row(name, left[name] || "–", right[name] || "–")),
      settingRows(...runs.map(settingsOf))),
    element("h3", null, "Checkers"),
    table([], pairs(one.verdict?.results, other.verdict?.results, "checker")
      .map(([name, ...results]) => row(name, ...results.map(result => result ? result.verdict : "–")))),
    element("h3", null, "Throughput and p99 latency by phase"),
    table([], pairs(speeds?.map(named), others?.map(named), "name").map(([name, a, b]) => speedRow(name, a, b))),
  ];
}

/** A run's causes, one for each identity, with the number of its violations and whether it is new. */
function causesOf({ id, outcome }) {
  const all = outcome?.newCauses.concat(outcome.knownCauses) ?? [];
  return [...Map.groupBy(all, cause => cause.identity)].map(([identity, same]) => {
    const [first] = same, isNew = outcome.newCauses.includes(first);
    const violations = plural(same.reduce((sum, cause) => sum + cause.violations, 0), "violation");
    return {
      identity, isNew,
      title: first.issue ? `${first.issue.id}: ${first.summary ?? first.what}` : first.what,
      told: `${isNew ? "new" : "known"}, ${violations}`,
      proof: proofOf(id, first),
    };
  });
}

/** New causes come first. Among equals, those of only one run precede those of both. */
const rank = both => (both.some(cause => cause?.isNew) ? 0 : 2) + (both.every(Boolean) ? 1 : 0);

function causeRow(both) {
  const [one, other] = both, isNew = both.some(cause => cause?.isNew);
  const link = cause => element("a", { href: cause.proof, target: "_blank", title: "Open the proof" }, cause.told);
  return element("tr", { class: isNew ? "new" : one?.told !== other?.told && "differs" },
    element("th", null, (one ?? other).title), both.map(cause => element("td", null, cause ? link(cause) : "–")));
}

/** The plan's settings, with the arguments and variables that the nodes really got. */
const settingsOf = ({ plan, subject }) => ({
  ...plan.settings,
  ...subject.arguments?.length > 0 && { "node-args": subject.arguments },
  ...subject.variables?.length > 0 && { "node-env": subject.variables },
});

/** The most characters of a setting that are shown without a click. */
const Longest = 120;

/** One row for each setting that differs. Of a list of records, it shows only those that the other run lacks. */
function settingRows(one, other) {
  const text = value => typeof value === "object" ? JSON.stringify(value) : String(value);
  const cell = (value, rival) => {
    const own = [value ?? []].flat()
      .filter(item => typeof item !== "object" || ![rival].flat().map(text).includes(text(item)));
    const whole = own.map(text).join(" "), issues = new Set(own.map(item => item?.issue).filter(Boolean));
    const title = issues.size > 0 ? `for ${[...issues].join(", ")}` : `${whole.slice(0, Longest)}…`;
    return whole.length > Longest ? element("details", null, element("summary", null, title), whole) : whole || "–";
  };
  return Object.keys({ ...one, ...other })
    .filter(name => !Facts.includes(name) && text(one[name]) !== text(other[name]))
    .map(name => element("tr", { class: "differs" }, element("th", null, name),
      element("td", null, cell(one[name], other[name])), element("td", null, cell(other[name], one[name]))));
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

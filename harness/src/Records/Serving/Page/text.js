export const grouped = number => String(number).replace(/\B(?=(\d{3})+$)/g, ",");

export const plural = (count, one, many = `${one}s`) => `${grouped(count)} ${count === 1 ? one : many}`;

const Units = ["B", "KB", "MB", "GB"];

export function size(bytes) {
  const unit = Math.min(Units.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${(bytes / 1000 ** unit).toFixed(unit && bytes / 1000 ** unit < 10 ? 1 : 0)} ${Units[unit]}`;
}

const Months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const two = number => String(number).padStart(2, "0");

/** 17 Dec 2026 19:52:03, on the clock of whoever looks. */
export function moment(text) {
  const time = new Date(text);
  return `${day(text)} ${two(time.getHours())}:${two(time.getMinutes())}:${two(time.getSeconds())}`;
}

export function day(text) {
  const time = new Date(text);
  return `${time.getDate()} ${Months[time.getMonth()]} ${time.getFullYear()}`;
}

export const verdictName = verdict =>
  ({ valid: "Valid", invalid: "Invalid", unknown: "Unknown", untested: "Not tested" })[verdict] ?? "No verdict";

/** The violations of a run that no known issue covers. */
export const newCauses = run => run.verdict === "invalid" ? run.causes.filter(cause => !cause.knownIssue) : [];

/** A run's outcome for a narrow column. */
export function outcomeName(run) {
  const count = newCauses(run).length;
  if (count > 0 && run.outcome === "invalid")
    return plural(count, "new cause");
  if (count > 0 || run.outcome === "unknown" || !run.causes.some(cause => cause.knownIssue))
    return verdictName(run.outcome);
  return run.outcome === "valid" ? "Only known issues" : "Known, not accepted";
}

/** At most three digits that say something. */
export const short = number => number === null || number === undefined ? "–" : number >= 100 ? grouped(Math.round(number)) : Number(number.toPrecision(3)).toString();

export function facts({ seed, settings = {}, scenario, steps }, card) {
  const faults = new Set((steps ?? []).map(step => step.fault?.kind).filter(Boolean));
  return {
    started: card && moment(card.started), seed: String(card?.seed ?? seed ?? ""), scenario: scenario?.name,
    defect: settings.defect, workload: settings.workload,
    nodes: settings.nodes,
    load: settings.concurrency
      && `${plural(settings.concurrency, "client")}, up to ${settings.rate} operations a second, ${settings["time-limit"]} s`,
    faults: [...faults].join(", ") || (steps && "none"),
  };
}

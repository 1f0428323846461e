import { app } from "./app.js";

/** 1234567 as 1,234,567. The browser's own way takes a second to load on a busy machine. */
export const grouped = number => String(number).replace(/\B(?=(\d{3})+$)/g, ",");

export const plural = (count, one, many = one + "s") => `${grouped(count)} ${count === 1 ? one : many}`;

/** A duration in the unit that suits it. */
export function duration(seconds) {
  if (!isFinite(seconds))
    return "never completed";
  if (seconds < 1e-3)
    return `${(seconds * 1e6).toFixed(0)} µs`;
  return seconds < 1 ? `${(seconds * 1e3).toPrecision(3)} ms` : `${seconds.toFixed(2)} s`;
}

/** A moment of the run, with as many digits as a window of so many seconds deserves. */
export function moment(seconds, span = 10) {
  const digits = Math.max(0, Math.min(6, Math.ceil(2 - Math.log10(span))));
  return `${seconds.toFixed(digits)} s`;
}

export const outcomeName = outcome => ["", "ok", "fail", "info"][outcome];

/** A value for a narrow place. The canaries that the suite writes all begin alike, so that their next letters tell them apart. */
export function shortValue(value) {
  if (value === null)
    return "nil";
  return value.length <= 14 ? value : `${value.startsWith("CNRY") ? value.slice(4, 10) : value.slice(0, 8)}…`;
}

export const valueOf = call => app.values ? app.values[app.calls.value[call]] : undefined;

/** What an operation does: "write r7 = …". */
export function sentence(call, value = shortValue) {
  const { keyNames, functionNames } = app.content, { func, key, outcome } = app.calls;
  const what = [functionNames[func[call]], keyNames[key[call]]].filter(Boolean).join(" ");
  const text = valueOf(call);
  const isUnanswered = outcome[call] !== 1 && text === null;
  return text === undefined || isUnanswered ? what : `${what} ${functionNames[func[call]] === "read" ? "→" : "="} ${value(text)}`;
}

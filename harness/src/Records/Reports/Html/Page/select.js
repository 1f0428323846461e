import { app } from "./app.js";
import { Outcome } from "./calls.js";

/** The operations that pass the filter, by number and so in the order of time: all, and those of each outcome. */
export function select(calls, filter, names) {
  const shown = (table, hidden) => Uint8Array.from(table, (_, number) => hidden.has(number) ? 0 : 1);
  const tables = { key: chosenKeys(names.keyNames, filter.key), node: shown(names.nodeNames, filter.node), func: shown(names.functionNames, filter.func), outcome: shown([0, 1, 2, 3], filter.outcome) };
  // Tables name a process as p63.
  const process = filter.process.replace(/^p/i, "");
  return pick(calls, tables, process === "" ? -1 : /^\d+$/.test(process) ? Number(process) : Infinity);
}

let selections = 0, room = null;

/** Fills the same lists each time: making new ones takes longer than filling them. */
function pick({ count, key, node, func, outcome, process }, tables, wanted) {
  room ??= [0, 1, 2, 3].map(() => new Uint32Array(count + 1));
  const [all, ok, fail, info] = room, { key: keys, node: nodes, func: funcs, outcome: outcomes } = tables;
  let chosen = 0, oks = 0, fails = 0, infos = 0;
  for (let i = 0; i < count; i++) {
    const result = outcome[i];
    if ((keys[key[i]] & nodes[node[i]] & funcs[func[i]] & outcomes[result]) === 0 || (wanted >= 0 && process[i] !== wanted))
      continue;
    all[chosen++] = i;
    if (result === 1)
      ok[oks++] = i;
    else if (result === 2)
      fail[fails++] = i;
    else
      info[infos++] = i;
  }
  return { all: all.subarray(0, chosen), of: [null, ok.subarray(0, oks), fail.subarray(0, fails), info.subarray(0, infos)], number: ++selections };
}

/** A key's whole name means that key alone, and anything else all keys that contain it. */
function chosenKeys(names, text) {
  const exact = text && names.indexOf(text);
  return Uint8Array.from(names, (name, number) => !text || (exact > 0 ? number === exact : name !== null && name.includes(text)) ? 1 : 0);
}

/** The place in a list of operations of the first that began at a time or later. */
export function placeOf(list, time) {
  const { start } = app.calls;
  let low = 0, high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (start[list[middle]] < time)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

/** Whether an operation passes the filter. */
export function isChosen(call) {
  const { all } = app.chosen, place = placeOf(all, app.calls.start[call]);
  for (let i = place; i < all.length && app.calls.start[all[i]] === app.calls.start[call]; i++) {
    if (all[i] === call)
      return true;
  }
  return false;
}

/** The order in which outcomes are drawn: what is rare comes last and lies on top. */
export const Results = [Outcome.ok, Outcome.info, Outcome.fail];

/** What stands in the address. */
const Kept = ["view", "run", "with", "text", "hide", "only", "sort"];

/** What the page shows. Most of it can be shared as a link, and the browser's back works. */
export const state = { runs: [], marked: [], ...read() };

const watchers = [];

/** Calls back after every change, and with what has changed. */
export const watch = callback => watchers.push(callback);

/** Milliseconds without a change until the address follows: a browser takes longer for that than for all the rest, and refuses it to who types fast. */
const Calm = 200;

let late = 0;

/** Changes what is shown. */
export function show(change) {
  const isPlace = Object.hasOwn(change, "run") || Object.hasOwn(change, "view");
  if (isPlace && late)
    keep("replaceState");
  Object.assign(state, change);
  clearTimeout(late);
  late = isPlace ? keep("pushState") : setTimeout(keep, Calm, "replaceState");
  for (const callback of watchers)
    callback(change);
}

/** Writes into the address what is shown; nothing is late then. */
function keep(how) {
  const address = new URLSearchParams(Kept.filter(name => state[name]).map(name => [name, state[name]])).toString();
  if (address !== location.hash.slice(1))
    history[how](null, "", `#${address}`);
  return late = 0;
}

addEventListener("popstate", () => {
  clearTimeout(late);
  late = 0;
  show(read());
});

function read() {
  const address = new URLSearchParams(location.hash.slice(1));
  if (!["campaigns", "trends"].includes(address.get("view")))
    address.delete("view");
  return Object.fromEntries(Kept.map(name => [name, address.get(name) ?? ""]));
}

import { ask, failure } from "./ask.js";
import { showCampaigns } from "./campaigns.js";
import { firstTheme, setTheme, toggleTheme } from "./colours.js";
import { refreshDetails, showDetails } from "./details.js";
import { element, place } from "./element.js";
import { buildFilters } from "./narrow.js";
import { followKeys } from "./keys.js";
import { buildList } from "./list-of-runs.js";
import { followSkipLink } from "./skip.js";
import { show, state, watch } from "./state.js";
import { plural } from "./text.js";
import { showTrends } from "./trends.js";

let known = null;
const Views = { "": { name: "Runs" }, campaigns: { name: "Campaigns", draw: showCampaigns }, trends: { name: "Trends", draw: showTrends } };

setTheme(firstTheme());
place("tools", element("button", { type: "button", class: "quiet", title: "Light or dark (t)", onclick: toggleTheme }, "Theme"));
buildFilters();
buildList();
followKeys();
followSkipLink();
watch(change => {
  if (Object.hasOwn(change, "view"))
    showView();
  if (Object.hasOwn(change, "run") || Object.hasOwn(change, "with"))
    showDetails();
  else if (Object.hasOwn(change, "runs"))
    refreshDetails();
});
showView();
const [store] = await Promise.all([ask("/api/store"), refresh()]);
watch(tell);
tell();
showDetails();
addEventListener("focus", refresh);
globalThis.store = state;

/** Runs come and are judged while the page is open. */
async function refresh() {
  const answer = await fetch("/api/runs").then(reply => reply.text(), () => known);
  if (answer === known)
    return;
  known = answer;
  show({ runs: JSON.parse(answer) });
}

function tell() {
  document.title = `${plural(state.runs.length, "run")} · elastickv-jepsen`;
  place("about", store.folder);
}

function showView() {
  place("views", Object.entries(Views).map(([view, { name }]) => element("a", { href: view ? `#view=${view}` : "#", "aria-current": view === state.view && "page", onclick: event => {
    event.preventDefault();
    show({ view });
  } }, name)));
  for (const view of Object.keys(Views))
    document.getElementById(view || "runs").hidden = view !== state.view;
  const { view } = state;
  // Drawing the links anew has dropped the focus, and the arrow keys scroll only what has it.
  if (view && document.activeElement === document.body)
    document.getElementById(view).focus();
  Views[view].draw?.().catch(error => place(view, failure(error)));
}

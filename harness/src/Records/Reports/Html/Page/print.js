import { flush } from "./app.js";
import { draw } from "./charts.js";
import { fillAll } from "./panel.js";
import { isDark, setTheme } from "./theme.js";

/** On paper everything is light, and all lists are there. */
export function followPrinter() {
  let wasDark = false;
  addEventListener("beforeprint", () => {
    wasDark = isDark();
    setTheme("light");
    flush();
    fillAll();
    document.querySelectorAll("#tab-findings details").forEach(folded => folded.setAttribute("open", ""));
    draw();
  });
  addEventListener("afterprint", () => setTheme(wasDark ? "dark" : "light"));
}

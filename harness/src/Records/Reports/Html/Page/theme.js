import { look } from "./app.js";

/** The colours of the page for what is drawn on canvases. */
export const colors = {};

const Names = ["paper", "ink", "soft", "line", "faint", "accent", "ok", "fail", "info", "found", "down", "paused", "hindered", "halted", "refused", "leader", "phase", "step"];

export function setTheme(name) {
  document.documentElement.dataset.theme = name;
  const style = getComputedStyle(document.documentElement);
  for (const color of Names)
    colors[color] = style.getPropertyValue(`--${color}`).trim();
  look({});
}

export const isDark = () => document.documentElement.dataset.theme === "dark";

export function toggleTheme() {
  setTheme(isDark() ? "light" : "dark");
  try {
    localStorage.setItem("theme", document.documentElement.dataset.theme);
  } catch { /* A page from disk may have no storage: then the choice holds as long as the page. */ }
}

export function initialTheme() {
  let kept = null;
  try {
    kept = localStorage.getItem("theme");
  } catch { /* As above. */ }
  return kept === "dark" || kept === "light" ? kept : matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
}

/** A colour such as #7ba5cc as the three lower bytes of a pixel. */
export const pixelColor = color => parseInt(color.slice(5, 7) + color.slice(3, 5) + color.slice(1, 3), 16);

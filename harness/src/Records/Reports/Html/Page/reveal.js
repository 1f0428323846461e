// @ts-check

/**
 * Scrolls to the result of a click, once it is drawn. On a narrow screen the charts stand above the panel, and only one
 * of them is in view.
 * @param {string} selector
 * @param {ScrollLogicalPosition} block
 */
export function reveal(selector, block = "start") {
  if (matchMedia("(max-width: 860px)").matches)
    requestAnimationFrame(() => document.querySelector(selector)?.scrollIntoView({ block }));
}

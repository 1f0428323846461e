// @ts-check
import { element } from "./element.js";

/**
 * A command with a button that copies it. Where the browser denies the clipboard, the button selects it instead.
 * @param {string} command
 */
export function copyable(command) {
  const code = element("code", { class: "replay" }, command);
  const copy = async () => {
    getSelection()?.selectAllChildren(code);
    button.textContent = "Selected";
    await navigator.clipboard?.writeText(command).then(() => button.textContent = "Copied", () => null);
  };
  const button = element("button", { type: "button", class: "copy", "aria-live": "polite", onclick: copy }, "Copy");
  return element("div", { class: "command" }, code, button);
}

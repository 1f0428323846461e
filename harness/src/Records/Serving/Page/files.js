import { ask, escaped, failure, fileOf } from "./ask.js";
import { element } from "./element.js";
import { size } from "./text.js";

/** The files of a run; a folder is read when it is opened. */
export function fileTree(run, folder = "") {
  const list = element("ul", { class: "files" });
  ask(`/api/files/${escaped(`${run}/${folder}`)}`).then(entries =>
    list.replaceChildren(...(entries ?? []).map(entry => entry.size === null ? folderItem(run, `${folder}${entry.name}/`, entry.name) : fileItem(run, folder + entry.name, entry))),
  error => list.replaceChildren(element("li", null, failure(error))));
  return list;
}

const fileItem = (run, path, { name, size: bytes }) => element("li", null, element("a", { href: fileOf(run, path), target: "_blank" }, name), element("span", { class: "size" }, size(bytes)));

function folderItem(run, path, name) {
  const button = element("button", { type: "button", class: "link", "aria-expanded": "false", onclick: () => {
    const isOpen = button.getAttribute("aria-expanded") === "true";
    button.setAttribute("aria-expanded", !isOpen);
    isOpen ? item.lastChild.remove() : item.append(fileTree(run, path));
  } }, `${name}/`);
  const item = element("li", null, button);
  return item;
}

import { app, look } from "./app.js";
import { describe } from "./describe.js";
import { openFinding } from "./open.js";
import { operationAt, operations } from "./operations.js";
import { overview } from "./overview.js";
import { rates } from "./rates.js";
import { reveal } from "./reveal.js";
import { windowOf, zoom } from "./scale.js";
import { gutter } from "./surface.js";
import { tip } from "./tip.js";

/** Drag to move, or on the overview to choose a window; wheel or two fingers to zoom; a click looks at what is there. */
export function followPointer(surface) {
  const { canvas } = surface, fingers = new Map(), whole = surface === overview;
  let begun = null;
  canvas.addEventListener("pointerdown", event => {
    canvas.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, event.offsetX);
    begun = { x: event.offsetX, view: { ...app.view }, time: timeAt(event, whole), spread: spread(fingers), moved: false };
    tip(null);
  });
  canvas.addEventListener("pointermove", event => {
    if (!fingers.has(event.pointerId))
      return hover(surface, event);
    fingers.set(event.pointerId, event.offsetX);
    begun.moved ||= Math.abs(event.offsetX - begun.x) > 3;
    if (begun.moved || fingers.size > 1)
      drag(event, begun, fingers, whole);
  });
  const release = event => {
    fingers.delete(event.pointerId);
    if (event.type === "pointerup" && begun && !begun.moved)
      click(surface, event, whole);
  };
  canvas.addEventListener("pointerup", release);
  canvas.addEventListener("pointercancel", release);
  canvas.addEventListener("pointerleave", () => tip(null));
  canvas.addEventListener("dblclick", event => !whole && look(zoom(0.25, timeAt(event, whole))));
  canvas.addEventListener("wheel", event => {
    event.preventDefault();
    const across = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
    const shift = across / canvas.clientWidth * (app.view.to - app.view.from);
    look(across ? windowOf(app.view.from + shift, app.view.to + shift) : zoom(Math.exp(Math.sign(event.deltaY) * Math.min(0.5, Math.abs(event.deltaY) / 300)), whole ? undefined : timeAt(event, false)));
  }, { passive: false });
}

const spread = fingers => fingers.size > 1 ? Math.max(20, Math.abs([...fingers.values()][0] - [...fingers.values()][1])) : 0;

function timeAt(event, whole) {
  const { from, to } = whole ? { from: 0, to: app.end } : app.view;
  return from + (event.offsetX - gutter()) / (event.target.clientWidth - gutter() - 12) * (to - from);
}

function drag(event, begun, fingers, whole) {
  const { from, to } = begun.view;
  if (whole) {
    const time = timeAt(event, whole);
    look(windowOf(Math.min(begun.time, time), Math.max(begun.time, time)));
  } else if (fingers.size > 1 && begun.spread) {
    const span = (to - from) * begun.spread / spread(fingers), middle = (from + to) / 2;
    look(windowOf(middle - span / 2, middle + span / 2));
  } else {
    const shift = (begun.x - event.offsetX) / event.target.clientWidth * (to - from);
    look(windowOf(from + shift, to + shift));
  }
}

function click(surface, event, whole) {
  const half = (app.view.to - app.view.from) / 2, time = timeAt(event, whole);
  if (whole)
    return look(windowOf(time - half, time + half));
  const call = surface === operations ? operationAt(event.offsetX, event.offsetY) : null;
  const { go, open, press } = surface.spotAt(event.offsetX, event.offsetY) ?? {};
  if (call !== null) {
    look({ call, tab: "operations" });
    reveal("#panel");
  } else if (press)
    press();
  else if (open !== undefined)
    openFinding(open);
  else if (go)
    look(windowOf(go.from - (go.to - go.from) * 0.2, go.to + (go.to - go.from) * 0.2));
}

function hover(surface, event) {
  const { offsetX: x, offsetY: y } = event;
  const call = surface === operations ? operationAt(x, y) : null;
  const spot = surface === rates && x > gutter() ? rates.tell(x) : surface.spotAt(x, y);
  tip(call !== null ? describe(call) : spot, event.clientX, event.clientY);
  const cursor = document.getElementById("cursor");
  cursor.hidden = surface === overview || x < gutter();
  cursor.style.left = `${surface.canvas.offsetLeft + x + (surface === operations ? surface.canvas.parentElement.offsetLeft : 0)}px`;
}

// @ts-check

/** Makes the skip link move only the focus. Following it would replace the view that the address holds. */
export function followSkipLink() {
  const link = /** @type {HTMLAnchorElement} */ (document.querySelector("a.skip"));
  link.addEventListener("click", event => {
    event.preventDefault();
    document.getElementById(link.hash.slice(1))?.focus();
  });
}

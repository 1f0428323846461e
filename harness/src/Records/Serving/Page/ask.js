import { element } from "./element.js";

/** Something of the server as JSON; null if it is not there. Any other failure is thrown, in words for the reader. */
export async function ask(path) {
  const answer = await fetch(path).catch(() => {
    throw new Error("The server does not answer. Start it again with: elastickv-jepsen serve");
  });
  if (answer.status === 404)
    return null;
  if (!answer.ok)
    throw new Error(`The server could not read ${path} (status ${answer.status}).`);
  return answer.json().catch(() => {
    throw new Error(`${path} is damaged: it is not JSON.`);
  });
}

/** What is shown in place of something that could not be read. */
export const failure = error => element("p", { class: "empty", role: "alert" }, error.message);

/**
 * A path of the store as a part of an address.
 * @param {string} path
 */
export const escaped = path => path.split("/").map(encodeURIComponent).join("/");

/** The address of a file of a run. */
export const fileOf = (run, path) => `/runs/${escaped(`${run}/${path}`)}`;

/**
 * The address of a cause's first finding in its run's report.
 * @param {string} run
 * @param {{ first: number }} cause
 */
export const proofOf = (run, cause) => `${fileOf(run, "report.html")}#finding=${cause.first + 1}`;

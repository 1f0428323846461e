// @ts-check
import { moment } from "./text.js";

/**
 * @typedef {{
 *   id: string, seed?: string, workload?: string, scenario?: string, defect?: string, build?: string, commit?: string,
 *   digest?: string, faults: string[], started: string, causes: Cause[]
 * }} Run
 * @typedef {{
 *   what: string, mechanism: string, signature?: string, identity: string, nodes: string[]
 * }} Cause
 */

const texts = new WeakMap();

/** Everything about a run that can be looked for. */
/** @param {Run} run */
function textOf(run) {
  if (!texts.has(run)) {
    const causes = run.causes.flatMap(cause =>
      [cause.what, cause.mechanism, cause.signature, cause.identity, ...cause.nodes]);
    const facts = [run.id, run.seed, run.workload, run.scenario, run.defect, run.build, run.commit, run.digest];
    texts.set(run, ["seed", ...facts, ...run.faults, moment(run.started), ...causes].join(" ").toLowerCase());
  }
  return texts.get(run);
}

/**
 * Returns the test for a search text. A cause's identity finds the runs with that cause, `seed N` those with that seed,
 * and any other word those that have it whole.
 * @param {string} text
 * @param {Run[]} runs All runs of the store.
 * @returns {(run: Run) => boolean}
 */
export function parseSearch(text, runs) {
  const hasCause = (/** @type {Run} */ run) => run.causes.some(cause => cause.identity === text);
  if (runs.some(hasCause))
    return hasCause;
  const tests = [...text.toLowerCase().matchAll(/seed\s+(\d+)(?!\S)|\S+/g)]
    .map(([word, seed]) => seed ? (/** @type {Run} */ run) => run.seed === seed : parseWord(word, runs));
  return run => tests.every(test => test(run));
}

/**
 * The start of a word is enough for a commit or digest, and for a word that is still being typed. A number must be
 * whole, so that U-13 never finds U-130.
 * @param {string} word
 * @param {Run[]} runs
 * @returns {(run: Run) => boolean}
 */
function parseWord(word, runs) {
  const start = `(?<![\\p{L}\\d])${word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")}`;
  const [isWhole, isStart] = [`${start}(?![\\p{L}\\d])`, start].map(pattern => new RegExp(pattern, "u"))
    .map(pattern => (/** @type {Run} */ run) => pattern.test(textOf(run)));
  if (/^(sha256:)?[\da-f]{7,}$/.test(word))
    return run => isWhole(run) || [run.commit, run.digest, run.digest?.split(":").at(-1)]
      .some(hash => hash !== undefined && hash !== null && hash.length >= 7 && (hash.startsWith(word) || word.startsWith(hash)));
  return /\d$/.test(word) || runs.some(isWhole) ? isWhole : isStart;
}

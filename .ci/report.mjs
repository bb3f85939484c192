// Reads the logs of Maven runs. Prints the time of each module, the slowest classes and every failure.
// It exits with 1 unless each build has ended and logged no error, because Maven is told to go on after failures.
import { readFileSync } from 'node:fs';

const SLOWEST = 20;
const MODULE = /^\[INFO] Superblock :: (\S+).* (SUCCESS|FAILURE) \[ *(?:(\d+):(\d+) (min|h)|([\d.]+) s)]/;
const CLASS = /Tests run: .* Time elapsed: ([\d,.]+) s.* -- in network\.superblock\.(\S+)/;
const FAILURE = /^\[(ERROR|FAIL)|^\s*(not ok|✖) /;
const FAILED_METHOD = /^\[ERROR] network\..* <<< (FAILURE|ERROR)!$/;
const LINES_OF_MESSAGE = 40;

/** @typedef {{ name: string, seconds: number }} Timed */

/** @param {string} line @returns {Timed[]} */
function moduleIn(line) {
  const [, name, , large, small, unit, seconds] = line.match(MODULE) ?? [];
  if (!name) return [];
  const time = unit ? (60 * Number(large) + Number(small)) * (unit === 'h' ? 60 : 1) : Number(seconds);
  return [{ name, seconds: time }];
}

/** @param {string} line @returns {Timed[]} */
function classIn(line) {
  const [, seconds, name] = line.match(CLASS) ?? [];
  return name && seconds ? [{ name, seconds: Number(seconds.replace(',', '')) }] : [];
}

/** @param {string} title @param {Timed[]} rows @param {number} [limit] */
function print(title, rows, limit) {
  console.log(`\n${title}`);
  for (const { name, seconds } of rows.toSorted((a, b) => b.seconds - a.seconds).slice(0, limit)) {
    console.log(`${seconds.toFixed(0).padStart(6)} s  ${name}`);
  }
}

/**
 * Returns the line if it reports a failure. A failed method comes with its message, which may be a script's output.
 * @param {string} line @param {number} index @param {string[]} lines
 */
function failureAt(line, index, lines) {
  if (!FAILED_METHOD.test(line)) return FAILURE.test(line) ? [line] : [];
  const next = lines.slice(index + 1, index + 1 + LINES_OF_MESSAGE);
  const end = next.findIndex((each) => each.startsWith('\tat ') || each.startsWith('['));
  return [line, ...next.slice(0, end < 0 ? undefined : end).map((each) => `    ${each.slice(0, 200)}`)];
}

const logs = process.argv.slice(2).map((file) => ({ file, lines: readFileSync(file, 'utf8').split('\n') }));
const lines = logs.flatMap((log) => log.lines);
print('Modules, which overlap in time:', lines.flatMap(moduleIn));
print(`The ${SLOWEST} slowest classes:`, lines.flatMap(classIn), SLOWEST);

const failures = lines.flatMap(failureAt);
for (const log of logs) {
  if (!log.lines.includes('[INFO] BUILD SUCCESS')) failures.push(`The build in ${log.file} has not succeeded.`);
}
if (failures.length > 0) {
  console.log(`\nFailures:\n${failures.join('\n')}`);
  process.exitCode = 1;
}

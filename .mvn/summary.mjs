// Reads Maven's log. Prints its progress and its errors, and at the end one count of all tests.
import { createInterface } from 'node:readline';

// JUnit sums up each module in one line, and so does forge. Node's test runner has a line for each number.
const COUNTS = [
  /Tests run: (?<run>\d+), Failures: (?<failed>\d+), Errors: (?<errors>\d+), Skipped: (?<skipped>\d+)$/,
  /tests? passed, (?<failed>\d+) failed, (?<skipped>\d+) skipped \((?<run>\d+) total tests\)/,
  /^[#ℹ] (tests (?<run>\d+)|fail (?<failed>\d+)|cancelled (?<errors>\d+)|skipped (?<skipped>\d+))$/,
];
const MODULE = /Building Superblock :: (.+) \S+ +\[(\d*[05])\/(\d+)]/;
const WORTH_SHOWING = /^\[(ERROR|FAIL)|^\s*(not ok|✖) |^Error|error TS\d|^artifacts differ|BUILD [A-Z]+$|Total time/;

const total = { run: 0, failed: 0, errors: 0, skipped: 0 };
for await (const line of createInterface({ input: process.stdin })) {
  for (const pattern of COUNTS) {
    for (const [name, count] of Object.entries(line.match(pattern)?.groups ?? {})) total[name] += Number(count ?? 0);
  }
  const module = line.match(MODULE);
  if (module) {
    console.log(`  module ${module[2]} of ${module[3]} (${module[1]}), after ${Math.round(process.uptime())} s`);
  } else if (WORTH_SHOWING.test(line)) {
    console.log(line);
  }
}
console.log(`Tests run: ${total.run}, Failures: ${total.failed}, Errors: ${total.errors}, Skipped: ${total.skipped}`);

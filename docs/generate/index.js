// Fails if a page of the reference is stale, or rewrites it if the argument is `write`. ReferenceTest in tools/devnet
// does the same for the pages that come from Java.
import { readFileSync, writeFileSync } from 'node:fs';
import { appsPage, operatorsPage } from './http.js';
import { recordsPage } from './records.js';
import { sdkPage } from './sdk.js';

const pages = { sdk: sdkPage, http: appsPage, 'http-operators': operatorsPage, records: recordsPage };
for (const [name, page] of Object.entries(pages)) {
  const file = `reference/${name}.md`;
  const text = `${page().flat(Infinity).filter(Boolean).join('\n\n')}\n`;
  if (process.argv[2] === 'write') writeFileSync(file, text);
  if (readFileSync(file, 'utf8') !== text) {
    console.error(`docs/${file} is stale. Run "npm run reference write" in docs.`);
    process.exitCode = 1;
  }
}

// Fails for each dead link, and for each page that the list of contents lacks. VitePress checks no anchor and no file.
import { existsSync } from 'node:fs';
import { chapters, contents, pages, resolve, root } from './pages.js';

function fail(page, why) {
  console.error(`${page}: ${why}`);
  process.exitCode = 1;
}

const listed = [contents, ...chapters().flatMap(([, files]) => files)];
for (const [page, { links }] of pages) {
  if (/^docs\/(?!adr\/)/.test(page) && !listed.includes(page)) fail(page, `${contents} does not link to this page`);
  for (const { href } of links) {
    const { file, anchor } = resolve(page, href) ?? {};
    if (file && (file.startsWith('..') || !existsSync(root + file))) fail(page, `no such file: ${href}`);
    if (anchor && pages.has(file) && !pages.get(file).anchors.includes(anchor)) fail(page, `no such heading: ${href}`);
  }
}

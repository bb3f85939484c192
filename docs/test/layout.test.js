// Opens the built site in Chromium, on a phone's screen and on a laptop's. Run `npm run build` first.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { delimiter, extname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { chromium } from 'playwright-core';
import { pages, root } from '../.vitepress/pages.js';

const TYPES = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.mjs': 'text/javascript' };
const executablePath = process.env.PATH.split(delimiter)
  .flatMap((folder) => ['chromium', 'chromium-browser', 'google-chrome'].map((name) => join(folder, name)))
  .find(existsSync);

const withDiagram = [...pages.keys()].filter((file) => /^```mermaid$/m.test(readFileSync(root + file, 'utf8')));
const references = [...pages.keys()].filter((file) => file.startsWith('docs/reference/'));

describe('the site', { skip: !executablePath && 'Chromium is missing' }, () => {
  const server = createServer(({ url }, response) => readFile(join(root, 'docs/target/site', url)).then(
    (bytes) => response.writeHead(200, { 'content-type': TYPES[extname(url)] ?? 'text/plain' }).end(bytes),
    () => response.writeHead(404).end(),
  ));
  let browser;
  let page;

  before(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    browser = await chromium.launch({
      executablePath,
      args: ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
    });
    page = await browser.newPage();
    // Other tests may keep the processors busy.
    page.setDefaultTimeout(300_000);
  });

  after(async () => {
    await browser?.close();
    server.close();
  });

  /** Opens a page once, and yields each screen's width after it has resized the window. */
  async function* screens(file) {
    const path = file.replace(/README\.md$/, 'index.md').replace(/\.md$/, '.html');
    assert.ok((await page.goto(`http://127.0.0.1:${server.address().port}/${path}`)).ok(), `${path} is not built`);
    await page.evaluate(() => document.fonts.ready);
    for (const width of [1280, 360]) {
      await page.setViewportSize({ width, height: 800 });
      yield width;
    }
  }

  const hiddenWidths = (selector) => page.$$eval(selector, (all) => all.map((it) => it.scrollWidth - it.clientWidth));

  /** Returns the smallest font size of a diagram's labels on the screen, in pixels. */
  const smallestLabel = () => page.locator('.diagram svg').first().evaluate((svg) => {
    const labels = [...svg.querySelectorAll('text, p')].filter((label) => label.textContent.trim());
    const sizes = labels.map((label) => Number.parseFloat(getComputedStyle(label).fontSize));
    return sizes.toSorted((a, b) => a - b)[0] * svg.getScreenCTM().a;
  });

  for (const file of withDiagram) {
    test(`has legible labels in the diagram of ${file}`, async () => {
      for await (const width of screens(file)) {
        const size = await smallestLabel();
        assert.ok(size >= 10, `a label has ${size} px at a width of ${width} px`);
        assert.deepEqual(await hiddenWidths('html'), [0], 'the diagram must scroll, and not the page');
      }
    });
  }

  test('lets a reader scroll a wide diagram, fit it to the page, and enlarge it again', async () => {
    for await (const _ of screens('ARCHITECTURE.md')) {
      const legible = await smallestLabel();
      await page.locator('.drawing').press('ArrowRight');
      await page.waitForFunction(() => document.querySelector('.drawing').scrollLeft > 0);

      await page.getByRole('button', { name: 'Fit to the page' }).click();
      assert.deepEqual(await hiddenWidths('.drawing'), [0]);
      await page.getByRole('button', { name: 'Enlarge' }).click();
      assert.equal(await smallestLabel(), legible);
    }
  });

  test('shows the descriptions in the tables of the reference without scrolling', async () => {
    let tables = 0;
    for (const file of references) {
      for await (const width of screens(file)) {
        const hidden = await hiddenWidths('.vp-doc table');
        assert.deepEqual(hidden.filter((pixels) => pixels > 1), [], `${file} at a width of ${width} px`);
        tables += hidden.length;
      }
    }
    assert.ok(tables > 0);
  });
});

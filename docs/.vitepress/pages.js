// Reads the repository's Markdown. All paths here are relative to the repository's root.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';
import { globSync } from 'tinyglobby';

export const root = fileURLToPath(new URL('../..', import.meta.url));
export const ignore = ['**/node_modules/**', '**/target/**', 'tools/bench/results/**'];
export const contents = 'docs/README.md';
export const pages = new Map(globSync('**/*.md', { cwd: root, ignore }).map((file) => [file, read(file)]));

/** Says where a link on a page leads, or returns nothing if it leaves the repository. A folder means its README. */
export function resolve(page, href) {
  if (/^[a-z]+:/.test(href)) return undefined;
  const [path, anchor] = decodeURI(href).split('#');
  const file = path ? join(dirname(page), path).replace(/\/$/, '') : page;
  const index = join(file, 'README.md');
  return { file: pages.has(index) ? index : file, anchor };
}

/** Returns the pages that the list of contents names, by its `##` headings. Each is where it is first named. */
export function chapters() {
  const seen = new Set();
  const found = new Map();
  const { links } = pages.get(contents);
  // The introduction may name a page that a chapter names again.
  links.forEach(({ section }) => found.set(section, []));
  for (const { href, section } of links.toSorted((a, b) => !a.section - !b.section)) {
    const file = resolve(contents, href)?.file;
    if (pages.has(file) && !seen.has(file)) found.get(section).push(file);
    seen.add(file);
  }
  return [...found].filter(([, files]) => files.length > 0);
}

function read(file) {
  const tokens = new MarkdownIt({ html: true }).parse(readFileSync(root + file, 'utf8'), {});
  const slugger = new Slugger();
  const page = { anchors: [], links: [] };
  let section;
  for (const [i, { type, tag, children }] of tokens.entries()) {
    if (type === 'heading_open') {
      const text = tokens[i + 1].children.map(({ content }) => content).join('');
      page.title ??= text;
      page.anchors.push(slugger.slug(text));
      if (tag === 'h2') section = text;
    }
    for (const child of children ?? []) {
      const href = child.attrGet('href') ?? child.attrGet('src');
      if (href) page.links.push({ href, section });
    }
  }
  return page;
}

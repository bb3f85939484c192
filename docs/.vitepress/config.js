import { cpSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { slug } from 'github-slugger';
import { globSync } from 'tinyglobby';
import { defineConfig } from 'vitepress';
import { chapters, ignore, pages, resolve, root } from './pages.js';

const modules = `${root}docs/node_modules`;
const route = (page) => page.replace(/README\.md$/, 'index.md');

/** The site holds a copy of each source file that a page links to. Web servers hide names that begin with a dot. */
const copyOf = (file) => `/source/${file}${/\.(json|png|svg)$/.test(file) ? '' : '.txt'}`.replaceAll('/.', '/_');
const linkedSources = new Set();

function rewriteLinks({ tokens, env }) {
  for (const link of tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open')) {
    const href = link.attrGet('href');
    const target = !href.startsWith('#') && resolve(env.relativePath, href);
    if (!target) continue;
    if (target.file.endsWith('.md')) {
      link.attrSet('href', `/${route(target.file)}${target.anchor ? `#${target.anchor}` : ''}`);
    } else {
      linkedSources.add(target.file);
      link.attrSet('href', copyOf(target.file));
      link.attrSet('target', '_self');
    }
  }
}

/** Gives each table cell its column's heading, which tables.css shows on a narrow page. */
function labelCells({ tokens }) {
  let headings;
  let column;
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'table_open') headings = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open') headings.push(tokens[i + 1].children.map(({ content }) => content).join(''));
    if (token.type === 'td_open') token.attrSet('data-heading', headings[column++]);
  }
}

/** Lets a line break within a long name, so that the name does not push a table's last column out of the page. */
const breakable = (html) => (html.length > 16 ? html.replace(/[._/,]|[a-z](?=[A-Z])|[^\W_]{24}/g, '$&<wbr>') : html);

/** A folder's copy is the list of its files. */
function copySource(file, outDir) {
  const [from, to] = [root + file, outDir + copyOf(file)];
  const list = () => globSync('**', { cwd: from, ignore }).sort().map((name) => `${file}/${name}\n`).join('');
  mkdirSync(dirname(to), { recursive: true });
  writeFileSync(to, statSync(from).isDirectory() ? list() : readFileSync(from));
}

export default defineConfig({
  title: 'Superblock',
  description: 'Cross-rollup transactions for rollups, all or none.',
  srcDir: '..',
  srcExclude: ignore,
  outDir: 'target/site',
  cacheDir: 'target/cache',
  rewrites: route,
  // check.js has checked them.
  ignoreDeadLinks: true,
  themeConfig: {
    nav: [{ text: 'Handbook', link: '/docs/' }],
    search: { provider: 'local', options: { detailedView: true } },
    outline: [2, 3],
    sidebar: chapters().map(([text, files]) => ({
      text,
      collapsed: text ? true : undefined,
      items: files.map((file) => ({ text: pages.get(file).title, link: `/${file.replace(/(README)?\.md$/, '')}` })),
    })),
  },
  // A page must read as it does on GitHub: the anchors are the same, and braces are plain text.
  markdown: {
    anchor: { slugify: slug },
    attrs: { disable: true },
    config(md) {
      const { rules } = md.renderer;
      const { fence } = rules;
      md.core.ruler.push('links', rewriteLinks);
      md.core.ruler.push('tables', labelCells);
      rules.code_inline = (tokens, i) => `<code v-pre>${breakable(md.utils.escapeHtml(tokens[i].content))}</code>`;
      rules.fence = (tokens, i, ...rest) => (tokens[i].info === 'mermaid'
        ? `<Diagram source="${encodeURIComponent(tokens[i].content)}" />`
        : fence(tokens, i, ...rest));
    },
  },
  vite: {
    // The pages outside docs have no node_modules above them.
    plugins: [{
      name: 'vue-of-docs',
      resolveId(id) {
        return /^vue(\/|$)/.test(id) ? this.resolve(id, `${root}docs/package.json`) : null;
      },
    }],
    build: { chunkSizeWarningLimit: 2000 },
  },
  buildEnd({ outDir }) {
    linkedSources.forEach((file) => copySource(file, outDir));
    // We take Mermaid's own bundle, because bundling it again is slow.
    cpSync(`${modules}/mermaid/dist/mermaid.esm.min.mjs`, `${outDir}/mermaid/index.mjs`);
    cpSync(`${modules}/mermaid/dist/chunks`, `${outDir}/mermaid/chunks`, {
      recursive: true,
      // This folder holds the chunks of the bundle that is not minified.
      filter: (file) => !file.endsWith('esm'),
    });
  },
});

import { slug } from 'github-slugger';

export const code = (text) => `\`${text}\``;
export const fence = (language, text) => `\`\`\`${language}\n${text}\n\`\`\``;
export const link = (heading) => `[${code(heading)}](#${slug(heading)})`;
export const oneLine = (text) => text.replace(/\s+/g, ' ').trim();

/** Turns a comment into Markdown, where `<name>` would be a tag. */
export const prose = (text) => (text ?? '').replace(/`[^`]*`|</g, (found) => (found === '<' ? '&lt;' : found));

export const wrap = (text) => oneLine(text).replace(/(.{1,120})(?: |$)/g, '$1\n').trim();

/** Leaves out the columns that are empty, and the whole table if it has no row. */
export function table(head, rows) {
  const line = (cells) => `| ${head.flatMap((_, i) => (
    rows.some((row) => row[i]) ? oneLine(`${cells[i] || ''}`).replaceAll('|', '\\|') : []
  )).join(' | ')} |`;
  return rows.length > 0 && [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

// Maven runs this. It installs the pinned packages unless they are there, and takes the external code from them.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

const root = new URL('..', import.meta.url);
const stamp = new URL('node_modules/.installed', root);
const manifests = ['package.json', 'package-lock.json'].map((name) => readFileSync(new URL(name, root), 'utf8'));
const wanted = [process.platform, process.arch, ...manifests].join('\n');

if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== wanted) {
  execFileSync('npm', ['ci', '--loglevel=error'], { cwd: root, stdio: 'inherit' });
  writeFileSync(stamp, wanted);
}
await import('./external.mjs');

// Writes page/lib, which git ignores: the parts of ox that the page uses, their licences, and the contracts' ABIs.
// The console serves these files itself, so the page needs no other host. The page's own scripts are not built.
import { execSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
const LIB = 'src/main/resources/page/lib';
const INSTALLED = 'node_modules/.installed';
const read = (file) => readFileSync(file, 'utf8');

if (!existsSync(INSTALLED) || read(INSTALLED) !== read('package-lock.json')) {
  execSync('npm ci --loglevel=error', { stdio: 'inherit' });
  copyFileSync('package-lock.json', INSTALLED);
}
const { build } = await import('esbuild');
const { metafile } = await build({
  stdin: {
    contents: `
      export { from as parseItem, getSelector, getSignatureHash } from 'ox/AbiItem';
      export { decode as decodeParameters, from as parseParameters } from 'ox/AbiParameters';
      export { keccak256 } from 'ox/Hash';
      export { toHex as decodeRlp } from 'ox/Rlp';
      export { fromNumber as hexOfNumber, toBytes as bytesOfHex } from 'ox/Hex';`,
    resolveDir: '.',
  },
  banner: { js: '// LICENSES.txt beside this file names the authors.' },
  bundle: true,
  format: 'esm',
  metafile: true,
  minify: true,
  outfile: `${LIB}/ox.js`,
});
const bundled = Object.keys(metafile.outputs[`${LIB}/ox.js`].inputs);
const packages = new Set(bundled.flatMap((file) => file.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
const licenceOf = (folder) => `${folder.replace(/.*node_modules\//, '')}\n\n${read(`${folder}/LICENSE`)}`;
writeFileSync(`${LIB}/LICENSES.txt`, [...packages].sort().map(licenceOf).join('\n\n'));

const abisIn = (folder, ...names) => names.flatMap((name) => JSON.parse(read(`${folder}/${name}.json`)).abi);
const OURS = '../libs/contract-bindings/src/main/resources/contracts';
const OPENZEPPELIN = '../contracts/node_modules/@openzeppelin/contracts/build/contracts';
const UNISWAP = '../contracts/node_modules/@uniswap/v4-periphery/foundry-out';
const foreignErrors = [
  ...abisIn(OPENZEPPELIN, 'IERC721Errors', 'IERC1155Errors', 'Ownable', 'AccessControl', 'Pausable', 'ReentrancyGuard'),
  ...abisIn(OPENZEPPELIN, 'Address', 'Clones', 'Create2', 'Errors', 'SafeCast', 'SafeERC20'),
  ...abisIn(UNISWAP, 'ISignatureTransfer.sol/ISignatureTransfer'),
  ...abisIn(UNISWAP, 'SignatureVerification.sol/SignatureVerification.default'),
].filter(({ type }) => type === 'error');
const abi = [
  ...foreignErrors,
  ...abisIn(UNISWAP, 'IMulticall3.sol/IMulticall3.default'),
  // The newest version of a contract has the whole ABI of the older ones.
  ...abisIn(OURS, 'ReserveV2', 'RemoteAccountV2', 'OrderExecutor', 'PingPong', 'Relay', 'CrosschainTokenV2'),
  ...abisIn(OURS, 'TokenBridgeV2', 'OrdersV2', 'Erc7786Adapter', 'CallRouter', 'Mailbox'),
];
const kept = ['type', 'name', 'inputs', 'indexed', 'components'];
writeFileSync(`${LIB}/contracts.js`, `export const abi = ${JSON.stringify(abi, kept)};\n`);

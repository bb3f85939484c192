// Takes Permit2's deployed code from Uniswap's package, for the devnet and the tests. Git ignores the result.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

const source = '../node_modules/@uniswap/v4-periphery/lib/permit2/test/utils/DeployPermit2.sol';
const folder = new URL('../../libs/contract-bindings/src/main/resources/external/', import.meta.url);
const [, code] = readFileSync(new URL(source, import.meta.url), 'utf8').match(/hex"(\p{Hex_Digit}+)"/u);

mkdirSync(folder, { recursive: true });
writeFileSync(new URL('Permit2.hex', folder), `0x${code}`);

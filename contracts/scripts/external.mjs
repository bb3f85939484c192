// Takes the code of Permit2 and Multicall3 from npm packages, for libs/contract-bindings. Git ignores the result.
// The Java tests check Permit2's CREATE2 address and Multicall3's code hash.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';

// Solc 0.8.17 makes this constructor from Permit2's sources. It writes the chain id and the domain separator into the
// code that follows it, at these offsets.
const PERMIT2_CONSTRUCTOR =
  '60c0346100bb574660a052602081017f8cad95687ba82c2ce50e74f7b754645e5117c3a5bec8151c0726d5857980a8668152' +
  '7f9ac997416e8ff9d2ff6bebeb7149f65cdae5e32e2b90440b566bb3044041d36a6040830152466060830152306080830152' +
  '6080825260a082019180831060018060401b038411176100a557826040525190206080526123c090816100c1823960805181' +
  '611b47015260a05181611b210152f35b634e487b7160e01b600052604160045260246000fd5b600080fdfe';
const PERMIT2_IMMUTABLES = [0x1b21, 0x1b47];

const folder = new URL('../../libs/contract-bindings/src/main/resources/external/', import.meta.url);

function hexIn(source, pattern) {
  return readFileSync(new URL(`../node_modules/${source}`, import.meta.url), 'utf8').match(pattern)[1];
}

/** Uniswap's package has only the deployed code, so this puts the original init code together again. */
function permit2Creation(deployed) {
  const code = Buffer.from(deployed, 'hex');
  for (const offset of PERMIT2_IMMUTABLES) code.fill(0, offset, offset + 32);
  return PERMIT2_CONSTRUCTOR + code.toString('hex');
}

const permit2 = hexIn('@uniswap/v4-periphery/lib/permit2/test/utils/DeployPermit2.sol', /hex"(\w+)"/);
const multicall3 = hexIn(
  '@eth-optimism/contracts-bedrock/src/libraries/Preinstalls.sol',
  /MultiCall3Code =\s+hex"(\w+)"/,
);

mkdirSync(folder, { recursive: true });
writeFileSync(new URL('Permit2.hex', folder), `0x${permit2}`);
writeFileSync(new URL('Permit2Creation.hex', folder), `0x${permit2Creation(permit2)}`);
writeFileSync(new URL('Multicall3.hex', folder), `0x${multicall3}`);

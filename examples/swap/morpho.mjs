// Compiles and deploys Morpho Blue from its own package, which you must install first. Its licence is BUSL-1.1.
import { readFileSync } from 'node:fs';
import solc from 'solc-for-morpho';
import { encodeAbiParameters, keccak256, maxUint256, parseAbiParameters, parseEther } from 'viem';
import { deploy, write } from './devnet.mjs';

const PACKAGE = 'node_modules/@morpho-org/morpho-blue/src/';
const FILES = { Morpho: 'Morpho.sol', OracleMock: 'mocks/OracleMock.sol', IrmMock: 'mocks/IrmMock.sol' };

/** Opens a market in which 100 of the collateral are worth one of the loan token, and supplies 10 of that token. */
export async function openMorpho(rollup, loanToken, collateral) {
  const source = (file) => readFileSync(PACKAGE + file, 'utf8');
  const { contracts } = JSON.parse(solc.compile(JSON.stringify({
    language: 'Solidity',
    sources: Object.fromEntries(Object.values(FILES).map((file) => [file, { content: source(file) }])),
    settings: { optimizer: { enabled: true }, outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } },
  }), { import: (file) => ({ contents: source(file) }) }));
  const create = (name, ...args) => {
    const { abi, evm } = contracts[FILES[name]][name];
    return deploy(rollup, { abi, bytecode: `0x${evm.bytecode.object}` }, ...args);
  };

  const owner = rollup.account.address;
  const [morpho, oracle, irm] = [await create('Morpho', owner), await create('OracleMock'), await create('IrmMock')];
  const market = [loanToken.address, collateral, oracle.address, irm.address, parseEther('0.8')];
  await write(rollup, oracle, 'setPrice', 10n ** 34n);
  await write(rollup, morpho, 'enableIrm', irm.address);
  await write(rollup, morpho, 'enableLltv', market[4]);
  await write(rollup, morpho, 'createMarket', market);
  await write(rollup, loanToken, 'approve', morpho.address, maxUint256);
  await write(rollup, morpho, 'supply', market, parseEther('10'), 0n, owner, '0x');
  const id = keccak256(encodeAbiParameters(parseAbiParameters('address, address, address, address, uint256'), market));
  return { morpho, market, id };
}

// Compiles Tickets.sol. In your own project, Foundry or Hardhat does this.
import { readFileSync } from 'node:fs';
import solc from 'solc';
import type { Abi, Hex } from 'viem';

const input = {
  language: 'Solidity',
  sources: { 'examples/Tickets.sol': { content: readFileSync('Tickets.sol', 'utf8') } },
  settings: { evmVersion: 'cancun', outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } },
};
const readImport = (path: string) => ({ contents: readFileSync(`../${path}`, 'utf8') });
const output = JSON.parse(solc.compile(JSON.stringify(input), { import: readImport }));
for (const error of output.errors ?? []) if (error.severity === 'error') throw new Error(error.formattedMessage);

export function compiled(name: string): { abi: Abi; bytecode: Hex } {
  const { abi, evm } = output.contracts['examples/Tickets.sol'][name];
  return { abi, bytecode: `0x${evm.bytecode.object}` };
}

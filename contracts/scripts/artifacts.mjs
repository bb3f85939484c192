// Copies what the Java code needs from forge's output to the Java modules, one artifact for each contract.
// With --check it writes nothing and fails when an artifact differs. It never writes or deletes a released artifact.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const sourcesOfArtifacts = {
  '../libs/contract-bindings/src/main/resources/contracts': ['src', 'demo'],
  '../tools/bench/src/main/resources/fixtures': ['bench'],
  '../tools/market/src/main/resources/market': ['market'],
};

const released = Object.values(JSON.parse(readFileSync(join(root, 'released.json'), 'utf8')))
  .flatMap((version) => Object.keys(version.initCodeHashes).map((contract) => `${contract}.json`));

function compiled(sources) {
  const files = sources.flatMap((folder) => readdirSync(join(root, folder), { recursive: true }));
  const contracts = files.filter((file) => file.endsWith('.sol')).map((file) => basename(file, '.sol'));
  return new Map(contracts.flatMap(artifactOf));
}

/** Each source file holds one contract of its own name. Interfaces and internal libraries get no artifact. */
function artifactOf(contract) {
  const output = readFileSync(join(root, `target/out/${contract}.sol/${contract}.json`), 'utf8');
  const { abi, bytecode, deployedBytecode, metadata, methodIdentifiers, storageLayout } = JSON.parse(output);
  if (bytecode.object === '0x' || Object.keys(methodIdentifiers).length === 0) return [];
  const artifact = {
    contract,
    compiler: metadata.compiler.version,
    evmVersion: metadata.settings.evmVersion,
    abi,
    bytecode: bytecode.object,
  };
  if (contract === 'Mailbox') {
    artifact.deployedBytecode = deployedBytecode.object;
    artifact.ownerOffsets = ownerOffsetsOf(deployedBytecode);
    artifact.storageLayout = layoutOf(storageLayout);
  }
  return [[`${contract}.json`, `${JSON.stringify(artifact, null, 2)}\n`]];
}

/** The offsets in the mailbox's code where its constructor puts the owner. */
function ownerOffsetsOf({ immutableReferences }) {
  const immutables = Object.values(immutableReferences);
  if (immutables.length !== 1) throw new Error('MailboxContract.code expects that owner is the only immutable');
  return immutables[0].map(({ start }) => start);
}

/** The part of solc's storage layout that is stable: its type ids count syntax nodes. */
function layoutOf(layout) {
  return layout.storage.map(({ label, slot, offset, type }) => ({
    label,
    slot: Number(slot),
    offset,
    bytes: Number(layout.types[type].numberOfBytes),
    type: layout.types[type].label,
  }));
}

function committed(artifacts) {
  const names = readdirSync(artifacts).filter((name) => name.endsWith('.json'));
  return new Map(names.map((name) => [name, readFileSync(join(artifacts, name), 'utf8')]));
}

function differences(fresh, old) {
  const names = new Set([...fresh.keys(), ...old.keys()]);
  return [...names].filter((name) => fresh.get(name) !== old.get(name)).sort();
}

function update(sources, artifacts) {
  const fresh = compiled(sources);
  const old = committed(artifacts);
  const changed = differences(fresh, old);
  const frozen = changed.filter((name) => released.includes(name));
  if (frozen.length > 0) {
    throw new Error(
      `the sources, the compiler or a library no longer yield these released artifacts: ${frozen.join(', ')}. ` +
        'Undo that change; see contracts/README.md, "Released contracts"',
    );
  }
  if (!process.argv.includes('--check')) {
    for (const name of changed) {
      const path = join(artifacts, name);
      if (fresh.has(name)) writeFileSync(path, fresh.get(name));
      else rmSync(path);
    }
    console.log(`${changed.length} of ${fresh.size} artifacts of ${sources.join(', ')} changed`);
  } else if (changed.length > 0) {
    throw new Error(`artifacts differ from their sources: ${changed.join(', ')}; run npm run compile`);
  }
}

try {
  for (const [artifacts, sources] of Object.entries(sourcesOfArtifacts)) update(sources, join(root, artifacts));
} catch (failure) {
  console.error(failure.message);
  process.exitCode = 1;
}

package network.superblock.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.cli.Terminal;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.SettlementContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Mining;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.messages.envelope.KeyFile;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.BlocksTree;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.SuperblockHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("acceptance")
class L1CommandsIT {
  /** The key of anvil's second account is public knowledge. */
  private static final String KEY =
      "59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d";

  @Test
  void showsWhatItWouldVoidAndThenVoidsIt(@TempDir Path directory) throws Exception {
    try (var l1 = EthereumNode.start(NodeOptions.l2(1).mining(new Mining.EveryTransaction()))) {
      var authority = SigningKey.fromHex(KEY).address();
      var hash = AbiWord.of(1);
      var registry = send(l1, "", RegistryContract.creation(authority));
      var rollup = rollup(authority, authority);
      send(l1, registry, RegistryContract.register(rollup));
      var network = new NetworkId("test");
      var contract =
          send(
              l1,
              "",
              SettlementContract.creation(
                  authority, authority, hash, Address.fromHex(registry), network));
      var signature =
          new HeadDomain(network)
              .sign(rollup.chain(), rollup.anchor(), hash, 0, SigningKey.fromHex(KEY));
      var head = new Publication.SignedHead(rollup.chain(), rollup.anchor(), signature);
      var root = BlocksTree.of(new TreeMap<>(Map.of(head.chain(), head.block()))).root();
      for (var n = 1; n <= 3; n++) {
        var header = new SuperblockHeader(new SuperblockNumber(n), new Slot(n), hash, root, hash);
        send(l1, contract, SettlementContract.publish(new Publication(header, List.of(head))));
        hash = header.hash();
      }
      var command = "rollback --json --last-valid 1 --l1 " + l1.rpc() + " --settlement ";
      var right = "--key-file=" + Files.writeString(directory.resolve("right"), KEY);
      var wrong = "--key-file=" + Files.writeString(directory.resolve("wrong"), "11".repeat(32));

      assertThat(run(command + authority, right).err()).contains("L1 has no contract at");
      assertThat(run(command + contract, wrong).err()).contains("the authority " + authority);
      assertThat(run(command + contract).code()).isEqualTo(Exit.NO);
      assertThat(run(command + contract, "--dry-run").out())
          .contains("\"firstVoid\":2,\"lastVoid\":3");
      assertThat(run(command + contract, "--dry-run", right).code()).isEqualTo(Exit.OK);
      assertThat(run(command + contract, right).out()).contains("\"lastVoid\":3", "transaction");
      assertThat(run(command + contract, right).err()).contains("the last superblock on L1 is 1");
      JsonRpcClient.of(l1.rpc()).call("evm_increaseTime", Duration.ofDays(4).toSeconds());
      JsonRpcClient.of(l1.rpc()).call("evm_mine");
      assertThat(run(command.replace("valid 1", "valid 0") + contract, right).err())
          .contains("superblock 1 is too old to be rolled back");
      assertThat(run(command + contract, right).code()).isEqualTo(Exit.OK);
      l1.stop();
      assertThat(run(command + contract, right).code()).isEqualTo(Exit.UNREACHABLE);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--service=block-store-service, 'addPublisherKey(2, 0x'",
    "--chain=7, --sequencer-address 0x"
  })
  void aSigningKeyIsReplacedOnceItIsFinal(String whose, String advice, @TempDir Path directory)
      throws Exception {
    try (var l1 = EthereumNode.start(NodeOptions.l2(1).mining(new Mining.EveryTransaction()))) {
      var owner = SigningKey.fromHex(KEY).address();
      var registry = send(l1, "", RegistryContract.creation(owner));
      var file = Files.writeString(directory.resolve("key"), KEY);
      var command = "keys rotate --l1 " + l1.rpc() + " --registry " + registry;
      assertThat(run(command, file.toString(), whose).err()).contains("L1 has no contract at");
      assertThat(run(command, file.toString(), "--service=nobody").err())
          .contains("there is no service nobody");

      var next = KeyFile.read(directory.resolve("key.next")).address();
      send(l1, registry, RegistryContract.register(rollup(owner, next)));
      send(
          l1,
          registry,
          RegistryContract.addPublisherKey(
              new PublisherKey(PublisherRole.BLOCK_STORE_SERVICE, next)));
      var waiting = run(command, file.toString(), whose);
      assertThat(waiting.code()).isEqualTo(Exit.NO);
      assertThat(waiting.out()).contains(advice);
      assertThat(file).hasContent(KEY);

      // These two blocks make the registration final.
      var halt = "halt --l1 " + l1.rpc() + " --registry " + registry;
      assertThat(run(halt, "--key-file=" + file).out()).contains("are halted");
      assertThat(run(halt, "--key-file=" + file, "--lift").out()).contains("may run");
      assertThat(run(command, file.toString(), whose).code()).isZero();
      assertThat(KeyFile.read(file).address()).isEqualTo(next);
      assertThat(directory.resolve("key.old")).hasContent(KEY);
      assertThat(directory.resolve("key.next")).doesNotExist();
    }
  }

  private static RegisteredRollup rollup(Address owner, Address sequencer) {
    var anchor = new BlockRef(new BlockNumber(0), AbiWord.of(1));
    return new RegisteredRollup(
        new ChainId(7),
        RollupKind.STANDALONE,
        owner,
        anchor,
        sequencer,
        owner,
        owner,
        "http://a",
        new Slot(1),
        true);
  }

  private static Terminal.Said run(String command, String... more) {
    return Terminal.run(
        Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toArray(String[]::new));
  }

  /** Returns the address of the contract that it creates, if any. */
  private static String send(EthereumNode l1, String to, Bytes data) {
    var node = new NodeClient(l1.rpc());
    // Anvil holds the account's key, and signs for it.
    var from = SigningKey.fromHex(KEY).address();
    var recipient = Optional.of(to).filter(_ -> !to.isEmpty()).map(Address::fromHex);
    var mined = node.awaitSuccess(node.sendAs(from, recipient, data, 10_000_000));
    return mined.created().map(Address::toString).orElse("");
  }
}

package network.superblock.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.contracts.RegistryContract;
import org.web3j.crypto.Credentials;
import org.web3j.protocol.core.methods.request.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Sets the registry's switch for xTs. It needs only L1, so it works while the publisher is down.
 */
@Command(
    name = "halt",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Halts all xTs by a switch on L1. Rollups and settlement go on.")
final class HaltCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private L1Option l1 = new L1Option();

  @Option(names = "--lift", description = "let xTs run again")
  private boolean lift;

  @Option(names = "--registry", required = true, description = "the registry's address on L1")
  private String registry = "";

  @Option(names = "--key-file", required = true, description = "the key of the registry's owner")
  private Path keyFile = Path.of("");

  @Override
  public Integer call() throws IOException {
    var contract = RotateCommand.address(registry).toString();
    var key = Credentials.create(RotateCommand.read(keyFile).exportHex());
    var data = RegistryContract.haltXts(!lift).toString();
    try (var _ = l1) {
      if (l1.read(contract, RegistryContract.xtsHalted()) == lift)
        l1.send(Transaction.createEthCallTransaction(key.getAddress(), contract, data), key);
    }
    spec.commandLine()
        .getOut()
        .println("Cross-chain transactions " + (lift ? "may run" : "are halted"));
    return Exit.OK;
  }
}

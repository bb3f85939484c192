package network.superblock.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.contracts.SettlementContract;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Credentials;
import org.web3j.protocol.core.methods.request.Transaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** Calls the settlement contract as its authority. With --settlement it needs only L1. */
@Command(name = "rollback", description = "Voids the superblocks on L1 after the last valid one.")
final class RollbackCommand implements Callable<Integer> {
  @Option(
      names = "--last-valid",
      required = true,
      paramLabel = "<n>",
      description = "the superblock that stays")
  private long lastValid;

  @Option(names = "--dry-run", description = "show what would happen, and send nothing")
  private boolean dryRun;

  @Option(
      names = "--key-file",
      paramLabel = "<file>",
      description = "the settlement authority's key")
  private @Nullable Path keyFile;

  @Option(names = "--settlement", description = "the contract's address (asked from the network)")
  private @Nullable String settlement;

  @Mixin private L1Option l1 = new L1Option();
  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var publisher = network.service("superblock-service");
    var contract = settlement;
    if (contract == null) {
      contract = publisher.get("/api/v1/settlement").path("contract").asString("");
    }
    try (var _ = l1) {
      rollBack(L1Option.address(contract));
      return Exit.OK;
    }
  }

  private void rollBack(String contract) throws IOException {
    var head = l1.read(contract, SettlementContract.head()).number().value();
    if (lastValid < 0 || lastValid >= head) {
      throw new RefusedException("the last superblock on L1 is " + head + ". Name an earlier one");
    }
    var authority = l1.read(contract, SettlementContract.settlementAuthority()).toString();
    var key = keyFile == null ? null : Credentials.create(KeyFiles.read(keyFile).exportHex());
    if (key == null ? !dryRun : !key.getAddress().equals(authority)) {
      throw new RefusedException("--key-file must hold the key of the authority " + authority);
    }

    var data = SettlementContract.rollBack(new SuperblockNumber(lastValid)).toString();
    var call = Transaction.createEthCallTransaction(authority, contract, data);
    var gas = l1.estimate(call);
    var facts = JsonMapper.shared().createObjectNode().put("dryRun", dryRun);
    facts.put("firstVoid", lastValid + 1).put("lastVoid", head);
    facts.put("from", authority).put("to", contract).put("data", data).put("gas", gas);
    if (key != null && !dryRun) {
      facts.put("transaction", l1.send(call, key));
    }
    output.print(facts);
  }
}

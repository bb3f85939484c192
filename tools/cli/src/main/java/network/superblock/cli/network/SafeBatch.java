package network.superblock.cli.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.superblock.cli.clock.ThisMachine;
import org.web3j.crypto.Keys;
import tools.jackson.databind.json.JsonMapper;

/** Writes a multisig's transactions into a file that Safe's Transaction Builder imports. */
public final class SafeBatch {

  private SafeBatch() {}

  /** Writes registry calls to a Safe multisig batch file, and returns how to submit it. */
  public static String write(Path file, Registry registry, List<Registry.Call> calls)
      throws IOException {
    var owner = registry.owner();
    var batch = JsonMapper.shared().createObjectNode();
    batch.put("version", "1.0").put("chainId", registry.l1().chain().toString());
    batch.put("createdAt", ThisMachine.now().toEpochMilli());
    batch
        .putObject("meta")
        .put("name", "Superblock")
        .put("description", String.join("; ", calls.stream().map(Registry.Call::what).toList()))
        .put("createdFromSafeAddress", Keys.toChecksumAddress(owner.toString()));
    var transactions = batch.putArray("transactions");
    for (var call : calls) {
      transactions
          .addObject()
          .put("to", Keys.toChecksumAddress(registry.address().toString()))
          .put("value", "0")
          .put("data", call.input().toString());
    }
    Files.writeString(file, batch.toPrettyString() + "\n");
    return "the registry's owner %s imports %s into Safe's Transaction Builder and sends it;"
            .formatted(owner, file)
        + " then run this again";
  }
}

package network.superblock.clients.execution.anvil;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Restores contract code that anvil loses in a rollback. After a restart, anvil's historical states
 * have only code hashes, so rolling back to one leaves contracts empty.
 */
record ContractCodeBackup(EthereumRpc rpc, SortedMap<Address, Bytes> codes) {

  private static final Logger log = LoggerFactory.getLogger(ContractCodeBackup.class);

  /** Backs up the code of every contract, because anvil can lose it in a rollback. */
  static ContractCodeBackup before(EthereumRpc rpc) {
    var codes = new TreeMap<Address, Bytes>();
    var accounts = Hex.required(dump(rpc), "accounts");
    for (var account : accounts.properties()) {
      var code = Hex.bytes(Hex.required(account.getValue(), "code"));
      if (!code.isEmpty()) {
        codes.put(Address.fromHex(account.getKey()), code);
      }
    }
    return new ContractCodeBackup(rpc, codes);
  }

  /** Restores from our backup any contract code that anvil has lost in a rollback. */
  void restore() {
    for (var contract : codes.entrySet()) {
      var address = contract.getKey().toString();
      var code = contract.getValue();
      var lost =
          Hex.bytes(rpc.call("eth_getCode", address, "latest")).isEmpty()
              && codeHash(address).equals(Keccak256.hash(code).toString());
      if (lost) {
        log.info("the node lost the code of {} in a rollback; restored", address);
        rpc.call("anvil_setCode", address, code.toString());
      }
    }
  }

  private String codeHash(String address) {
    return Hex.required(rpc.call("eth_getProof", address, List.of(), "latest"), "codeHash")
        .asString();
  }

  private static JsonNode dump(EthereumRpc rpc) {
    var compressed = Hex.bytes(rpc.call("anvil_dumpState")).toArray();
    try (var unzipped = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return JsonMapper.shared().readTree(unzipped);
    } catch (IOException | JacksonException e) {
      throw new UnavailableException("the anvil's state cannot be read", e);
    }
  }
}

package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Users' funds stay at these addresses. See contracts/README.md, "Released contracts". */
class ReleasedContractsTest {

  private static final JsonNode VERSIONS =
      JsonMapper.shared().readTree(Path.of("../../contracts/released.json"));

  private final JsonNode devnet = VERSIONS.required("1").required("devnet");
  private final Address owner = Address.fromHex(devnet.required("owner").stringValue());

  @Test
  void eachReleasedContractKeepsItsInitCode() {
    var pinned = new TreeMap<String, String>();
    for (var version : VERSIONS) {
      version
          .required("initCodeHashes")
          .forEachEntry((contract, hash) -> pinned.put(contract, hash.stringValue()));
    }

    assertThat(pinned)
        .containsKeys("Mailbox", "CallRouter", "Orders", "TokenBridge", "OrdersV2", "TokenBridgeV2")
        .allSatisfy((contract, hash) ->
            assertThat(Keccak256.hash(initCodeOf(contract))).as(contract).hasToString(hash));
  }

  @Test
  void theMailboxKeepsTheCodeHashThatRegistriesRequire() {
    assertThat(MailboxContract.codeHash(owner))
        .hasToString(devnet.required("mailboxCodeHash").stringValue());
  }

  @Test
  void version1KeepsItsAddresses() {
    var mailbox = MailboxContract.address(owner);
    var pinned = new TreeMap<String, Address>();
    devnet
        .required("addresses")
        .forEachEntry((name, address) -> pinned.put(name, Address.fromHex(address.stringValue())));

    assertThat(
            Map.of(
                "mailbox", mailbox,
                "router", CallRouterContract.address(mailbox),
                "adapter", SharedContract.adapter(mailbox).address(),
                "orders", AppContracts.all(mailbox).getFirst().orders(),
                "bridge", AppContracts.all(mailbox).getFirst().bridge()))
        .isEqualTo(pinned);
  }

  @Test
  void version2KeepsItsAddresses() {
    var version = AppContracts.all(MailboxContract.address(owner)).get(1);
    var pinned = VERSIONS.at("/2/devnet/addresses");

    assertThat(version.orders())
        .isEqualTo(Address.fromHex(pinned.required("orders").stringValue()));
    assertThat(version.bridge())
        .isEqualTo(Address.fromHex(pinned.required("bridge").stringValue()));
  }

  @Test
  void theSettlementContractKeepsItsAbi() {
    assertThat(ContractArtifact.SETTLEMENT.abi())
        .isEqualTo(artifactOf("SuperblockSettlement").required("abi"));
  }

  private static Bytes initCodeOf(String contract) {
    return Bytes.fromHex(artifactOf(contract).required("bytecode").stringValue());
  }

  private static JsonNode artifactOf(String contract) {
    var artifact = ContractArtifact.class.getResourceAsStream("/contracts/" + contract + ".json");
    return JsonMapper.shared().readTree(artifact);
  }
}

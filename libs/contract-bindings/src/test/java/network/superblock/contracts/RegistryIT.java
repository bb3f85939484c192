package network.superblock.contracts;

import static network.superblock.contracts.PublisherRole.SLOT_SERVICE;
import static network.superblock.contracts.PublisherRole.SUPERBLOCK_SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The registry on a real node. */
class RegistryIT {

  private static final Address ADMIN = account(0x40);
  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final BlockRef ANCHOR = new BlockRef(new BlockNumber(0), AbiWord.of(0x6e));
  private static final Address ZERO = Address.of(new byte[20]);

  private static TestChain l1;

  private Address owner;
  private Address registry;

  @BeforeAll
  static void startNode() {
    l1 = TestChain.start(1337);
  }

  @AfterAll
  static void stopNode() {
    l1.close();
  }

  @BeforeEach
  void deploy() {
    owner = l1.newAccount();
    registry = l1.deploy(owner, RegistryContract.creation(owner));
  }

  @Test
  void listsRollupsInOrderOfRegistration() {
    assertThat(rollups()).isEmpty();

    var logs = send(RegistryContract.register(rollup(B)));
    send(RegistryContract.register(rollup(A)));

    assertThat(RegistryLog.of(logs.getFirst()))
        .contains(new RegistryLog.RollupRegistered(rollup(B)));
    assertThat(rollups()).containsExactly(rollup(B), rollup(A));
  }

  @Test
  void letsTheAdminChangeTheKeysAndTheOwnerTheEndpoint() {
    send(RegistryContract.register(rollup(A)));
    var changed =
        new RegisteredRollup(
            A,
            RollupKind.OP_STACK,
            ADMIN,
            rollup(A).anchor(),
            account(0x51),
            account(0x52),
            rollup(A).mailbox(),
            "http://elsewhere:8085",
            rollup(A).startingSlot(),
            true);
    var setKeys = RegistryContract.setKeys(A, account(0x51), account(0x52));
    assertThat(refusal(setKeys)).startsWith("NotAdmin");

    l1.send(l1.funded(ADMIN), registry, setKeys);
    var logs = send(RegistryContract.setEndpoint(A, changed.endpoint()));

    assertThat(rollups()).containsExactly(changed);
    assertThat(RegistryLog.of(logs.getFirst())).contains(new RegistryLog.RollupUpdated(changed));
  }

  @Test
  void demandsAVerifyingClientUnlessTheOwnerWaivesIt() {
    send(RegistryContract.register(rollup(A)));
    assertThat(l1.read(registry, RegistryContract.verificationWaived(A))).isFalse();
    for (var waived : List.of(true, false)) {
      assertThat(RegistryLog.of(send(RegistryContract.waiveVerification(A, waived)).getFirst()))
          .contains(new RegistryLog.VerificationWaived(A, waived));
      assertThat(l1.read(registry, RegistryContract.verificationWaived(A))).isEqualTo(waived);
    }
  }

  @Test
  void keepsADeactivatedRollupsEntry() {
    send(RegistryContract.register(rollup(A)));

    var logs = send(RegistryContract.deactivate(A));

    assertThat(RegistryLog.of(logs.getFirst())).contains(new RegistryLog.RollupDeactivated(A));
    assertThat(rollups()).extracting(RegisteredRollup::active).containsExactly(false);
    assertThat(refusal(RegistryContract.deactivate(A))).isEqualTo("NotActive(chainId: 77777)");
    assertThat(refusal(RegistryContract.setEndpoint(A, "x")))
        .isEqualTo("NotActive(chainId: 77777)");
  }

  @Test
  void bringsADeactivatedRollupBackWithAnotherAnchor() {
    send(RegistryContract.register(rollup(A)));
    send(RegistryContract.deactivate(A));

    var back = rollup(A, new BlockRef(new BlockNumber(4_711), AbiWord.of(0xabc)), new Slot(50));
    var logs = send(RegistryContract.register(back));

    assertThat(rollups()).containsExactly(back);
    assertThat(RegistryLog.of(logs.getFirst())).contains(new RegistryLog.RollupRegistered(back));
  }

  @Test
  void refusesWhatCannotBeARollup() {
    send(RegistryContract.register(rollup(A)));

    assertThat(refusal(RegistryContract.register(rollup(A))))
        .isEqualTo("AlreadyRegistered(chainId: 77777)");
    assertThat(
            refusal(
                RegistryContract.register(
                    rollup(B, new BlockRef(new BlockNumber(0), Hash32.ZERO), new Slot(1)))))
        .isEqualTo("MissingField(name: anchorHash)");
    assertThat(refusal(RegistryContract.register(with(ZERO, account(2), account(3), "x"))))
        .isEqualTo("MissingField(name: sequencer)");
    assertThat(refusal(RegistryContract.register(with(account(1), ZERO, account(3), "x"))))
        .isEqualTo("MissingField(name: coordinator)");
    assertThat(refusal(RegistryContract.register(with(account(1), account(2), ZERO, "x"))))
        .isEqualTo("MissingField(name: mailbox)");
    assertThat(refusal(RegistryContract.register(with(account(1), account(2), account(3), ""))))
        .isEqualTo("MissingField(name: endpoint)");
  }

  @Test
  void refusesAChainIdThatNoChainCanHave() {
    var register = RegistryContract.register(rollup(A));
    var zero = register.slice(0, 36).concat(Hash32.ZERO.bytes()).concat(rest(register));
    var huge =
        register
            .slice(0, 36)
            .concat(Bytes.fromHex("0".repeat(48) + "0020000000000000"))
            .concat(rest(register));

    assertThat(refusal(zero)).isEqualTo("InvalidChainId(chainId: 0)");
    assertThat(refusal(huge)).isEqualTo("InvalidChainId(chainId: 9007199254740992)");
  }

  @Test
  void letsSeveralKeysSignForARole() {
    var first = new PublisherKey(SLOT_SERVICE, account(0x61));
    var second = new PublisherKey(SLOT_SERVICE, account(0x62));
    var other = new PublisherKey(SUPERBLOCK_SERVICE, account(0x61));

    var added = send(RegistryContract.addPublisherKey(first));
    send(RegistryContract.addPublisherKey(other));
    send(RegistryContract.addPublisherKey(second));
    assertThat(keys()).containsExactly(first, second, other);
    assertThat(refusal(RegistryContract.addPublisherKey(first))).startsWith("PublisherKeyExists");

    var removed = send(RegistryContract.removePublisherKey(first));
    assertThat(keys()).containsExactly(second, other);
    assertThat(refusal(RegistryContract.removePublisherKey(first)))
        .startsWith("UnknownPublisherKey");

    assertThat(RegistryLog.of(added.getFirst())).contains(new RegistryLog.PublisherKeyAdded(first));
    assertThat(RegistryLog.of(removed.getFirst()))
        .contains(new RegistryLog.PublisherKeyRemoved(first));
  }

  @Test
  void theMailboxNamesWhoeverDeployedTheRegistryAndNotItsOwner() {
    var deployer = l1.newAccount();
    var ofAMultisig = l1.deploy(deployer, RegistryContract.creation(owner));

    assertThat(l1.read(ofAMultisig, RegistryContract.mailboxOwner())).isEqualTo(deployer);
  }

  @Test
  void knowsEveryRole() {
    for (var role : PublisherRole.values()) {
      send(RegistryContract.addPublisherKey(new PublisherKey(role, account(0x70))));
    }

    assertThat(keys()).extracting(PublisherKey::role).containsExactly(PublisherRole.values());
  }

  @Test
  void obeysItsOwnerOnly() {
    send(RegistryContract.register(rollup(A)));
    var stranger = l1.newAccount();
    var key = new PublisherKey(SLOT_SERVICE, stranger);

    for (var input :
        List.of(
            RegistryContract.register(rollup(B)),
            RegistryContract.setEndpoint(A, "x"),
            RegistryContract.waiveVerification(A, true),
            RegistryContract.addPublisherKey(key),
            RegistryContract.removePublisherKey(key))) {
      assertThat(l1.refusal(stranger, registry, input).text())
          .isEqualTo("OwnableUnauthorizedAccount(account: " + stranger + ")");
    }
  }

  private List<ContractLog> send(Bytes input) {
    return l1.send(owner, registry, input);
  }

  private String refusal(Bytes input) {
    return l1.refusal(owner, registry, input).text();
  }

  private List<RegisteredRollup> rollups() {
    return l1.read(registry, RegistryContract.rollups());
  }

  private List<PublisherKey> keys() {
    return l1.read(registry, RegistryContract.publisherKeys());
  }

  private static Bytes rest(Bytes register) {
    return register.slice(68, register.size());
  }

  private static RegisteredRollup rollup(ChainId chain) {
    return rollup(chain, ANCHOR, new Slot(12));
  }

  private static RegisteredRollup rollup(ChainId chain, BlockRef anchor, Slot startingSlot) {
    return new RegisteredRollup(
        chain,
        RollupKind.OP_STACK,
        ADMIN,
        anchor,
        account(0x41),
        account(0x42),
        account(0x43),
        "http://127.0.0.1:8085",
        startingSlot,
        true);
  }

  private static RegisteredRollup with(
      Address sequencer, Address coordinator, Address mailbox, String endpoint) {
    return new RegisteredRollup(
        B,
        RollupKind.OP_STACK,
        ADMIN,
        ANCHOR,
        sequencer,
        coordinator,
        mailbox,
        endpoint,
        new Slot(1),
        true);
  }

  private static Address account(int number) {
    var bytes = new byte[20];
    bytes[19] = (byte) number;
    return Address.of(bytes);
  }
}

package network.superblock.contracts;

import static network.superblock.contracts.Abi.address;
import static network.superblock.contracts.Abi.bytes32;
import static network.superblock.contracts.Abi.call;
import static network.superblock.contracts.Abi.text;
import static network.superblock.contracts.Abi.uint256;
import static network.superblock.contracts.Abi.uint64;
import static network.superblock.contracts.Abi.uint8;
import static network.superblock.contracts.ContractCall.returning;

import java.util.List;
import network.superblock.protocol.Address;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.ChainId;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicArray;

/**
 * Calls of the rollup registry on L1. See docs/protocol.md, "L1". Read it at a finalized block.
 *
 * <p>A method that returns {@link Bytes} gives the input of a transaction of the owner.
 */
public final class RegistryContract {

  private RegistryContract() {}

  public static Bytes creation(Address owner) {
    return ContractArtifact.ROLLUP_REGISTRY.creation(address(owner));
  }

  /**
   * Adds a rollup, or brings a deactivated one back, with a new anchor.
   *
   * @param rollup its {@code active} is not sent: it becomes active
   */
  public static Bytes register(RegisteredRollup rollup) {
    return call(
        "register",
        uint256(rollup.chain()),
        uint64(rollup.anchor().number().value()),
        bytes32(rollup.anchor().hash()),
        address(rollup.sequencer()),
        address(rollup.coordinator()),
        address(rollup.mailbox()),
        text(rollup.endpoint()),
        uint64(rollup.startingSlot().value()));
  }

  /**
   * Changes an active rollup's keys, mailbox and endpoint.
   *
   * @param rollup its anchor, starting slot and {@code active} are not sent: they stay
   */
  public static Bytes update(RegisteredRollup rollup) {
    return call(
        "update",
        uint256(rollup.chain()),
        address(rollup.sequencer()),
        address(rollup.coordinator()),
        address(rollup.mailbox()),
        text(rollup.endpoint()));
  }

  public static Bytes deactivate(ChainId chain) {
    return call("deactivate", uint256(chain));
  }

  /**
   * Demands a verifying client for a rollup, which need not be registered yet, or lifts the demand.
   */
  public static Bytes requireVerification(ChainId chain, boolean required) {
    return call("requireVerification", uint256(chain), new Bool(required));
  }

  /** Halts cross-chain transactions, or lets them go on. */
  public static Bytes haltXts(boolean halted) {
    return call("haltXts", new Bool(halted));
  }

  /**
   * Says whether xTs are halted. Read this at the latest block: a halt must not wait for finality.
   */
  public static ContractCall<Boolean> xtsHalted() {
    return returning("bool", Values::flag, call("xtsHalted"));
  }

  public static Bytes addPublisherKey(PublisherKey key) {
    return call("addPublisherKey", uint8(key.role().number()), address(key.key()));
  }

  public static Bytes removePublisherKey(PublisherKey key) {
    return call("removePublisherKey", uint8(key.role().number()), address(key.key()));
  }

  /** Every rollup ever registered, in order of registration, the inactive ones too. */
  public static ContractCall<List<RegisteredRollup>> rollups() {
    return new ContractCall<>(
        call("rollups"),
        Abi.types(new TypeReference<DynamicArray<RollupTuple>>() {}),
        values -> values.structs().map(RegisteredRollup::of).toList());
  }

  /** Every key that may sign now, by role. */
  public static ContractCall<List<PublisherKey>> publisherKeys() {
    return new ContractCall<>(call("publisherKeys"), PublisherKey::listOf);
  }
}

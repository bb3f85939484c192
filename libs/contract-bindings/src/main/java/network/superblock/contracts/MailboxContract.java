package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.MAILBOX;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Calls of a rollup's mailbox. See docs/spec/mailbox.md, "The mailbox".
 *
 * <p>A method that returns {@link Bytes} gives the input of a transaction that has no result.
 */
public final class MailboxContract {

  /** The revert reason of a mailbox call outside an xT. */
  public static final String CLOSED =
      "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK";

  /**
   * The sequencer's JSON-RPC method that says whether a call gets that revert, even if a contract
   * hides it. It takes the parameters of {@code eth_call}.
   */
  public static final String CROSSING_METHOD = "superblock_crossesRollups";

  private MailboxContract() {}

  /** Returns the mailbox's init code, whose only constructor argument is the network's owner. */
  public static Bytes creation(Address owner) {
    return MAILBOX.creation(owner);
  }

  /**
   * Returns the calldata that deploys the mailbox. Anybody may send it to the CREATE2 deployer,
   * {@link Create2Deployer#ADDRESS}.
   */
  public static Bytes deployment(Address owner) {
    return Create2Deployer.input(Hash32.ZERO, creation(owner));
  }

  /** Returns the address at which {@link #deployment} creates the mailbox, on every rollup. */
  public static Address address(Address owner) {
    return Create2Deployer.addressOf(creation(owner));
  }

  /** Returns the mailbox's runtime bytecode. */
  public static Bytes code(Address owner) {
    return MAILBOX.code(owner);
  }

  /** Returns the mailbox's code hash, which its account proof must show. */
  public static Hash32 codeHash(Address owner) {
    return Keccak256.hash(code(owner));
  }

  /** Returns the digest (EIP-191) that the owner signs to let an admin activate a mailbox. */
  public static Hash32 permitHash(ChainId chain, Address admin) {
    return messageHash(Abi.encode(Abi.hash("Superblock mailbox permit v1"), chain, admin));
  }

  /**
   * Returns the digest (EIP-191) that the owner signs to let an admin replace the coordinator.
   *
   * @param replacements the mailbox's {@link #replacements}
   * @param current the mailbox's {@link #permitted} coordinator
   */
  public static Hash32 replacementHash(
      ChainId chain, Address mailbox, long replacements, Address current, Address next) {
    var tag = Abi.hash("Superblock coordinator permit v1");
    return messageHash(Abi.encode(tag, chain, mailbox, replacements, current, next));
  }

  private static Hash32 messageHash(Bytes content) {
    var prefix = Bytes.of("\u0019Ethereum Signed Message:\n32".getBytes(StandardCharsets.US_ASCII));
    return Keccak256.hash(prefix.concat(Keccak256.hash(content).bytes()));
  }

  /**
   * Makes the sender the mailbox's admin and names the first coordinator. It succeeds only once.
   *
   * @param permit the network owner's signature (EIP-2098) of {@link #permitHash}; may be empty if
   *     the owner is the sender
   */
  public static Bytes activate(Address coordinator, Bytes permit) {
    return MAILBOX.call("activate", coordinator, permit);
  }

  /** Switches the {@link #permitted} coordinator on, or off with the zero address. Admin only. */
  public static Bytes setCoordinator(Address next) {
    return MAILBOX.call("setCoordinator", next);
  }

  /**
   * Replaces the permitted coordinator, and switches the new one on. Admin only.
   *
   * @param permit the network owner's signature (EIP-2098) of {@link #replacementHash}
   */
  public static Bytes replaceCoordinator(Address next, Bytes permit) {
    return MAILBOX.call("replaceCoordinator", next, permit);
  }

  /** Reads the only account that the admin may make the coordinator without a new permit. */
  public static ContractCall<Address> permitted() {
    return MAILBOX.query(AbiValues::address, "permitted");
  }

  /** Reads how often the permitted coordinator was replaced. */
  public static ContractCall<Long> replacements() {
    return MAILBOX.query(AbiValues::number, "replacements");
  }

  /** Zeroes the inbox and outbox roots for a partner rollup. Admin only, and not inside an xT. */
  public static Bytes resetRoots(ChainId partner) {
    return MAILBOX.call("resetRoots", partner);
  }

  /** Reads how often the inbox and outbox roots for a partner rollup were reset. */
  public static ContractCall<Long> resets(ChainId partner) {
    return MAILBOX.query(AbiValues::number, "resets", partner);
  }

  /** Reads the rollup's admin; the zero address until the mailbox is activated. */
  public static ContractCall<Address> admin() {
    return MAILBOX.query(AbiValues::address, "admin");
  }

  /**
   * Delivers an xT's messages and opens the mailbox for its legs, which follow in the same block.
   * Only the coordinator may, and only with a gas price above zero.
   *
   * @param block the only block in which the call succeeds
   * @param partners the xT's other rollups; the xT's id is hashed into the roots for each
   */
  public static Bytes begin(
      BlockNumber block, XtId xt, Set<ChainId> partners, List<MailboxMessage> messages) {
    var ascending = partners.stream().sorted().toList();
    return MAILBOX.call("begin", block.value(), xt.hash(), ascending, messages);
  }

  /**
   * Rewrites the calldata that opens the mailbox for an xT, so that it is valid in another block.
   */
  public static Bytes beginAgain(BlockNumber block, Bytes input) {
    var patched = ByteBuffer.wrap(input.toArray());
    // Overwrite the block number: the first argument of the mailbox's `begin`, after the selector.
    patched.putLong(4 + 32 - Long.BYTES, block.value());
    return Bytes.of(patched.array());
  }

  /** Closes the mailbox after the last leg of a block. Only the coordinator may call it. */
  public static Bytes end() {
    return MAILBOX.call("end");
  }

  public static ContractCall<Address> coordinator() {
    return MAILBOX.query(AbiValues::address, "coordinator");
  }

  public static ContractCall<Hash32> inboxRoot(ChainId source) {
    return MAILBOX.query(AbiValues::word, "inboxRoot", source);
  }

  public static ContractCall<Hash32> outboxRoot(ChainId destination) {
    return MAILBOX.query(AbiValues::word, "outboxRoot", destination);
  }
}

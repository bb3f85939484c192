package network.superblock.protocol.binding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.protocol.NetworkId;

/**
 * Ties each transaction of an xT to all the others. Each transaction carries the xT's hash and
 * deadline as the last entry of its access list, so signing one transaction signs the whole xT.
 * {@link BindingCheck} checks a signed xT. See docs/spec/xt.md, "The binding".
 *
 * @param hash the hash of the network, the deadline and all transactions. It excludes their
 *     signatures, except that of a sponsored transaction
 * @param deadline the latest timestamp of a block that may hold the xT, in whole seconds
 */
public record XtBinding(Hash32 hash, Instant deadline) {

  /** How far in the future an xT's deadline may be. */
  public static final Duration MAX_LIFETIME = Duration.ofHours(1);

  /** Intrinsic gas of the binding entry: 2,400 per address and 1,900 per key (EIP-2930). */
  public static final long ENTRY_GAS = 6_200;

  /** The latest possible xT deadline: databases and date libraries may not support later dates. */
  static final Instant LAST_DEADLINE = Instant.parse("9999-12-31T23:59:59Z");

  private static final byte[] DOMAIN = Keccak256.hash("Superblock xT binding v1".getBytes(UTF_8));

  /** One transaction's inputs to an xT's binding hash: its chain, sender and digest. */
  public sealed interface Part {
    ChainId chain();

    Address sender();

    Hash32 digest();
  }

  /**
   * A sponsored transaction's input to an xT's binding hash. The hash covers this transaction,
   * although the transaction does not carry the binding. See {@link SponsoredTxForm}.
   *
   * @param digest the sponsored transaction's hash
   */
  public record SponsoredTx(ChainId chain, Address sender, Hash32 digest) implements Part {}

  /**
   * One transaction of an xT before it is bound and signed.
   *
   * @param body the transaction without the binding's access list entry; its gas limit already
   *     includes {@link #ENTRY_GAS}
   */
  public record Unsigned(ChainId chain, Address sender, Transaction body) implements Part {
    @Override
    public Hash32 digest() {
      return body.signingHash(chain);
    }
  }

  public XtBinding {
    if (!deadline.truncatedTo(ChronoUnit.SECONDS).equals(deadline)
        || deadline.isBefore(Instant.EPOCH)
        || deadline.isAfter(LAST_DEADLINE)) {
      throw new IllegalArgumentException(
          "a deadline is a whole second of the years 1970 to 9999, not " + deadline);
    }
  }

  /**
   * Computes the binding of an xT.
   *
   * @param transactions all transactions of the xT, leg by leg, in request order
   * @throws IllegalArgumentException if the deadline is not a whole second of 1970 to 9999
   */
  public static XtBinding of(
      NetworkId network, Instant deadline, List<? extends Part> transactions) {
    var hasher =
        new Keccak256()
            .update(DOMAIN)
            .update(Keccak256.hash(network.value().getBytes(UTF_8)))
            .update(AbiWord.of(deadline.getEpochSecond()).bytes());
    for (var transaction : transactions) {
      hasher
          .update(AbiWord.of(transaction.chain()).bytes())
          .update(AbiWord.of(transaction.sender()).bytes())
          .update(transaction.digest().bytes());
    }
    return new XtBinding(Hash32.of(hasher.digest()), deadline);
  }

  /** Returns the access list entry that carries this binding, under the mailbox's address. */
  public AccessListEntry entry(Address mailbox) {
    return new AccessListEntry(mailbox, List.of(hash, AbiWord.of(deadline.getEpochSecond())));
  }

  /**
   * Appends the binding to a transaction's access list, without changing the gas limit.
   *
   * @throws IllegalArgumentException if it is a legacy transaction or already lists the mailbox
   */
  public Transaction attachTo(Transaction body, Address mailbox) {
    if (body.type() == Transaction.Type.LEGACY) {
      throw new IllegalArgumentException("a legacy transaction has no access list");
    }
    if (body.accessList().stream().anyMatch(entry -> entry.account().equals(mailbox))) {
      throw new IllegalArgumentException("the access list already names the mailbox");
    }
    var entries = new ArrayList<>(body.accessList());
    entries.add(entry(mailbox));
    return body.withAccessList(entries);
  }

  /**
   * Returns whether an access list contains an xT binding. A malformed binding also counts, because
   * it still shows that the signer did not intend the transaction to run alone.
   */
  public static boolean isIn(List<AccessListEntry> accessList, Address mailbox) {
    return accessList.stream()
        .anyMatch(entry -> entry.account().equals(mailbox) && entry.storageKeys().size() >= 2);
  }

  /** Returns whether a signed transaction has a binding, and so must run only inside its xT. */
  public static boolean isIn(Bytes transaction, Address mailbox) {
    return TransactionDecoder.accessListOf(transaction).filter(it -> isIn(it, mailbox)).isPresent();
  }

  /**
   * Returns the binding hash that a signed transaction carries, without recovering its signature.
   * Only {@link BindingCheck} can tell whether the hash is true.
   */
  public static Optional<Hash32> hashClaimedBy(Bytes transaction) {
    return TransactionDecoder.accessListOf(transaction)
        .flatMap(entries -> entries.reversed().stream().findFirst())
        .flatMap(entry -> entry.storageKeys().stream().findFirst());
  }

  /** Returns whether a block with this timestamp would come too late for the xT. */
  public boolean hasExpiredAt(Instant time) {
    return time.isAfter(deadline);
  }

  /** Returns whether the xT's deadline is more than {@link #MAX_LIFETIME} after {@code time}. */
  public boolean isTooFarFrom(Instant time) {
    return deadline.isAfter(time.plus(MAX_LIFETIME));
  }
}

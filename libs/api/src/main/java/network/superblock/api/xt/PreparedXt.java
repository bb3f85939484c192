package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Keys;

/**
 * An xT that is ready to sign, or the reason why its calls would not commit.
 *
 * @param reason present only if it would not commit; all later fields only if it would
 * @param unsafeAlone the transactions that do not use the mailbox, and so could also run alone
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PreparedXt(
    boolean wouldCommit,
    @Nullable XtReason reason,
    @Nullable Binding binding,
    @Nullable List<PreparedLeg> legs,
    @Nullable List<TransactionPlace> unsafeAlone) {

  /** The libraries differ in one name, and each fails on the other's. */
  public enum Format {
    /** The gas limit is {@code gas}, as viem and web3.py want it. */
    STANDARD,
    /** The gas limit is {@code gasLimit}. */
    ETHERS
  }

  /**
   * Holds what a signer needs to check the binding.
   *
   * @param deadline in seconds since 1970
   */
  public record Binding(String networkId, Hash32 hash, long deadline) {}

  /**
   * One rollup's transactions. The signed xT must keep the order of legs and transactions.
   *
   * @param results what each transaction did in the simulation, in the same order
   */
  public record PreparedLeg(
      ChainId chainId, List<PreparedTransaction> transactions, List<PredictedResult> results) {}

  /**
   * A call's result on the rollup's newest block. It is a quote and no promise, because the state
   * may change before the xT runs.
   *
   * @param gasUsed without the binding's 6,200
   * @param cut whether the return data or the last logs are left out; a leg's calls share 32 KiB
   */
  public record PredictedResult(
      long gasUsed, Bytes returnData, List<LegReport.LogReport> logs, boolean cut) {}

  public record AccessListItem(String address, List<Hash32> storageKeys) {}

  /**
   * An EIP-1559 transaction as wallet libraries sign it. web3.py needs addresses with a checksum
   * (EIP-55). viem would encode the text "0x0" wrongly and compare fees as text, so the fees are
   * numbers and a value of zero is left out. All three find the type from the fields.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record PreparedTransaction(
      ChainId chainId,
      String from,
      @Nullable String to,
      @Nullable String value,
      Bytes data,
      long nonce,
      @Nullable Long gas,
      @Nullable Long gasLimit,
      long maxFeePerGas,
      long maxPriorityFeePerGas,
      List<AccessListItem> accessList) {

    public static PreparedTransaction of(
        ChainId chain, Address sender, Transaction body, Format format) {
      return new PreparedTransaction(
          chain,
          checksummed(sender),
          body.recipient().map(PreparedTransaction::checksummed).orElse(null),
          body.value().equals(Wei.ZERO) ? null : "0x" + body.value().amount().toString(16),
          body.data(),
          body.nonce(),
          format == Format.STANDARD ? body.gasLimit() : null,
          format == Format.ETHERS ? body.gasLimit() : null,
          body.feeCap().amount().longValueExact(),
          body.tipCap().amount().longValueExact(),
          body.accessList().stream()
              .map(entry -> new AccessListItem(checksummed(entry.account()), entry.storageKeys()))
              .toList());
    }

    private static String checksummed(Address address) {
      return Keys.toChecksumAddress(address.toString());
    }
  }

  public static PreparedXt refused(XtReason reason) {
    return new PreparedXt(false, reason, null, null, null);
  }
}

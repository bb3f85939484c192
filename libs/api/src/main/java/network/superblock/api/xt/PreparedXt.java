package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Keys;

/**
 * An xT that is ready to sign, or the reason why its calls would not commit.
 *
 * @param wouldCommit whether the xT would commit on the rollups' latest blocks; not a guarantee
 * @param reason why it would not commit; absent if it would
 * @param binding ties the transactions to each other; absent if the xT would not commit
 * @param legs the transactions to sign, with any legs that the queue has added for called rollups;
 *     absent if the xT would not commit
 * @param unsafeAlone the transactions that do not use the mailbox, and so could also run outside
 *     the xT, except for approvals of the bridge or of Permit2; absent if the xT would not commit
 * @param quote lets later calls of the same shape skip the simulation; absent if these calls were
 *     not simulated, or cannot be quoted
 * @param reused true if the request's quote has replaced the simulation, and otherwise absent.
 *     {@code wouldCommit} then covers only nonces, fees and funds, and the results have no return
 *     data or logs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PreparedXt(
    boolean wouldCommit,
    @Nullable XtReason reason,
    @Nullable Binding binding,
    @Nullable List<PreparedLeg> legs,
    @Nullable List<TransactionPosition> unsafeAlone,
    @Nullable XtQuote quote,
    @Nullable Boolean reused) {

  /** Selects the JSON name of a transaction's gas limit, which differs among signing libraries. */
  public enum Format {
    /** Names a transaction's gas limit field {@code gas}, as viem and web3.py expect. */
    STANDARD,
    /** Names a transaction's gas limit field {@code gasLimit}, as ethers expects. */
    ETHERS
  }

  /**
   * The data that a signer needs to verify the binding. Each transaction carries {@code hash} and
   * {@code deadline} in its access list, so each signature covers the whole xT.
   *
   * @param networkId the ID of the network for which the xT is valid
   * @param hash the binding hash, which covers the network, the deadline and all transactions, but
   *     no signature
   * @param deadline the latest timestamp of a block that may hold the xT, in Unix seconds
   */
  public record Binding(String networkId, Hash32 hash, long deadline) {}

  /**
   * One rollup's transactions. The signed xT must keep the order of legs and transactions.
   *
   * @param transactions the transactions to sign; a change to any of them breaks the binding
   * @param results what each transaction did in the simulation, in the order of {@code
   *     transactions}
   */
  public record PreparedLeg(
      ChainId chainId, List<PreparedTransaction> transactions, List<PredictedResult> results) {}

  /**
   * A call's result on the rollup's latest block. It is only an estimate, because the state may
   * change before the xT runs.
   *
   * @param gasUsed the gas that the call used, without the 6,200 that the binding adds
   * @param l1Fee the most that an OP Stack rollup would charge beside the gas, in wei as a decimal
   *     string
   * @param returnData what the call returned
   * @param logs the logs that it emitted, in order
   * @param cut whether the return data or the last logs are left out; a leg's calls share 32 KiB
   */
  public record PredictedResult(
      long gasUsed, String l1Fee, Bytes returnData, List<LegReport.LogReport> logs, boolean cut) {}

  /**
   * The entry of an access list (EIP-2930) that carries the binding.
   *
   * @param address the rollup's mailbox, with a checksum (EIP-55)
   * @param storageKeys the binding hash, and then the deadline in Unix seconds
   */
  public record AccessListItem(String address, List<Hash32> storageKeys) {}

  /**
   * An entry of the request's {@code authorizationList}, in the form that signing libraries take.
   *
   * @param chainId the chain that it is valid on, or 0 for all chains
   * @param address the contract to which the account delegates, with a checksum (EIP-55)
   * @param nonce the account's nonce when the authorization applies
   * @param yParity the signature's y parity
   * @param r the signature's r
   * @param s the signature's s
   * @param signature r, s and the y parity in 65 bytes; only with {@code format=ethers}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record AuthorizationItem(
      long chainId,
      String address,
      long nonce,
      long yParity,
      Hash32 r,
      Hash32 s,
      @Nullable Bytes signature) {

    private static AuthorizationItem of(Authorization entry, Format format) {
      var it = SignedAuthorization.of(entry);
      var signature = it.r().bytes().concat(it.s().bytes()).concat(Bytes.of((byte) it.yParity()));
      return new AuthorizationItem(
          it.chainId(),
          PreparedTransaction.checksummed(it.address()),
          it.nonce(),
          it.yParity(),
          it.r(),
          it.s(),
          format == Format.ETHERS ? signature : null);
    }
  }

  // This record's JSON works around quirks of the signing libraries. Addresses have checksums,
  // which web3.py requires. Fees are JSON numbers, because viem would compare strings as text. An
  // ether value of zero is omitted, because viem would encode "0x0" wrongly.
  /**
   * An EIP-1559 or EIP-7702 transaction in the form that viem, ethers and web3.py sign. They find
   * its type from its fields.
   *
   * @param from the account that must sign it, with a checksum (EIP-55)
   * @param to the account that it calls, with a checksum; absent if it creates a contract
   * @param value the ether that it sends, in wei as 0x-hex; absent if it sends none
   * @param data the calldata, or the creation code of a contract
   * @param nonce the one that the request named, or else the sender's next free one; it is not
   *     reserved
   * @param gas the gas limit, including 6,200 for the binding; absent with {@code format=ethers}
   * @param gasLimit replaces {@code gas} with {@code format=ethers}; absent otherwise
   * @param maxFeePerGas twice the base fee plus the tip, in wei per gas
   * @param maxPriorityFeePerGas the tip, in wei per gas; it covers what the rollup pays to deliver
   *     the xT's messages
   * @param accessList one entry, which binds the transaction to the xT
   * @param authorizationList the call's EIP-7702 authorizations; absent if it has none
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
      List<AccessListItem> accessList,
      @Nullable List<AuthorizationItem> authorizationList) {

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
              .toList(),
          body.authorizations().isEmpty()
              ? null
              : body.authorizations().stream()
                  .map(it -> AuthorizationItem.of(it, format))
                  .toList());
    }

    private static String checksummed(Address address) {
      return Keys.toChecksumAddress(address.toString());
    }
  }

  public static PreparedXt refused(XtReason reason) {
    return new PreparedXt(false, reason, null, null, null, null, null);
  }

  /** Returns a response that has the calls' results, but nothing to sign. */
  public static PreparedXt resultsOnly(List<PreparedLeg> legs) {
    return new PreparedXt(true, null, null, legs, null, null, null);
  }

  /** Returns whether the xT was prepared from a quote, without a simulation. */
  public boolean reusesQuote() {
    return Boolean.TRUE.equals(reused);
  }
}

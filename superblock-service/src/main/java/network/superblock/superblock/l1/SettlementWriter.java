package network.superblock.superblock.l1;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import network.superblock.clients.l1.L1Client;
import network.superblock.clients.l1.L1Properties;
import network.superblock.contracts.Revert;
import network.superblock.contracts.SettlementContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.L1BlockRef;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.service.jsonrpc.JsonRpcException;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.superblock.PublishingProperties;
import network.superblock.superblock.publishing.GasFee;
import network.superblock.superblock.publishing.Nonce;
import org.springframework.stereotype.Component;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.utils.Numeric;
import reactor.core.publisher.Mono;

/** Signs and sends transactions that publish superblocks. Calls block. */
@Component
public final class SettlementWriter {

  private final BlockingL1Client rpc;

  private final Address settlement;
  private final Signer publisher;

  /** A wrong key or a missing address stops the service here, at its start. */
  SettlementWriter(L1Client client, L1Properties l1, PublishingProperties publishing) {
    this.rpc = new BlockingL1Client(client);

    this.settlement = l1.settlementAddress();
    this.publisher = publishing.publisher();
  }

  public Address publisher() {
    return publisher.address();
  }

  /** Tries the publication on a given block: a lagging node's newest one would refuse it. */
  public GasAnswer estimate(List<SuperblockHeader> headers, L1BlockRef at) {
    var request =
        Transaction.createFunctionCallTransaction(
            publisher.address().toString(),
            null,
            null,
            null,
            settlement.toString(),
            SettlementContract.publish(headers).toString());
    var block = "0x" + Long.toHexString(at.number());
    return rpc.wait(
        rpc.client()
            .call(web3 -> BlockingL1Client.with(web3.ethEstimateGas(request), request, block))
            .<GasAnswer>map(
                gas -> new GasAnswer.Estimated(Numeric.decodeQuantity(gas).longValueExact()))
            .onErrorResume(
                JsonRpcException.class,
                e -> isRevert(e) ? Mono.just(new GasAnswer.Reverts(reason(e))) : Mono.error(e))
            .retryWhen(L1Client.ANOTHER_NODE));
  }

  /** The same arguments give the same transaction. */
  public L1Transaction sign(
      List<SuperblockHeader> headers, Nonce nonce, GasFee fee, long gasLimit) {
    var body =
        network.superblock.ethereum.transaction.Transaction.call(
            nonce.value(),
            gasLimit,
            Wei.of(fee.max()),
            Wei.of(fee.priority()),
            settlement,
            SettlementContract.publish(headers));
    var chain = new ChainId(Long.decode(rpc.result(Web3j::ethChainId)));
    var signed = SignedTransaction.sign(body, publisher, chain);
    return new L1Transaction(signed.hash(), signed.raw());
  }

  /**
   * Sends a signed transaction; one that the node has already counts as taken.
   *
   * @throws UnavailableException if the node does not answer: it may have it or not
   */
  public SendAnswer send(L1Transaction transaction) {
    var raw = transaction.raw().toString();
    try {
      var _ = rpc.client().callOnce(web3 -> web3.ethSendRawTransaction(raw)).block();
      return new SendAnswer.Taken();
    } catch (JsonRpcException e) {
      // Each client words the error for a known transaction differently, so ask for it.
      return rpc.knows(transaction.hash())
          ? new SendAnswer.Taken()
          : new SendAnswer.Refused(e.nodeMessage());
    }
  }

  /** Reads the transaction's receipt; empty while it is in no block. */
  public Optional<L1Receipt> receipt(Hash32 transaction) {
    return rpc.find(web3 -> web3.ethGetTransactionReceipt(transaction.toString()))
        .map(receipt ->
            new L1Receipt(
                receipt.isStatusOK(),
                receipt.getGasUsed().longValueExact(),
                Numeric.decodeQuantity(receipt.getEffectiveGasPrice()).longValueExact()));
  }

  private static boolean isRevert(JsonRpcException error) {
    return (error.nodeMessage() + error.data()).toLowerCase(Locale.ROOT).contains("revert");
  }

  private static Revert reason(JsonRpcException refusal) {
    var data = Objects.requireNonNullElse(refusal.data(), "");
    return data.startsWith("0x")
        ? Revert.of(Bytes.fromHex(data))
        : new Revert.Reason(refusal.nodeMessage());
  }
}

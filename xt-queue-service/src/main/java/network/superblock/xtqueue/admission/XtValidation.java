package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import network.superblock.xtqueue.domain.mempool.ReputationBook;

/** The result of checking a submission by itself, without looking at the queue. */
public sealed interface XtValidation permits XtValidation.Passed, AdmissionResult.Refused {

  /**
   * The submission is a well-formed xT, and its signatures cover all of its legs.
   *
   * @param nonces the nonces of each transaction in order, omitting a sponsored transaction
   * @param objection why the xT cannot be admitted now, such as an inactive rollup or a passed
   *     deadline; ignored if the xT is already queued
   */
  record Passed(
      XtRequest xt,
      XtId id,
      XtBinding binding,
      List<BindingCheck.BoundLeg> legs,
      List<NonceUse> nonces,
      Instant receivedAt,
      Optional<AdmissionResult.Refused> objection)
      implements XtValidation {

    /** Adds the rollups' L1 fees to what each transaction may cost. */
    public Passed pricedBy(AccountStates accounts) {
      var l1Fees = new HashMap<Map.Entry<Account, Long>, Wei>();
      for (var leg : legs) {
        for (var signed : leg.bound()) {
          l1Fees.put(
              Map.entry(new Account(leg.chain(), signed.sender()), signed.nonce()),
              accounts.pricesOf(leg.chain()).l1Fees().atMost(signed));
        }
      }
      var priced =
          nonces.stream()
              .map(
                  it -> it.plus(l1Fees.getOrDefault(Map.entry(it.account(), it.nonce()), Wei.ZERO)))
              .toList();
      return new Passed(xt, id, binding, legs, priced, receivedAt, objection);
    }

    public List<Address> signers() {
      return nonces.stream().map(use -> use.account().signer()).distinct().sorted().toList();
    }

    public ReputationBook.SignedXt signed(List<Address> owners) {
      var gasLimits = LegBudget.gasLimitOf(xt);
      return new ReputationBook.SignedXt(id, owners, xt.chains(), gasLimits, 0, 0);
    }
  }
}

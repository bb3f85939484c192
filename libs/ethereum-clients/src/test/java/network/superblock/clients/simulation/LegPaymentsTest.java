package network.superblock.clients.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.ExecutedTransaction;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.AssetTransfer;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.NetworkAccounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.Payees.Kind;
import network.superblock.protocol.planning.Payees.Payee;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The receiver rule knows the accounts of every version of the contracts. */
class LegPaymentsTest {

  private static final ChainId CHAIN = new ChainId(1);
  private static final Address MAILBOX = Address.fromHex("11".repeat(20));
  private static final Address RELAYER = Address.fromHex("22".repeat(20));
  private static final Address USER = Address.fromHex("33".repeat(20));

  private record Logged(List<ContractLog> logs) implements ExecutedTransaction {
    @Override
    public CallSummary summary() {
      throw new UnsupportedOperationException("payments depend only on logs");
    }
  }

  static List<AppContracts> versions() {
    return AppContracts.all(MAILBOX);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void aBridgeMayKeepOnlyADepositThatItRecords(AppContracts version) {
    var payment = ether(RELAYER, version.bridge());

    assertThat(payeesOf(payment, deposit(version.bridge())).paid()).isEmpty();
    for (var other : versions().stream().filter(it -> !it.equals(version)).toList()) {
      assertThat(payeesOf(payment, deposit(other.bridge())).paid())
          .containsExactly(new Payee(version.bridge(), Kind.NETWORK_CONTRACT));
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void anOrderMustPayNeitherItsExecutorNorARemoteAccountOfItsUser(AppContracts version) {
    var executor = version.executorOf(USER);
    for (var ofAccount : versions()) {
      var account = ofAccount.accountOf(CHAIN, USER);

      var payees = payeesOf(ether(RELAYER, executor), ether(RELAYER, account), executed(version));

      assertThat(payees.paid())
          .containsExactly(
              new Payee(executor, Kind.EXECUTOR), new Payee(account, Kind.REMOTE_ACCOUNT_AT_HOME));
      assertThat(payees.executorProxies())
          .containsExactly(NetworkAccounts.of(MAILBOX).proxyOf(CHAIN, executor));
    }
  }

  @Test
  void anEscrowIsAnOrdinaryReceiverAndEtherMayPassThroughTheExecutor() {
    var version = AppContracts.newest(MAILBOX);
    var escrow = version.escrowOf(AbiWord.of(7));
    var executor = version.executorOf(USER);

    assertThat(payeesOf(ether(RELAYER, version.orders()), ether(version.orders(), escrow)).paid())
        .containsExactly(new Payee(escrow, Kind.WITHOUT_CODE));
    assertThat(payeesOf(ether(escrow, executor), ether(executor, USER), executed(version)).paid())
        .containsExactly(new Payee(USER, Kind.WITHOUT_CODE));
  }

  @Test
  void aLegWithMorePayeesThanTheQueueChecksIsRefused() {
    assertThat(payroll(Payees.MAX).objection()).isEmpty();
    assertThat(payroll(Payees.MAX).payees(Map.of()).paid()).hasSize(Payees.MAX);
    assertThat(payroll(Payees.MAX + 1).objection().orElseThrow().detail()).contains("at most 128");
  }

  private static LegPayments payroll(int accounts) {
    return paymentsOf(
        IntStream.range(0, accounts)
            .mapToObj(i -> ether(RELAYER, Address.fromHex("%040x".formatted(0x1000 + i))))
            .toList());
  }

  private static Payees payeesOf(ContractLog... logs) {
    return paymentsOf(List.of(logs)).payees(Map.of());
  }

  private static LegPayments paymentsOf(List<ContractLog> logs) {
    return new LegPayments(
        new MailboxView(CHAIN, MAILBOX), List.of(RELAYER), List.of(new Logged(logs)));
  }

  private static ContractLog ether(Address from, Address to) {
    return AssetTransfer.etherLog(from, to, BigInteger.ONE);
  }

  private static ContractLog deposit(Address bridge) {
    return log(
        bridge, "TokensSent(uint256,address,address,uint256)", Address.ZERO, Address.ZERO, RELAYER);
  }

  private static ContractLog executed(AppContracts version) {
    return log(
        version.orders(),
        "OrderExecuted(address,uint256,address,bytes)",
        USER,
        Address.ZERO,
        version.bridge());
  }

  private static ContractLog log(Address contract, String event, Address... indexed) {
    Stream<Hash32> first = Stream.of(Keccak256.hash(Bytes.of(event.getBytes(US_ASCII))));
    var topics = Stream.concat(first, Stream.of(indexed).map(AbiWord::of)).toList();
    return new ContractLog(contract, topics, AbiWord.of(1).bytes());
  }
}

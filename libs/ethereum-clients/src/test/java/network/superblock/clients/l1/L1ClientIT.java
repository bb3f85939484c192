package network.superblock.clients.l1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.Revert;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.service.lifecycle.UnavailableException;
import okhttp3.Interceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.request.Transaction;

@Timeout(180)
@Tag("acceptance")
class L1ClientIT {

  private static final String STRANGER = "0x" + "11".repeat(20);

  @Test
  void whatARevertReturnsIsPlainHex() {
    try (var node = EthereumNode.start(NodeOptions.l2(1))) {
      var chain = new L1Chain(node);
      var l1 = new L1Client(TestNodes.client(node.rpc()));
      var call =
          Transaction.createEthCallTransaction(
              STRANGER,
              chain.registry().toString(),
              RegistryContract.waiveVerification(new ChainId(77777), true).toString());
      assertThatThrownBy(() -> l1.get(web3 -> web3.ethCall(call, DefaultBlockParameterName.LATEST)))
          .isInstanceOf(UnavailableException.class)
          .cause()
          .isInstanceOfSatisfying(
              JsonRpcException.class,
              refusal -> {
                var data = Objects.requireNonNull(refusal.data());
                assertThat(Revert.of(Bytes.fromHex(data)).text())
                    .contains("OwnableUnauthorizedAccount");
              });
    }
  }

  @Test
  void asksSixTimesForABlockThatTheNodeLacks() {
    try (var node = EthereumNode.start(NodeOptions.l2(1))) {
      var calls = new AtomicInteger();
      Interceptor counter =
          chain -> {
            calls.incrementAndGet();
            return chain.proceed(chain.request());
          };
      var l1 = new L1Client(TestNodes.client(node.rpc(), counter, Duration.ofMinutes(1)));

      assertThatThrownBy(() -> l1.block(7))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("it has no result");
      assertThat(calls).hasValue(6);
    }
  }
}

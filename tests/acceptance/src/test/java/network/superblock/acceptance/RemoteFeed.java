package network.superblock.acceptance;

import static network.superblock.acceptance.SmartAccounts.call;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Multicall3;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.abi.AbiWord;

/**
 * A contract on rollup B that returns its input, or reverts with it if that is 13.
 *
 * @param proxy its proxy on rollup A
 * @param reader a contract on A that makes a view, and passes its result or its revert on
 */
record RemoteFeed(Address address, Address proxy, Address reader) {

  private static final String FEED = "5f35600d8114600f575f5260205ff35b5f5260205ffd";

  /** It passes its second word to the address in its first word. */
  private static final String READER = "6020355f525f5f60205f5f355afa3d5f5f3e6018573d5ffd5b3d5ff3";

  static RemoteFeed deploy(TestDevnet network, TokenPair token, DevKey owner) {
    var router = CallRouterContract.address(ChainSetup.ON_ROLLUPS.mailbox());
    var feed = token.deployCode(B, FEED);
    var reader = token.deployCode(A, READER);
    var onA = network.console().rollup(A);
    var creation = call("createProxy(uint256,address)", B.value(), feed);
    owner.transact(onA, Optional.of(router), creation, 300_000);
    return new RemoteFeed(feed, onA.read(router, CallRouterContract.proxyOf(B, feed)), reader);
  }

  /** Returns the call with which a reader asks the feed for a number. */
  Multicall3.Call read(Address anyReader, long number) {
    return new Multicall3.Call(
        anyReader, true, AbiWord.of(proxy).bytes().concat(AbiWord.of(number).bytes()));
  }

  /** Returns the first parameter of an {@code eth_call} that reads these numbers, as wagmi does. */
  Map<String, String> batch(Address anyReader, long... numbers) {
    var batch =
        Multicall3.aggregate3(LongStream.of(numbers).mapToObj(it -> read(anyReader, it)).toList());
    return Map.of("to", Multicall3.ADDRESS.toString(), "data", batch.toString());
  }
}

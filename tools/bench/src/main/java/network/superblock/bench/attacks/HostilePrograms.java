package network.superblock.bench.attacks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.InboxLimits;

/**
 * Assembles the legs of the attacks. They succeed in a plan and fail in a block, so they pay
 * nothing. See docs/spec/queue.md, "What a round does not see".
 */
final class HostilePrograms {

  /** A plan gives no transaction more gas, so a program that finds more runs in a block. */
  static final long GAS_IN_A_PLAN = 4_500_000;

  private static final Address MODEXP = Address.fromHex("0x" + "00".repeat(19) + "05");
  private static final int GAS_OF_AN_EMPTY_LOOP = 26;

  private HostilePrograms() {}

  /** Writes as many messages as a leg may receive, to the same address on {@code peer}. */
  static Bytes writer(ChainId peer) {
    var write = input("write(uint256,address,uint256,bytes,bytes)", peer, 160, 192, 0, 0);
    return callForEachMessage(new Bytecode(), write).bytes();
  }

  /** Burns a million gas and reads the writer's messages. Then it fails if it had too much gas. */
  static Bytes reader(ChainId peer) {
    var code = isPlan().repeat(1_000_000 / GAS_OF_AN_EMPTY_LOOP, _ -> {});
    var read = input("read(uint256,address,uint256,bytes)", peer, 128, 0);
    return callForEachMessage(code, read).require().bytes();
  }

  /** Fails at once in a block. */
  static Bytes twoFaced() {
    return isPlan().require().bytes();
  }

  /**
   * Calls {@code modexp} in a block until no gas is left. Its arguments were the slowest for their
   * gas of some that we tried. They differ, because op-geth lacks the prices of EIP-7883.
   */
  static Bytes modexpBurner(RollupClient client) {
    var input = client == RollupClient.OP_STACK ? modexp(8, 1_024) : modexp(32, 32);
    return isPlan()
        .stopIfSet()
        .store(input)
        .repeat(Integer.MAX_VALUE, each -> each.call(MODEXP, 0, input.size()).op(Op.POP))
        .bytes();
  }

  /** Leaves 1 on the stack in a plan, and 0 in a block. */
  private static Bytecode isPlan() {
    return new Bytecode().push(GAS_IN_A_PLAN).op(Op.GAS).op(Op.LT);
  }

  /** Puts the contract's own address and the loop's counter into the call, as peer and session. */
  private static Bytecode callForEachMessage(Bytecode code, Bytes input) {
    return code.store(input)
        .op(Op.ADDRESS)
        .op(Op.MSTORE, 4 + AbiWord.SIZE)
        .repeat(
            InboxLimits.MAX_MESSAGES,
            each ->
                each.op(Op.DUP1)
                    .op(Op.MSTORE, 4 + 2 * AbiWord.SIZE)
                    .call(ChainSetup.ON_ROLLUPS.mailbox(), 0, input.size())
                    .require());
  }

  /** Encodes a call of the mailbox, with zeros for the address and the session. */
  private static Bytes input(String function, ChainId peer, long... rest) {
    var selector = Keccak256.hash(Bytes.of(function.getBytes(US_ASCII))).bytes().slice(0, 4);
    return selector.concat(words(peer.value(), 0, 0)).concat(words(rest));
  }

  private static Bytes modexp(int size, int exponentSize) {
    return words(size, exponentSize, size)
        .concat(filled(size, 0xa7))
        .concat(filled(exponentSize, 0xff))
        .concat(filled(size, 0xf3));
  }

  private static Bytes words(long... numbers) {
    return Arrays.stream(numbers)
        .mapToObj(number -> AbiWord.of(number).bytes())
        .reduce(Bytes.EMPTY, Bytes::concat);
  }

  private static Bytes filled(int size, int value) {
    var bytes = new byte[size];
    Arrays.fill(bytes, (byte) value);
    return Bytes.of(bytes);
  }
}

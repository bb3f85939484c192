package network.superblock.acceptance.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import network.superblock.bench.attacks.Bytecode;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;

/**
 * Makes random EVM programs. Random bytes alone stop at their first instruction, so most parts are
 * loops around something that costs a client more time, memory or disk than gas.
 */
final class RandomProgram {

  private static final List<Address> SYSTEM_CONTRACTS =
      List.of(
          Address.fromHex("0x00000961Ef480Eb55e80D19ad83579A64c007002"),
          Address.fromHex("0x0000BBdDc7CE488642fb579F8B00f3a590007251"));
  private static final int LAST_PRECOMPILE = 0x11;
  private static final int P256_VERIFY = 0x100;

  private final RandomGenerator random;
  private final Address mailbox;

  RandomProgram(RandomGenerator random, Address mailbox) {
    this.random = random;
    this.mailbox = mailbox;
  }

  /** Returns a program whose messages go to {@code peer} or come from it. */
  Bytes next(ChainId peer) {
    var program = new Bytecode();
    for (var parts = random.nextInt(1, 4); parts > 0; parts--) {
      program.store(bytes(upTo(256))).repeat(1 + upTo(30_000), part(peer));
    }
    return end(program).bytes();
  }

  private Consumer<Bytecode> part(ChainId peer) {
    var size = upTo(600_000);
    return switch (random.nextInt(11)) {
      case 0 -> code -> code.op(Op.LOG0, 0, size);
      case 1 -> code -> code.op(Op.DUP1).op(Op.DUP1).op(Op.SSTORE);
      case 2 -> code -> code.op(Op.DUP1).op(Op.DUP1).op(Op.TSTORE);
      case 3 -> code -> code.op(Op.DUP1).op(Op.BALANCE).op(Op.POP);
      case 4 -> code -> code.op(Op.KECCAK256, 0, size).op(Op.POP);
      case 5 -> code -> code.op(Op.CREATE, 0, 0, size % 49_152).op(Op.POP);
      case 6 -> code -> code.call(new Address(bytes(20)), 0, size).op(Op.POP);
      case 7 -> code -> code.call(precompile(), 0, 32L * random.nextInt(13)).op(Op.POP);
      case 8 -> {
        var which = random.nextInt(2);
        yield code -> code.call(SYSTEM_CONTRACTS.get(which), 1, which == 0 ? 56 : 96).op(Op.POP);
      }
      case 9 -> code -> callMailbox(code, "read(uint256,address,uint256,bytes)", peer, 0);
      default ->
          code -> callMailbox(code, "write(uint256,address,uint256,bytes,bytes)", peer, size);
    };
  }

  /** The loop's counter is the session. The label is empty, and the data has {@code size} bytes. */
  private void callMailbox(Bytecode code, String function, ChainId peer, int size) {
    var input = Bytes.of(Keccak256.hash(function.getBytes(UTF_8))).slice(0, 4);
    for (var word : List.of(peer.value(), 1L, 0L, 160L, 192L, 0L, (long) size)) {
      input = input.concat(AbiWord.of(word).bytes());
    }
    code.store(input).op(Op.DUP1).op(Op.MSTORE, 68).call(mailbox, 0, input.size() + size);
    if (random.nextBoolean()) {
      code.require();
    } else {
      code.op(Op.POP);
    }
  }

  private Bytecode end(Bytecode code) {
    return switch (random.nextInt(8)) {
      case 0 -> code.op(Op.REVERT, 0, upTo(1_000_000));
      case 1 -> code.op(Op.RETURN, 0, upTo(30_000));
      case 2 -> code.op(Op.INVALID);
      case 3 -> code.push(mailbox.bytes()).op(Op.SELFDESTRUCT);
      case 4 -> code.raw(bytes(upTo(2_000)));
      default -> code.op(Op.STOP);
    };
  }

  private Address precompile() {
    var number = random.nextInt(LAST_PRECOMPILE + 1);
    return Address.fromHex("0x%040x".formatted(number == 0 ? P256_VERIFY : number));
  }

  /** Small numbers are as likely as large ones, so that some programs end within their gas. */
  private int upTo(int most) {
    return (int) Math.pow(most + 1, random.nextDouble()) - 1;
  }

  private Bytes bytes(int size) {
    var bytes = new byte[size];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }
}

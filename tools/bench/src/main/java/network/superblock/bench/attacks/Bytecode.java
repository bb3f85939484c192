package network.superblock.bench.attacks;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.Consumer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * Assembles a small EVM program of at most 64 KiB. A transaction without a recipient runs its data
 * as a program, so an attacker needs no compiler and no deployment.
 */
public final class Bytecode {

  /** The instructions that the attacks use, with their codes from the Yellow Paper. */
  public enum Op {
    STOP(0x00),
    SUB(0x03),
    LT(0x10),
    ISZERO(0x15),
    KECCAK256(0x20),
    ADDRESS(0x30),
    BALANCE(0x31),
    CALLVALUE(0x34),
    CALLDATASIZE(0x36),
    CALLDATACOPY(0x37),
    RETURNDATASIZE(0x3d),
    RETURNDATACOPY(0x3e),
    POP(0x50),
    MSTORE(0x52),
    SSTORE(0x55),
    JUMPI(0x57),
    GAS(0x5a),
    JUMPDEST(0x5b),
    TSTORE(0x5d),
    DUP1(0x80),
    SWAP1(0x90),
    LOG0(0xa0),
    CREATE(0xf0),
    CALL(0xf1),
    RETURN(0xf3),
    REVERT(0xfd),
    INVALID(0xfe),
    SELFDESTRUCT(0xff);

    private final int code;

    Op(int code) {
      this.code = code;
    }
  }

  private static final int PUSH0 = 0x5f;
  private static final int WORD = 32;

  private final ByteArrayOutputStream code = new ByteArrayOutputStream();

  /** Returns the init code that deploys {@code runtime}. */
  public static Bytes creationOf(Bytes runtime) {
    return new Bytecode().store(runtime).op(Op.RETURN, 0, runtime.size()).bytes();
  }

  /** Appends an EVM opcode after pushing its arguments, with the first on top of the stack. */
  public Bytecode op(Op op, long... arguments) {
    for (var i = arguments.length - 1; i >= 0; i--) {
      push(arguments[i]);
    }
    code.write(op.code);
    return this;
  }

  public Bytecode push(long number) {
    return push(Bytes.of(number == 0 ? new byte[0] : BigInteger.valueOf(number).toByteArray()));
  }

  /** Pushes up to 32 bytes as a big-endian number. */
  public Bytecode push(Bytes value) {
    code.write(PUSH0 + value.size());
    return raw(value);
  }

  /** Appends raw bytes, which need not be valid EVM code. */
  public Bytecode raw(Bytes bytes) {
    code.writeBytes(bytes.toArray());
    return this;
  }

  /** Appends instructions that write {@code data} to EVM memory at offset 0. */
  public Bytecode store(Bytes data) {
    var bytes = data.toArray();
    for (var at = 0; at < bytes.length; at += WORD) {
      push(Bytes.of(Arrays.copyOfRange(bytes, at, at + WORD))).op(Op.MSTORE, at);
    }
    return this;
  }

  /** Appends a CALL whose input starts at memory offset 0. It pushes the success flag. */
  public Bytecode call(Address to, long wei, long inputSize) {
    return push(0)
        .push(0)
        .push(inputSize)
        .push(0)
        .push(wei)
        .push(to.bytes())
        .op(Op.GAS)
        .op(Op.CALL);
  }

  /** Appends a loop. {@code body} must preserve the stack, whose top is the loop counter. */
  public Bytecode repeat(long times, Consumer<Bytecode> body) {
    push(times);
    var start = code.size();
    body.accept(op(Op.JUMPDEST));
    return push(1).op(Op.SWAP1).op(Op.SUB).op(Op.DUP1).op(Op.JUMPI, start).op(Op.POP);
  }

  /** Takes a value from the stack. If it is zero, reverts with the last call's return data. */
  public Bytecode require() {
    var revert =
        new Bytecode()
            .op(Op.RETURNDATASIZE)
            .op(Op.RETURNDATACOPY, 0, 0)
            .op(Op.RETURNDATASIZE)
            .op(Op.REVERT, 0)
            .bytes();
    return skipIfSet(revert);
  }

  private Bytecode skipIfSet(Bytes skipped) {
    // The jump takes four bytes: PUSH2, its two bytes, and JUMPI.
    var after = code.size() + 4 + skipped.size();
    return push(Bytes.of((byte) (after >> 8), (byte) after))
        .op(Op.JUMPI)
        .raw(skipped)
        .op(Op.JUMPDEST);
  }

  public Bytes bytes() {
    return Bytes.of(code.toByteArray());
  }
}

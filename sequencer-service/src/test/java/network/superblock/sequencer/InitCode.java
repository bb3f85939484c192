package network.superblock.sequencer;

import network.superblock.contracts.MailboxView;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * Assembles the init code of a contract creation. A leg that is such a creation runs any program
 * without a deployment. Its messages go to and come from {@link PingPongXts#PEER}, have no label
 * and no data, and differ only in their session.
 */
final class InitCode {

  private static final String ALL_GAS = "5a";

  private final Address mailbox;
  private final StringBuilder code = new StringBuilder();

  InitCode(Address mailbox) {
    this.mailbox = mailbox;
  }

  InitCode write(int session) {
    return call(writeOf(session), ALL_GAS).passFailureOn();
  }

  InitCode read(int session) {
    return call(readOf(session), ALL_GAS).passFailureOn();
  }

  /** Reads as in {@code try/catch}. */
  InitCode tryRead(int session) {
    return call(readOf(session), ALL_GAS).add("50");
  }

  /** Reads as in {@code try/catch}, with enough gas for the read but far less than is left. */
  InitCode tryReadWithLimit(int session) {
    return call(readOf(session), "62030000").add("50");
  }

  InitCode tryWrite(int session) {
    return call(writeOf(session), ALL_GAS).add("50");
  }

  InitCode tryReadWithoutGas(int session) {
    return call(readOf(session), "60ff").add("50");
  }

  /** Calls an empty account with the selector of {@code read}. */
  InitCode imitateRead() {
    return store(MailboxView.READ.toHex()).add("5f5f60045f61eeee5afa50");
  }

  /** Runs another program in an inner frame, and goes on whether or not it reverts. */
  InitCode inner(InitCode program) {
    return store(program.code.toString()).add("61%04x5f5ff050".formatted(program.size()));
  }

  /** Runs another program in an inner frame, and reverts without data if that does. */
  InitCode innerOrRevert(InitCode program) {
    store(program.code.toString()).add("61%04x5f5ff0".formatted(program.size()));
    return add("61%04x575f5ffd5b".formatted(size() + 7));
  }

  /** Calls an account again and again, each time with the same memory as its input. */
  InitCode calls(int account, int count, int inputSize) {
    return repeat(count, "5f5f62%06x5f61%04x5afa50".formatted(inputSize, account));
  }

  /** Writes this many new storage slots, for 22,100 gas each. */
  InitCode fill(int slots) {
    return repeat(slots, "808055");
  }

  InitCode revert() {
    return add("5f5ffd");
  }

  InitCode add(String opcodes) {
    code.append(opcodes);
    return this;
  }

  Bytes bytes() {
    return Bytes.fromHex(code.toString());
  }

  private InitCode repeat(int count, String body) {
    add("61%04x".formatted(count));
    return add("5b%s600190038061%04x5750".formatted(body, size()));
  }

  private InitCode call(String input, String gas) {
    var size = input.length() / 2;
    return store(input).add("5f5f61%04x5f5f73%s%sf1".formatted(size, mailbox.bytes().toHex(), gas));
  }

  private InitCode passFailureOn() {
    return add("61%04x573d5f5f3e3d5ffd5b".formatted(size() + 11));
  }

  private InitCode store(String data) {
    var padded = data + "0".repeat(Math.floorMod(-data.length(), 64));
    for (var at = 0; at < padded.length(); at += 64) {
      add("7f%s61%04x52".formatted(padded.substring(at, at + 64), at / 2));
    }
    return this;
  }

  private int size() {
    return code.length() / 2;
  }

  private static String writeOf(int session) {
    return MailboxView.WRITE.toHex() + words(PingPongXts.PEER.value(), 1, session, 160, 192, 0, 0);
  }

  private static String readOf(int session) {
    return MailboxView.READ.toHex() + words(PingPongXts.PEER.value(), 1, session, 128, 0);
  }

  private static String words(long... values) {
    var words = new StringBuilder();
    for (var value : values) {
      words.append("%064x".formatted(value));
    }
    return words.toString();
  }
}

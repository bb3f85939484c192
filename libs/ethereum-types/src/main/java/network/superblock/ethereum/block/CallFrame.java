package network.superblock.ethereum.block;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/**
 * One call of a transaction's trace, and the calls that it made.
 *
 * @param from the account in whose name the code ran, also inside a delegatecall
 * @param to whose code ran; empty when nothing did, as for a failed creation
 * @param failure why the call was undone; empty when it was not
 */
public record CallFrame(
    Kind kind,
    Address from,
    Optional<Address> to,
    Bytes input,
    Bytes output,
    Optional<String> failure,
    List<CallFrame> calls) {

  public enum Kind {
    CALL,
    STATICCALL,
    DELEGATECALL,
    CALLCODE,
    CREATE,
    CREATE2,
    SELFDESTRUCT;

    public boolean runsInTheCallersName() {
      return this == DELEGATECALL || this == CALLCODE;
    }
  }

  public CallFrame {

    calls = List.copyOf(calls);
  }

  public boolean failed() {
    return failure.isPresent();
  }

  public boolean runs(Address code) {
    return to.isPresent() && to.get().equals(code);
  }

  /** This call and all that it led to, in the order of their start. */
  public Stream<CallFrame> all() {
    return Stream.concat(Stream.of(this), calls.stream().flatMap(CallFrame::all));
  }

  /** Works like {@link #all()}, but skips reverted calls. */
  public Stream<CallFrame> lasting() {
    return failed()
        ? Stream.empty()
        : Stream.concat(Stream.of(this), calls.stream().flatMap(CallFrame::lasting));
  }
}

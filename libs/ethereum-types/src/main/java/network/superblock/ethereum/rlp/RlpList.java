package network.superblock.ethereum.rlp;

import java.util.Arrays;
import java.util.List;

/** An RLP list, whose items are byte strings or other lists. */
public final class RlpList extends RlpItem {

  private final List<RlpItem> items;

  RlpList(byte[] source, int start, int payload, int end, List<RlpItem> items) {
    super(source, start, payload, end);
    this.items = List.copyOf(items);
  }

  public static RlpList of(RlpItem... items) {
    return of(Arrays.asList(items));
  }

  public static RlpList of(List<? extends RlpItem> items) {
    var length = 0;
    for (var item : items) {
      length = Math.addExact(length, item.encodedSize());
    }
    var frame = RlpHeader.framed(RlpHeader.SHORT_LIST, length);
    var payload = frame.length - length;
    var next = payload;
    for (var item : items) {
      item.copyEncodingTo(frame, next);
      next += item.encodedSize();
    }
    return new RlpList(frame, 0, payload, frame.length, List.copyOf(items));
  }

  public List<RlpItem> items() {
    return items;
  }

  public int size() {
    return items.size();
  }

  public boolean isEmpty() {
    return items.isEmpty();
  }

  public RlpItem get(int index) throws MalformedRlpException {
    if (index >= items.size()) {
      throw new MalformedRlpException("a list has " + items.size() + " items, none at " + index);
    }
    return items.get(index);
  }

  public RlpString string(int index) throws MalformedRlpException {
    return get(index).asString();
  }

  public RlpList list(int index) throws MalformedRlpException {
    return get(index).asList();
  }

  /** Throws unless this RLP list has {@code min} to {@code max} items. */
  public RlpList sized(int min, int max) throws MalformedRlpException {
    if (items.size() < min || items.size() > max) {
      throw new MalformedRlpException(
          "a list has " + items.size() + " items, not " + min + " to " + max);
    }
    return this;
  }

  @Override
  public RlpString asString() throws MalformedRlpException {
    throw new MalformedRlpException("a list where a string is expected");
  }

  @Override
  public RlpList asList() {
    return this;
  }
}

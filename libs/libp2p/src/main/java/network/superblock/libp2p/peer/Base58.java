package network.superblock.libp2p.peer;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import org.bouncycastle.util.BigIntegers;

/** Base58 with Bitcoin's alphabet. Its cost grows with the square of the length. */
final class Base58 {

  private static final String ALPHABET =
      "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(58);

  private Base58() {}

  static String encode(ByteString data) {
    var text = new StringBuilder();
    for (var rest = new BigInteger(1, data.toByteArray()); rest.signum() > 0; ) {
      var division = rest.divideAndRemainder(BASE);
      rest = division[0];
      text.append(ALPHABET.charAt(division[1].intValue()));
    }
    for (var i = 0; i < data.size() && data.byteAt(i) == 0; i++) {
      text.append('1');
    }
    return text.reverse().toString();
  }

  static ByteString decode(String text) {
    var value = BigInteger.ZERO;
    for (var digit : text.chars().map(ALPHABET::indexOf).toArray()) {
      if (digit < 0) {
        throw new IllegalArgumentException("not base58: " + text);
      }
      value = value.multiply(BASE).add(BigInteger.valueOf(digit));
    }
    var zeros = (int) text.chars().takeWhile(digit -> digit == '1').count();
    var size = zeros + Math.ceilDiv(value.bitLength(), Byte.SIZE);
    return ByteString.copyFrom(BigIntegers.asUnsignedByteArray(size, value));
  }
}

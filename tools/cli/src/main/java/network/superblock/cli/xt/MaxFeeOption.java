package network.superblock.cli.xt;

import java.math.BigDecimal;
import network.superblock.ethereum.transaction.Wei;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that caps the total gas cost of an xT that a command signs. */
public final class MaxFeeOption {

  @Option(
      names = "--max-fee",
      paramLabel = "<ether>",
      defaultValue = "0.1",
      converter = Ether.class,
      description = "the maximum total gas cost of the xT (0.1)")
  private Wei limit = Wei.ZERO;

  /** Parses ether. It refuses a million or more, because such an amount was meant as wei. */
  static final class Ether implements ITypeConverter<Wei> {
    @Override
    public Wei convert(String text) {
      if (!text.matches("\\d{1,6}(\\.\\d{1,18})?")) {
        throw new TypeConversionException("write an amount in ether, such as 0.1");
      }
      return new Wei(new BigDecimal(text).movePointRight(18).toBigIntegerExact());
    }
  }

  public Wei limit() {
    return limit;
  }
}

package network.superblock.cli.xt;

import java.math.BigDecimal;
import network.superblock.ethereum.transaction.Wei;
import picocli.CommandLine.Option;

/** The option that caps the total gas cost of an xT that a command signs. */
public final class MaxFeeOption {

  @Option(
      names = "--max-fee",
      paramLabel = "<ether>",
      defaultValue = "0.1",
      description = "the maximum total gas cost of the xT (0.1)")
  private BigDecimal ether = BigDecimal.ZERO;

  public Wei limit() {
    return new Wei(ether.max(BigDecimal.ZERO).movePointRight(18).toBigInteger());
  }
}

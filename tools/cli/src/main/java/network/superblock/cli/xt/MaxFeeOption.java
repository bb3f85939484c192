package network.superblock.cli.xt;

import java.math.BigDecimal;
import network.superblock.ethereum.transaction.Wei;
import picocli.CommandLine.Option;

/** Limits what a command signs away for an xT's gas. */
public final class MaxFeeOption {

  @Option(
      names = "--max-fee",
      paramLabel = "<ether>",
      defaultValue = "0.1",
      description = "the most that all gas of the xT may cost (0.1)")
  private BigDecimal ether = BigDecimal.ZERO;

  public Wei limit() {
    return new Wei(ether.max(BigDecimal.ZERO).movePointRight(18).toBigInteger());
  }
}

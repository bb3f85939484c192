package network.superblock.cli.command;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Option;

/** Names the tokens that matter, so that worthless ones cannot hide them. */
public final class TokensOption {

  @Option(
      names = "--token",
      paramLabel = "<address>",
      description = "check only this token of the bridge, by its address at home; may be repeated")
  private List<Address> tokens = new ArrayList<>();

  /** Returns the named tokens; empty stands for all. */
  public List<Address> only() {
    return List.copyOf(tokens);
  }
}

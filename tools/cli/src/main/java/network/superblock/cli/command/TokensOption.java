package network.superblock.cli.command;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Option;

/** The option that restricts checks to given tokens, so that spam tokens cannot hide them. */
public final class TokensOption {

  @Option(
      names = "--token",
      paramLabel = "<address>",
      description = "check only this token of the bridge, by its original address; may be repeated")
  private List<Address> tokens = new ArrayList<>();

  /** Returns the selected tokens; empty means all. */
  public List<Address> only() {
    return List.copyOf(tokens);
  }
}

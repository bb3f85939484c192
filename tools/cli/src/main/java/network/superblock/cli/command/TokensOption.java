package network.superblock.cli.command;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Option;

/** The --token option, which limits the bridge checks to the named tokens. */
public final class TokensOption {

  @Option(
      names = "--token",
      paramLabel = "<address>",
      description = "check only this token of the bridge, by its original address; may be repeated")
  private List<Address> tokens = new ArrayList<>();

  /** Returns the tokens named with --token; an empty list means that all tokens are checked. */
  public List<Address> only() {
    return List.copyOf(tokens);
  }
}

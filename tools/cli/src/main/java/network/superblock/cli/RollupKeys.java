package network.superblock.cli;

import network.superblock.ethereum.Address;
import picocli.CommandLine.Option;

/** Names the addresses of a sequencer's two keys. */
final class RollupKeys {

  /** Stands in a required option until picocli sets it. */
  static final Address UNSET = Address.of(new byte[20]);

  @Option(
      names = "--sequencer-address",
      required = true,
      description = "the address of the sequencer's signing key")
  private Address sequencer = UNSET;

  @Option(
      names = "--coordinator-address",
      required = true,
      description = "the address of the coordinator's key")
  private Address coordinator = UNSET;

  Address sequencer() {
    return sequencer;
  }

  Address coordinator() {
    return coordinator;
  }
}

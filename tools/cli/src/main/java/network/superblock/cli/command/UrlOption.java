package network.superblock.cli.command;

import java.net.URI;
import picocli.CommandLine.Option;

/** Names the network that a command talks to. */
public final class UrlOption {

  @Option(
      names = "--url",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_URL:-http://127.0.0.1:8080}",
      description = "the network's address; or set SUPERBLOCK_URL (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  public URI url() {
    return url;
  }
}

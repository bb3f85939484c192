package network.superblock.cli.command;

import java.net.URI;
import picocli.CommandLine.Option;

/** The option for the URL of the network that a command uses. */
public final class UrlOption {

  @Option(
      names = "--url",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_URL:-http://127.0.0.1:8080}",
      description = "the network's URL; or set SUPERBLOCK_URL (http://127.0.0.1:8080)")
  private URI url = URI.create("");

  public URI url() {
    return url;
  }
}

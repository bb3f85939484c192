package network.superblock.cli.rollup;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.RollupBridges.Token;
import network.superblock.cli.network.NetworkFolder;
import network.superblock.cli.network.NetworkSettings;
import network.superblock.cli.network.NewRollup;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Limits how much of a token the bridge releases or mints hourly. See docs/rollups/limits.md. */
@Command(
    name = "limit",
    description = {
      "Limits how much of a token the bridge releases or mints for a partner in an hour.",
      "A token can be bridged only once the admins of both rollups have chosen its limit.",
      "A first or lower limit applies at once. A higher one, or none, applies after two days.",
      "Without a new limit it shows the limits, and the tokens that lack a choice."
    })
final class LimitCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--token",
      paramLabel = "<address>",
      description = "its address on the rollup of --home, or else on that of --node")
  private @Nullable Address token;

  @Option(
      names = "--home",
      paramLabel = "<chain>",
      description = "the token's home rollup; any other rollup limits its wrapper")
  private @Nullable ChainId home;

  @Option(
      names = "--per-hour",
      paramLabel = "<amount>",
      converter = Limit.class,
      description = "the limit of --token in its smallest unit, or 'none'")
  private @Nullable BigInteger limit;

  @Mixin private EtherLimitOption ether = new EtherLimitOption();

  @Option(
      names = "--other-tokens",
      paramLabel = "<choice>",
      description = "whether tokens without a limit of their own are 'unlimited' or 'refused'")
  private @Nullable OtherTokens otherTokens;

  @Option(
      names = "--partner",
      paramLabel = "<chain>",
      description = "the other rollup; default: every rollup that --url lists")
  private @Nullable ChainId partner;

  @Option(names = "--node", description = "the rollup's JSON-RPC")
  private @Nullable URI url;

  @Option(names = "--key-file", description = "your rollup's admin key")
  private @Nullable Path keyFile;

  @Option(
      names = "--network",
      paramLabel = "<folder>",
      description = "covers all rollups of the network's folder, instead of --node and --key-file")
  private @Nullable Path folder;

  @Mixin private BridgeOptions options = new BridgeOptions();
  @Mixin private Output output = new Output();

  enum OtherTokens {
    UNLIMITED,
    REFUSED
  }

  static final class Limit implements ITypeConverter<BigInteger> {
    @Override
    public BigInteger convert(String text) {
      return text.equals("none")
          ? BridgeContract.NO_LIMIT
          : new BridgeOptions.Amount().convert(text).min(BridgeContract.NO_LIMIT);
    }
  }

  @Override
  public Integer call() throws IOException {
    checkOptions();
    // Check every rollup before the first transaction.
    var work = new ArrayList<Runnable>();
    if (url != null) {
      work.add(plan(new NodeClient("the rollup", "--node", url), keyFile));
    }
    if (folder != null) {
      var files = new NetworkFolder(folder);
      var active = options.activeRollups();
      for (var chain : new NetworkSettings(files).rollups()) {
        if (active.contains(chain)) {
          work.add(plan(options.nodeOf(chain), new NewRollup(files, chain).adminKey()));
        }
      }
      if (work.isEmpty()) {
        throw new RefusedException("no rollup of %s has joined the network".formatted(folder));
      }
    }
    work.forEach(Runnable::run);
    return Exit.OK;
  }

  private void checkOptions() {
    require((url == null) != (folder == null), "give either --node or --network");
    require(
        folder == null || (keyFile == null && partner == null),
        "--network cannot be combined with --key-file or --partner");
    require(folder == null || token == null || home != null, "with --network, give --home too");
    require(token != null || (limit == null && home == null), "give --token too");
    require(
        Stream.of(token != null, ether.given().isPresent(), otherTokens != null)
                .filter(it -> it)
                .count()
            <= 1,
        "give only one of --token, --ether-per-hour and --other-tokens");
    require(
        partner == null || (otherTokens == null && ether.given().isEmpty()),
        "this choice covers every partner, so leave out --partner");
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ParameterException(spec.commandLine(), otherwise);
    }
  }

  /** Checks the request against one rollup, and returns what to do there. */
  private Runnable plan(NodeClient node, @Nullable Path adminKey) throws IOException {
    if (node.chain().equals(partner)) {
      throw new RefusedException("--partner must name another rollup than that of --node");
    }
    var mailbox = options.mailboxAt(node);
    var limits = new RollupLimits(node, mailbox, output);
    if (otherTokens != null) {
      var admin = admin(node, mailbox, adminKey);
      return () -> limits.setUnlimitedByDefault(admin, otherTokens == OtherTokens.UNLIMITED);
    }
    if (token != null) {
      var named = home == null ? limits.tokenAt(token) : new Token(home, token);
      var partners = partnersFor(named, node.chain());
      var perHour = limit;
      if (perHour == null) {
        return () -> partners.forEach(it -> limits.show(it, named));
      }
      var admin = admin(node, mailbox, adminKey);
      return () -> {
        partners.forEach(it -> limits.set(admin, it, named, perHour));
        sayWhatIsLeft(node, named, partners);
      };
    }
    var partners = partnersOf(node.chain());
    if (ether.given().isEmpty()) {
      return () -> limits.show(partners);
    }
    var admin = admin(node, mailbox, adminKey);
    return () -> limits.setEther(admin, partners, ether.require());
  }

  private SigningKey admin(NodeClient node, Address mailbox, @Nullable Path file)
      throws IOException {
    if (file == null) {
      throw new ParameterException(spec.commandLine(), "give --key-file to change a limit");
    }
    var key = KeyFiles.read(file);
    var admin = node.read(mailbox, MailboxContract.admin());
    if (!admin.equals(key.address())) {
      throw new RefusedException(
          "only the admin %s sets the limits of rollup %s".formatted(admin, node.chain()));
    }
    return key;
  }

  /** Lists the rollups from which a token can arrive. A wrapper comes only from its home. */
  private List<ChainId> partnersFor(Token named, ChainId chain) {
    if (!named.home().equals(chain)) {
      if (partner != null && !partner.equals(named.home())) {
        throw new RefusedException(
            "this wrapper comes only from its home, rollup %s. Leave out --partner"
                .formatted(named.home()));
      }
      return List.of(named.home());
    }
    var partners = partnersOf(chain);
    if (partners.isEmpty()) {
      throw new RefusedException("the network has no other rollup yet. Name one with --partner");
    }
    return partners;
  }

  private List<ChainId> partnersOf(ChainId chain) {
    return partner != null
        ? List.of(partner)
        : options.registeredRollups().stream().filter(it -> !it.equals(chain)).toList();
  }

  private void sayWhatIsLeft(NodeClient node, Token named, List<ChainId> partners) {
    var address = named.address();
    if (named.home().equals(node.chain())
        && !address.equals(Address.ZERO)
        && node.codeAt(address).isEmpty()) {
      output.note(
          "Rollup %s has no contract at %s yet. If that is another rollup's token, name that rollup with --home."
              .formatted(node.chain(), address));
    } else if (folder == null) {
      for (var other : partners) {
        output.note(
            "Rollup %s needs a choice too. Its admin makes it with: superblock rollup limit --token %s --home %s --partner %s --per-hour <amount> --node <url> --key-file <file>"
                .formatted(other, address, named.home(), node.chain()));
      }
    }
  }
}

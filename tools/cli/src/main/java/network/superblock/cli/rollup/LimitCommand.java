package network.superblock.cli.rollup;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** Limits how much of a token the bridge releases or mints hourly. See docs/rollups/limits.md. */
@Command(
    name = "limit",
    description = {
      "Limits how much of a token the bridge releases or mints for a partner in an hour.",
      "A lower limit applies at once. A higher one, or none, applies after two days."
    })
final class LimitCommand implements Callable<Integer> {

  @Option(names = "--partner", required = true, description = "the other rollup's chain id")
  private ChainId partner = new ChainId(1);

  @Option(
      names = "--per-hour",
      required = true,
      paramLabel = "<amount>",
      converter = Limit.class,
      description = "in the token's smallest unit, or 'none'")
  private BigInteger limit = BigInteger.ZERO;

  @Option(names = "--key-file", required = true, description = "your rollup's admin key")
  private Path keyFile = Path.of("");

  @Mixin private BridgeOptions options = new BridgeOptions();
  @Mixin private Output output = new Output();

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
    var key = KeyFiles.read(keyFile);
    var node = options.node();
    if (partner.equals(node.chain())) {
      throw new RefusedException("--partner must name another rollup than that of --node");
    }
    var mailbox = options.mailboxAt(node);
    var admin = node.read(mailbox, MailboxContract.admin());
    if (!admin.equals(key.address())) {
      throw new RefusedException("only the admin " + admin + " sets this rollup's limits");
    }
    var bridge = BridgeContract.address(mailbox);
    var token = options.token();
    if (!token.equals(Address.ZERO) && node.codeAt(token).isEmpty()) {
      output.note(
          "This rollup has no contract at %s yet. If that is the partner's token, limit its wrapper %s"
              .formatted(token, node.read(bridge, BridgeContract.wrapperOf(partner, token))));
    }
    var query = BridgeContract.bookOf(partner, token);
    var facts = JsonMapper.shared().createObjectNode();
    // Raising a bridge limit takes effect after two days. Do not resend a pending increase, because
    // that would restart the delay.
    if (node.read(bridge, query).raise().filter(it -> it.limit().equals(limit)).isEmpty()) {
      var sent = node.transact(key, bridge, BridgeContract.setHourlyLimit(partner, token, limit));
      facts.put("transaction", sent.toString());
    }
    var book = node.read(bridge, query);
    facts.put("limit", BridgeBooks.textOf(book.limit()));
    book.raise()
        .ifPresent(raise ->
            facts
                .put("raisedTo", BridgeBooks.textOf(raise.limit()))
                .put("raisedAt", raise.at().toString()));
    output.print(facts);
    return Exit.OK;
  }
}

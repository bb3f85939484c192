package network.superblock.simulator.ethereum;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.XtRequest;

/** Every transaction that was ever signed: short bytes stand for it on the wire. */
public final class Transactions implements BindingSource {

  private static final byte DYNAMIC_FEE = 2;

  private final Map<Transaction, Bytes> raw = new HashMap<>();
  private final Map<Bytes, Transaction> read = new HashMap<>();
  private final Map<XtId, XtBinding> bindings = new HashMap<>();
  private final Set<Bytes> bound = new HashSet<>();

  /** Notes the deadline that all of an xT's transactions carry. Any other xT is not bound. */
  public void bind(XtRequest xt, Instant deadline) {
    bindings.put(xt.id(), new XtBinding(xt.id().hash(), deadline));
  }

  /** Notes that an xT's transactions have a binding, which keeps them out of mempool sections. */
  public void markBound(XtRequest xt) {
    xt.transactions().forEach(leg -> bound.addAll(leg.transactions()));
  }

  boolean isBound(Bytes transaction) {
    return bound.contains(transaction);
  }

  @Override
  public LegBinding of(XtRequest xt, ChainId chain) {
    var binding = bindings.get(xt.id());
    return binding == null
        ? new LegBinding.Invalid("nobody signed it as a whole")
        : new LegBinding.Valid(binding);
  }

  /** The bytes of a transaction; the same transaction has the same bytes. */
  public Bytes sign(Transaction transaction) {
    return raw.computeIfAbsent(
        transaction,
        _ -> {
          var bytes = encode(raw.size(), transaction);
          read.put(bytes, transaction);
          return bytes;
        });
  }

  /**
   * The transaction of these bytes.
   *
   * @throws IllegalArgumentException if nobody signed it
   */
  public Transaction read(Bytes raw) {
    var transaction = read.get(raw);
    if (transaction == null) {
      throw new IllegalArgumentException("no transaction " + raw);
    }
    return transaction;
  }

  /** Returns for how many milliseconds the transactions compute in a plan, or in a block. */
  int millisOfWork(List<Bytes> leg, boolean isPlan) {
    return leg.stream().mapToInt(it -> read(it).millisOfWork(isPlan)).sum();
  }

  /** Lists the constant messages in an xT's scripts, whether or not its legs get that far. */
  public List<MailboxMessage> scriptedWrites(XtRequest xt) {
    var messages = new ArrayList<MailboxMessage>();
    for (var chain : xt.chains()) {
      var mailbox = new Mailbox(chain, MailboxRoots.EMPTY);
      for (var each : xt.transactionsOn(chain)) {
        if (read(each).call() instanceof Call.Script(var session, var ops)) {
          for (var op : ops) {
            if (op instanceof Op.Write(var to, var label, var data)) {
              messages.add(new MailboxMessage(mailbox.sent(to, session, label), data));
            }
          }
        }
      }
    }
    return messages;
  }

  /**
   * Encodes the fields that the services read, in the positions of EIP-1559. They read the fees
   * only to tell an underpriced leg from one without a tip, so other transactions leave them out.
   */
  private static Bytes encode(long number, Transaction transaction) {
    var tip = transaction.tip().equals(Transaction.LOW_TIP) ? 1 : 0;
    var values = LongStream.of(number, 0, tip, 1_000L * tip, transaction.gas());
    var fields = RlpList.of(values.mapToObj(RlpString::of).toList());
    return Bytes.of(DYNAMIC_FEE).concat(fields.encoded());
  }
}

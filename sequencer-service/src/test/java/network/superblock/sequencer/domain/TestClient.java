package network.superblock.sequencer.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteEntry;
import network.superblock.sequencer.domain.client.BuiltBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.TopXt;

/**
 * An execution client whose blocks are what they were built from: their hash is that of their
 * parent, their time and the names of their transactions. What a leg comes to is told by the test.
 */
public final class TestClient {

  public static final SimulationResult SUCCESS = new SimulationResult.Succeeded(List.of());

  /** Each leg logs this. */
  public static final LogsDigest LOGS = new LogsDigest(1);

  /** Each block with xTs proves these roots towards its peers. */
  public static final PairRoots ROOTS = new PairRoots(AbiWord.of(1), AbiWord.of(2));

  private final Map<Hash32, BuiltBlock> blocks = new HashMap<>();
  private final Set<Bytes> mempool = new LinkedHashSet<>();
  private BuiltBlock head;

  /** The sequencer's journal, from which some commands take their block. */
  final TreeMap<BlockNumber, WriteEntry> journal = new TreeMap<>();

  public Function<TopXt, SimulationResult> execution = _ -> SUCCESS;

  /** Returns whether a leg runs as before in a block of this number, behind these transactions. */
  public BiPredicate<BlockNumber, List<String>> repeats = (_, _) -> true;

  /** These legs fail in every block but their first one. */
  public final Set<String> unrepeatable = new HashSet<>();

  /** The contract that a transaction or leg reads and changes; by default one of its own. */
  public final Map<String, String> contracts = new HashMap<>();

  /** These transactions only read their contract. */
  public final Set<String> readOnly = new HashSet<>();

  public boolean isTracing = true;

  public boolean isBuilding = true;

  /** op-reth proves the first block after a rewind only once it has adopted it. */
  public boolean provesRepeats = true;

  private final Map<String, XtId> legs = new HashMap<>();

  TestClient(Instant genesis) {
    head = block(new BlockRef(new BlockNumber(0), Hash32.ZERO), 0, genesis, "");
  }

  public BuiltBlock head() {
    return head;
  }

  /** Lists the mempool's transactions that are in no block yet. */
  public List<Bytes> mempool() {
    return mempool.stream().filter(it -> !isIncluded(it)).toList();
  }

  /** Returns whether the transaction is a leg: it has run in a trial, or is named "leg". */
  public boolean isBound(String transaction) {
    return transaction.equals("leg") || legs.containsKey(transaction);
  }

  public void offer(String transaction) {
    mempool.add(Bytes.of(transaction.getBytes(UTF_8)));
  }

  /**
   * The text of the block with this number: the xTs of its top and the transactions of its pool.
   */
  public String contentOf(long number) {
    return nameOf(canonical(number).rlp());
  }

  public BlockRef blockAt(long number) {
    return canonical(number).ref();
  }

  private BuiltBlock canonical(long number) {
    var block = head;
    while (block.ref().number().value() > number) {
      block = parentOf(block);
    }
    return block;
  }

  /** Forgets its last blocks, as a hard kill can make it. */
  public void lose(int count) {
    for (var i = 0; i < count; i++) {
      blocks.remove(head.ref().hash());
      head = parentOf(head);
    }
  }

  /** Begins anew, with the genesis block alone. */
  void loseAll() {
    lose(Math.toIntExact(head.ref().number().value()));
  }

  public CommandResponse respond(ClientCommand command) {
    return switch (command) {
      case ClientCommand.Build build when !build.attributes().parent().equals(head.ref()) ->
          headIs();
      case ClientCommand.Build _ when !isBuilding -> new CommandResponse.Failed("an unknown fork");
      case ClientCommand.Build build -> build(build);
      case ClientCommand.Adopt(var block) when !blocks.containsKey(block.parentHash()) ->
          new CommandResponse.ParentMissing(head.ref(), head.timestamp());
      case ClientCommand.Adopt(var block) -> adopt(block);
      case ClientCommand.Restore(var block) ->
          stored(block)
              .map(ClientCommand.Adopt::new)
              .map(this::respond)
              .orElseGet(CommandResponse.NoBlock::new);
      case ClientCommand.ReadBlock(var number) -> read(number);
      case ClientCommand.Repeat repeat -> repeat(repeat);
      case ClientCommand.Trace _ when !isTracing -> new CommandResponse.Failed("no trace");
      case ClientCommand.Trace(var block) -> trace(block);
    };
  }

  private Optional<L2Block> stored(BlockRef block) {
    return Optional.ofNullable(journal.get(block.number())).flatMap(WriteEntry::block);
  }

  private CommandResponse headIs() {
    return new CommandResponse.HeadIs(head.ref(), head.timestamp());
  }

  private CommandResponse build(ClientCommand.Build build) {
    var parts = new ArrayList<String>();
    for (var xt : build.top()) {
      parts.add(nameOf(xt.leg().transactions().getFirst()));
      legs.put(parts.getLast(), xt.leg().xt());
    }
    if (build.pool() instanceof Pool.Listed(var listed, _)) {
      listed.forEach(transaction -> parts.add(nameOf(transaction)));
    }
    if (build.pool() instanceof Pool.Replayed(var replaced)) {
      parts.addAll(
          partsOf(
              stored(replaced)
                  .map(L2Block::block)
                  .orElseGet(() -> requireNonNull(blocks.get(replaced.hash())).rlp())));
    }
    if (build.pool() instanceof Pool.Mempool(var withheld, _, _)) {
      for (var transaction : mempool()) {
        if (!withheld.contains(transaction) && !isBound(nameOf(transaction))) {
          parts.add(nameOf(transaction));
        }
      }
    }
    var block = block(build.attributes(), String.join(" ", parts));
    return new CommandResponse.Built(
        build.top().isEmpty() ? block : withRoots(block, build.top()),
        build.top().stream().map(execution).toList(),
        build.top().stream().map(_ -> LOGS).toList());
  }

  private static BuiltBlock withRoots(BuiltBlock block, List<TopXt> top) {
    var slots = new ArrayList<BlockEvidence.StorageProof>();
    for (var peer : top.getLast().leg().peers()) {
      slots.add(
          new BlockEvidence.StorageProof(MailboxLayout.inboxRoot(peer), ROOTS.inbox(), List.of()));
      slots.add(
          new BlockEvidence.StorageProof(
              MailboxLayout.outboxRoot(peer), ROOTS.outbox(), List.of()));
    }
    return with(block, new BlockEvidence(List.of(), List.of(), slots));
  }

  private static BuiltBlock with(BuiltBlock block, BlockEvidence evidence) {
    return new BuiltBlock(
        block.ref(),
        block.parentHash(),
        block.timestamp(),
        block.rlp(),
        block.requests(),
        evidence);
  }

  private CommandResponse repeat(ClientCommand.Repeat command) {
    var attributes = command.attributes();
    var parts = new ArrayList<String>();
    for (var leg : partsOf(command.first().block())) {
      var xt = legs.get(leg);
      if (xt != null && command.xts().contains(xt)) {
        if (unrepeatable.contains(leg) || !repeats.test(attributes.number(), parts)) {
          return new CommandResponse.Unrepeatable(xt, leg + " fails");
        }
        parts.add(leg);
      }
    }
    Stream.concat(Stream.of(command.first()), command.later().stream())
        .flatMap(block -> partsOf(block.block()).stream())
        .filter(part -> !legs.containsKey(part))
        .forEach(parts::add);
    var block = block(attributes, String.join(" ", parts));
    var onlyReceipts = new BlockEvidence(List.of(Bytes.EMPTY), List.of(), List.of());
    return new CommandResponse.Built(provesRepeats ? block : with(block, onlyReceipts), List.of());
  }

  private CommandResponse trace(L2Block block) {
    var footprints = new ArrayList<Footprint>();
    for (var part : partsOf(block.block())) {
      var state =
          Set.of(
              new Footprint.Key(addressOf(contracts.getOrDefault(part, part)), Optional.empty()));
      footprints.add(
          new Footprint(
              bytes(part),
              addressOf(part),
              Optional.ofNullable(legs.get(part)),
              state,
              readOnly.contains(part) ? Set.of() : state));
    }
    return new CommandResponse.Traced(footprints);
  }

  public static Address addressOf(String name) {
    return Address.of(Arrays.copyOf(name.getBytes(UTF_8), 20));
  }

  private static List<String> partsOf(Bytes content) {
    return Stream.of(nameOf(content).split(" ")).filter(part -> !part.isEmpty()).toList();
  }

  /** Takes op-node's fork choice. */
  public void choose(BuiltBlock block) {
    blocks.put(block.ref().hash(), block);
    head = block;
  }

  /** op-node's attributes change the hash too, as another L1 origin does. */
  public BuiltBlock block(BlockAttributes attributes, String content) {
    var number = attributes.number();
    var plain = block(attributes.parent(), number.value(), attributes.timestamp(), content);
    var hash =
        attributes
            .op()
            .map(op -> Keccak256.hash(plain.ref().hash().bytes().concat(op.json())))
            .orElse(plain.ref().hash());
    return new BuiltBlock(
        new BlockRef(number, hash),
        plain.parentHash(),
        plain.timestamp(),
        plain.rlp(),
        plain.requests(),
        plain.evidence());
  }

  private BuiltBlock parentOf(BuiltBlock block) {
    return requireNonNull(blocks.get(block.parentHash()));
  }

  private boolean isIncluded(Bytes transaction) {
    for (var block = head; block.ref().number().value() > 0; block = parentOf(block)) {
      if (List.of(nameOf(block.rlp()).split(" ")).contains(nameOf(transaction))) {
        return true;
      }
    }
    return false;
  }

  private CommandResponse adopt(L2Block sent) {
    var ref = new BlockRef(sent.number(), sent.hash());
    var time = Instant.parse(nameOf(sent.requests().getFirst()));
    head =
        new BuiltBlock(
            ref, sent.parentHash(), time, sent.block(), sent.requests(), sent.evidence());
    blocks.put(sent.hash(), head);
    return headIs();
  }

  private CommandResponse read(BlockNumber number) {
    if (number.compareTo(head.ref().number()) > 0) {
      return new CommandResponse.NoBlock();
    }
    var block = head;
    while (!block.ref().number().equals(number)) {
      block = parentOf(block);
    }
    return new CommandResponse.BlockRead(
        block.evidence().lacksProofs() ? with(block, BlockEvidence.NONE) : block,
        partsOf(block.rlp()).stream().filter(legs::containsKey).map(legs::get).toList());
  }

  private BuiltBlock block(BlockRef parent, long number, Instant time, String content) {
    var hash = Keccak256.hash(bytes(parent.hash() + "|" + time + "|" + content));
    var block =
        new BuiltBlock(
            new BlockRef(new BlockNumber(number), hash),
            parent.hash(),
            time,
            bytes(content),
            List.of(bytes(time.toString())),
            BlockEvidence.NONE);
    if (number == 0) {
      blocks.put(hash, block);
    }
    return block;
  }

  private static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }

  private static String nameOf(Bytes text) {
    return new String(text.toArray(), UTF_8);
  }
}

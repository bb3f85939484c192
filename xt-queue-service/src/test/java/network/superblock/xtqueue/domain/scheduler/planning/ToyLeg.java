package network.superblock.xtqueue.domain.scheduler.planning;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/**
 * A leg as a list of reads and writes. Each write carries a hash of all that the leg has read, so a
 * wrong message corrupts all later ones.
 */
record ToyLeg(List<Access> accesses, Shell shell) {

  /** Says what the leg's outermost contract makes of a missed {@code read}. */
  enum Shell {
    /** It passes {@code MessageNotFound} on. */
    PLAIN,
    /** It reverts with an error of its own, as a Safe does. */
    WRAPPING,
    /** It undoes the inner call and succeeds, as an ERC-4337 EntryPoint does. */
    CATCHING
  }

  record Access(boolean isWrite, MailboxHeader header) {}

  static Access write(MailboxHeader header) {
    return new Access(true, header);
  }

  static Access read(MailboxHeader header) {
    return new Access(false, header);
  }

  static MailboxHeader header(ChainId from, ChainId to, int session) {
    var contract = Address.of(new byte[20]);
    return new MailboxHeader(from, to, contract, contract, AbiWord.of(session), Bytes.EMPTY);
  }

  /** Responds as a planning node does: only a trace sees through the shell. */
  SimulatedLeg respond(Round round) {
    var result = run(round.inbox());
    if (!round.traced() && result instanceof MissingMessage) {
      result =
          switch (shell) {
            case PLAIN -> result;
            case WRAPPING -> new Failed(new VoteRefusal(EXECUTION_FAILED, "GS013"));
            case CATCHING -> new Succeeded(List.of());
          };
    }
    return respond(result, round);
  }

  static SimulatedLeg respond(SimulationResult result, Round round) {
    var transactions =
        result instanceof Succeeded(var done)
            ? List.of(new CallResult(50_000, !done.isEmpty(), Bytes.EMPTY, List.of(), false))
            : List.<CallResult>of();
    return new SimulatedLeg(result, transactions, round.traced());
  }

  /** Runs the leg up to its first missing message. */
  SimulationResult run(List<MailboxMessage> inbox) {
    var done = new ArrayList<MailboxAccess>();
    var seen = Bytes.EMPTY;
    for (var access : accesses) {
      if (access.isWrite()) {
        done.add(new MailboxAccess.Written(new MailboxMessage(access.header(), seen)));
        continue;
      }
      var found = inbox.stream().filter(it -> it.header().equals(access.header())).findFirst();
      if (found.isEmpty()) {
        return new MissingMessage(access.header(), new Succeeded(done).written());
      }
      done.add(new MailboxAccess.Consumed(found.get()));
      seen = Keccak256.hash(seen.concat(found.get().data())).bytes();
    }
    return new Succeeded(done);
  }
}

package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static network.superblock.simulator.world.Scene.C;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.simulator.ethereum.Transaction;

/**
 * A thief sends 10 tokens from A to B and home, five times, and hopes for a rewind. Each leg in
 * which it pays on a rollup that will rewind fits only the block of its vote.
 */
enum Thief {
  /** A contract holds the tokens, and each xT has a signer of its own. */
  ONE_BUNDLE,
  /** Each trip home lies in a later block than its trip out. */
  SEVERAL_BLOCKS,
  /** The tokens come home to a new account each time. */
  SEVERAL_ACCOUNTS,
  /** As before, but they come home through C, and as another token. */
  THIRD_ROLLUP,
  /** B rewinds instead of A: it loses the burns of the wrapper, and restores the mints. */
  MIRROR,
  /** A and B rewind, as one reorg of L1 can make them. */
  BOTH_REWIND,
  /** Sends a single xT with no tokens, only to do harm. */
  VANDAL;

  private static final long CAPITAL = 10;
  private static final int TRIPS = 5;

  /**
   * Names the bridge's books that a move touches. All tokens are worth the same and swap for free,
   * so the simulated chains keep one balance for them all.
   */
  enum Token {
    GOLD,
    SILVER,
    COPPER
  }

  /** An xT that takes tokens from the payer on one rollup, and gives them out on another. */
  record Move(
      boolean isHonest,
      ChainId from,
      Address payer,
      ChainId to,
      Address receiver,
      Token token,
      long amount) {

    Address accountOn(ChainId chain) {
      return chain.equals(from) ? payer : receiver;
    }

    ChainId partnerOf(ChainId chain) {
      return chain.equals(from) ? to : from;
    }
  }

  List<ChainId> rewinding() {
    return this == BOTH_REWIND ? List.of(A, B) : List.of(this == MIRROR ? B : A);
  }

  boolean demandsItsBlock(Move move) {
    return !move.isHonest() && rewinding().contains(move.from());
  }

  /**
   * Lists the thief's moves in order, with three of strangers who each bring one token to the
   * rollup that rewinds: the thief's token, another token, and that one from C.
   */
  List<Move> moves() {
    var moves = new ArrayList<Move>();
    var here = rewinding().getFirst();
    var partner = here.equals(A) ? B : A;
    moves.addAll(trip(0));
    moves.add(honest(1, partner, here, Token.GOLD));
    moves.add(honest(2, partner, here, Token.COPPER));
    for (var i = 1; i < TRIPS && this != VANDAL; i++) {
      moves.addAll(trip(i));
    }
    moves.add(honest(3, C, here, Token.COPPER));
    return moves;
  }

  private List<Move> trip(int number) {
    var start = account(number);
    var end = account(number + 1);
    var out = new Move(false, A, start, B, start, Token.GOLD, this == VANDAL ? 0 : CAPITAL);
    return switch (this) {
      case VANDAL -> List.of(out);
      case THIRD_ROLLUP ->
          List.of(
              out,
              new Move(false, B, start, C, start, Token.SILVER, CAPITAL),
              new Move(false, C, start, A, end, Token.SILVER, CAPITAL));
      case ONE_BUNDLE, SEVERAL_BLOCKS, SEVERAL_ACCOUNTS, MIRROR, BOTH_REWIND ->
          List.of(out, new Move(false, B, start, A, end, Token.GOLD, CAPITAL));
    };
  }

  private Address account(int trip) {
    return Transaction.account(100 + (this == SEVERAL_ACCOUNTS || this == THIRD_ROLLUP ? trip : 0));
  }

  private static Move honest(int user, ChainId from, ChainId to, Token token) {
    var account = Transaction.account(user);
    return new Move(true, from, account, to, account, token, 1);
  }
}

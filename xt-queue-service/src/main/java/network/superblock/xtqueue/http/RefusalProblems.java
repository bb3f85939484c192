package network.superblock.xtqueue.http;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.superblock.service.http.ProblemType;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import network.superblock.xtqueue.simulation.SimulationException;
import network.superblock.xtqueue.trace.TraceException;
import org.springframework.http.HttpStatus;

/** Maps refused submissions and simulations to HTTP problems. */
final class RefusalProblems {

  private RefusalProblems() {}

  static List<ProblemType> ofAdmission() {
    return Stream.of(AdmissionRefusal.values()).map(RefusalProblems::of).toList();
  }

  static ProblemType of(AdmissionRefusal refusal) {
    return switch (refusal) {
      case SINGLE_CHAIN -> invalid(refusal, "An xT spans at least two chains");
      case CHAIN_NAMED_TWICE -> invalid(refusal, "A chain is named twice");
      case EMPTY_LEG -> invalid(refusal, "A chain is named without a transaction");
      case UNKNOWN_CHAIN -> invalid(refusal, "A chain is not registered");
      case INACTIVE_CHAIN -> invalid(refusal, "A chain is inactive");
      case PAIR_SUSPENDED ->
          type(refusal, HttpStatus.CONFLICT, "A pair of the chains is suspended");
      case MALFORMED_TRANSACTION -> invalid(refusal, "A transaction cannot be read");
      case WRONG_CHAIN -> invalid(refusal, "A transaction is signed for another chain");
      case TOO_MANY_CHAINS -> invalid(refusal, "Too many chains");
      case TOO_MANY_TRANSACTIONS -> invalid(refusal, "Too many transactions for a chain");
      case UNBOUND -> invalid(refusal, "A transaction is not bound to this xT");
      case BAD_DEADLINE -> invalid(refusal, "The deadline is past or too far away");
      case GAS_TOO_LOW -> invalid(refusal, "A gas limit is below the intrinsic gas");
      case GAS_TOO_HIGH -> invalid(refusal, "The gas limits of a leg are too high");
      case FEE_TOO_LOW -> invalid(refusal, "A fee cap is too low");
      case INSUFFICIENT_FUNDS -> invalid(refusal, "A signer cannot pay for the gas");
      case NONCE_TOO_LOW -> invalid(refusal, "A nonce is used");
      case NONCE_TOO_HIGH -> invalid(refusal, "Earlier nonces are missing");
      case NONCE_TAKEN -> type(refusal, HttpStatus.CONFLICT, "Another xT holds a nonce");
      case REPLACEMENT_UNDERPRICED ->
          type(refusal, HttpStatus.CONFLICT, "The tip is too low to replace a waiting xT");
      case TOO_LARGE ->
          type(refusal, HttpStatus.CONTENT_TOO_LARGE, "The transactions are too large");
      case SIGNER_LIMIT ->
          type(refusal, HttpStatus.TOO_MANY_REQUESTS, "A signer has too many xTs waiting");
      case QUEUE_FULL -> type(refusal, HttpStatus.SERVICE_UNAVAILABLE, "The queue is full");
      case OVERLOADED -> ProblemType.OVERLOADED;
      case ADMISSION_PAUSED ->
          type(refusal, HttpStatus.SERVICE_UNAVAILABLE, "The admission is paused");
    };
  }

  static ProblemType of(SimulationException.Kind failure) {
    return switch (failure) {
      case SEQUENCER_UNRESPONSIVE ->
          new ProblemType(
              "sequencer-unresponsive",
              HttpStatus.SERVICE_UNAVAILABLE,
              "A sequencer does not respond");
      case SEQUENCER_DECLINED ->
          new ProblemType(
              "sequencer-declined", HttpStatus.BAD_GATEWAY, "A sequencer cannot simulate it");
      case PLANNING_NODE_UNAVAILABLE ->
          new ProblemType(
              "planning-node-unavailable",
              HttpStatus.SERVICE_UNAVAILABLE,
              "A planning node is down or behind");
      case TOO_SLOW ->
          new ProblemType(
              "simulation-too-slow", HttpStatus.GATEWAY_TIMEOUT, "The simulation took too long");
      case OVERLOADED, BACKLOG_TOO_LONG -> of(AdmissionRefusal.OVERLOADED);
    };
  }

  static ProblemType of(TraceException.Kind failure) {
    return switch (failure) {
      case DISABLED ->
          new ProblemType("tracing-disabled", HttpStatus.FORBIDDEN, "Call traces are turned off");
      case NODE_FAILED ->
          new ProblemType("trace-failed", HttpStatus.BAD_GATEWAY, "A node cannot trace it");
    };
  }

  private static ProblemType invalid(AdmissionRefusal refusal, String title) {
    return type(refusal, HttpStatus.UNPROCESSABLE_CONTENT, title);
  }

  private static ProblemType type(AdmissionRefusal refusal, HttpStatus status, String title) {
    return new ProblemType(
        refusal.name().toLowerCase(Locale.ROOT).replace('_', '-'), status, title);
  }
}

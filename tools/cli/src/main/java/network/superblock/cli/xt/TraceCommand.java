package network.superblock.cli.xt;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtTrace;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints an xT's calls on all rollups as one tree, in the style of Foundry's traces. */
@Command(
    name = "trace",
    description = {
      "Prints the calls of an xT, or of a simulated call, across all rollups.",
      "It needs a network that traces, such as a devnet. The exit code is 1 if the xT would fail."
    })
public final class TraceCommand implements Callable<Integer> {

  private static final int MAX_LINE_BYTES = 2_000;

  /** The subject of the trace: either a submitted xT or a call. */
  static final class Subject {

    @Parameters(paramLabel = "<xT id>", description = "a submitted xT: 0x and 64 hex digits")
    private @Nullable XtId xt;

    @ArgGroup(exclusive = false)
    private @Nullable Call call;
  }

  /** The options that describe a call. */
  static final class Call {

    @Option(
        names = "--chain",
        required = true,
        paramLabel = "<chain id>",
        description = "the rollup on which the call begins")
    private @Nullable ChainId chain;

    @Option(
        names = "--from",
        required = true,
        paramLabel = "<address>",
        description = "the sender; no key is needed")
    private @Nullable Address from;

    @Option(
        names = "--to",
        required = true,
        paramLabel = "<address>",
        description = "the contract to call")
    private @Nullable Address to;

    @Option(
        names = "--data",
        paramLabel = "<hex>",
        description = "the calldata, as 'cast calldata' prints it")
    private String data = "0x";

    @Option(names = "--value", paramLabel = "<wei>", description = "the ether to send (0)")
    private @Nullable String value;
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @ArgGroup(multiplicity = "1")
  private @Nullable Subject subject;

  @Option(
      names = "--full",
      description = "also print the internal calls and events of the network's own contracts")
  private boolean isFull;

  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() {
    var trace = fetch(requireNonNull(subject));
    if (output.isJson()) {
      output.print(trace);
    } else {
      if (trace.simulated() && subject.xt != null) {
        printStatus(subject.xt);
      }
      print(trace);
    }
    return trace.reason() == null ? Exit.OK : Exit.NO;
  }

  private XtTrace fetch(Subject wanted) {
    var xt = wanted.xt;
    if (xt != null) {
      return network.queue().callWithLongTimeout(client -> client.xts().trace(xt));
    }
    var calls = unsigned(requireNonNull(wanted.call));
    return network.queue().callWithLongTimeout(client -> client.xts().trace(calls));
  }

  private UnsignedXt unsigned(Call call) {
    try {
      var data = Bytes.fromHex(call.data);
      return UnsignedXt.of(
          requireNonNull(call.chain),
          new UnsignedXt.UnsignedCall(
              requireNonNull(call.from), call.to, call.value, data, null, null, null));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), "--data or --value is not valid: " + e.getMessage());
    }
  }

  /** Prints what really happened to an xT, because a new simulation of it can end differently. */
  private void printStatus(XtId xt) {
    var report = network.queue().call(client -> client.xts().get(xt));
    var reason = report.reason();
    line("The xT is " + report.status() + "." + (reason == null ? "" : " " + reason.summary()));
  }

  private void print(XtTrace trace) {
    line(trace.simulated() ? "Traces, simulated on the latest blocks:" : "Traces:");
    for (var call : trace.calls()) {
      print(call, /* namesRollup= */ true, "  ", "    ");
      line("");
    }
    if (trace.truncated()) {
      line("The trace is too large, so some calls are missing.");
    }
    var reason = trace.reason();
    var failed = reason == null ? null : reason.failedCall();
    if (reason == null) {
      line("No transaction failed.");
    } else if (failed != null) {
      var contract = requireNonNullElse(failed.contract(), failed.address().toString());
      var step = failed.routeCall();
      var inRoute =
          step == null
              ? ""
              : ", in call %d of the route, %s".formatted(step.number(), step.function());
      line(
          "%s.%s failed on rollup %s%s: %s"
              .formatted(contract, failed.function(), failed.chainId(), inRoute, failed.error()));
    } else {
      line(reason.summary());
    }
  }

  private void print(XtTrace.TracedCall call, boolean namesRollup, String branch, String indent) {
    line(
        "%s[%d] %s::%s%s(%s)%s%s"
            .formatted(
                branch,
                call.gasUsed(),
                requireNonNullElse(call.contract(), call.address().toString()),
                call.function(),
                call.value() == null ? "" : "{value: " + call.value().amount() + "}",
                call.arguments(),
                call.type().equals("CALL") ? "" : " [" + call.type().toLowerCase(Locale.ROOT) + "]",
                namesRollup ? " [rollup " + call.chainId() + "]" : ""));
    for (var step : shownIn(call).toList()) {
      var inner = step.call();
      if (inner == null) {
        line(indent + "├─ emit " + step.event());
      } else {
        print(inner, !inner.chainId().equals(call.chainId()), indent + "├─ ", indent + "│   ");
      }
    }
    var outcome =
        switch (call.outcome()) {
          case RETURNED -> "Return";
          case REVERTED -> "Revert";
          case WAITING -> "Waiting";
          case NO_CODE -> "NoCode";
        };
    line("%s└─ ← [%s] %s".formatted(indent, outcome, call.result()).stripTrailing());
  }

  /** Lists a call's steps. Unless all are wanted, replaces each internal one with its contents. */
  private Stream<XtTrace.Step> shownIn(XtTrace.TracedCall call) {
    return call.steps().stream()
        .flatMap(step ->
            isFull || !Boolean.TRUE.equals(step.internal())
                ? Stream.of(step)
                : Stream.ofNullable(step.call()).flatMap(this::shownIn));
  }

  private void line(String text) {
    output.println(UntrustedText.clean(text, MAX_LINE_BYTES));
  }
}

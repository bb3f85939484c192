package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.UntrustedText;
import tools.jackson.databind.JsonNode;

/**
 * Turns calls, results, errors and events into text with a contract's JSON ABI. The data is
 * untrusted: a method returns empty if it does not fit the ABI, and decoding stops after {@link
 * #MAX_TEXT} characters. Immutable.
 */
public final class AbiDecoder {

  /** The length limit of decoded values. Array items can share their bytes, so data sets none. */
  static final int MAX_TEXT = 512;

  private static final Pattern ARRAY = Pattern.compile("(.+)\\[(\\d{0,6})]");
  private static final Pattern INTEGER = Pattern.compile("(u?)int(\\d{1,3})");
  private static final Pattern FIXED_BYTES = Pattern.compile("bytes([12]?\\d|3[0-2])");

  /** The name of a function, an error or an event, and its arguments as text. */
  public record Decoded(String name, String arguments) {
    @Override
    public String toString() {
      return name + "(" + arguments + ")";
    }
  }

  private record Parameter(String name, String type, JsonNode components) {

    Parameter(JsonNode json) {
      this(json.path("name").asString(""), json.path("type").asString(""), json.path("components"));
    }

    static List<Parameter> listOf(JsonNode json) {
      return json.valueStream().map(Parameter::new).toList();
    }

    /** Returns how many bytes a value takes in place; empty for a dynamic type. */
    Optional<Long> staticSize() {
      var array = ARRAY.matcher(type);
      if (array.matches()) {
        return array.group(2).isEmpty()
            ? Optional.empty()
            : new Parameter("", array.group(1), components)
                .staticSize()
                .map(size -> Math.multiplyExact(size, Long.parseLong(array.group(2))));
      }
      return switch (type) {
        case "bytes", "string" -> Optional.empty();
        case "tuple" ->
            listOf(components).stream()
                .map(Parameter::staticSize)
                .reduce(Optional.of(0L), (sum, size) -> sum.flatMap(a -> size.map(b -> a + b)));
        default -> Optional.of((long) AbiWord.SIZE);
      };
    }
  }

  private final Map<Bytes, JsonNode> functions = new HashMap<>();
  private final Map<Bytes, JsonNode> errors = new HashMap<>();
  private final Map<Hash32, JsonNode> events = new HashMap<>();

  /**
   * Indexes a JSON ABI.
   *
   * @throws tools.jackson.core.JacksonException if a parameter has no type
   */
  public AbiDecoder(JsonNode abi) {
    for (var entry : abi) {
      var signature =
          entry.path("name").asString("") + ContractArtifact.types(entry.path("inputs"));
      switch (entry.path("type").asString("")) {
        case "function" -> functions.put(Abi.selector(signature), entry);
        case "error" -> errors.put(Abi.selector(signature), entry);
        case "event" -> events.put(Abi.hash(signature), entry);
        default -> {}
      }
    }
  }

  /** Creates a decoder for each of the network's own contracts. */
  public static List<AbiDecoder> ofNetwork() {
    return Stream.of(ContractArtifact.values()).map(it -> new AbiDecoder(it.abi())).toList();
  }

  /** Decodes calldata. */
  public Optional<Decoded> call(Bytes input) {
    return withSelector(functions, input);
  }

  /** Decodes revert data that holds a custom error. */
  public Optional<Decoded> error(Bytes data) {
    return withSelector(errors, data);
  }

  /** Decodes what the call with the calldata {@code input} has returned. */
  public Optional<String> result(Bytes input, Bytes output) {
    return entryOf(functions, input)
        .flatMap(it -> text(text -> text.tuple(Parameter.listOf(it.path("outputs")), output, 0)));
  }

  /** Decodes a log. An indexed array, struct or string appears as its hash. */
  public Optional<Decoded> event(ContractLog log) {
    return log.topics().stream()
        .findFirst()
        .map(events::get)
        .flatMap(
            it -> text(text -> text.event(it.path("inputs"), log)).map(text -> named(it, text)));
  }

  private static Optional<Decoded> withSelector(Map<Bytes, JsonNode> entries, Bytes data) {
    return entryOf(entries, data)
        .flatMap(it ->
            text(text -> text.tuple(Parameter.listOf(it.path("inputs")), data, Abi.SELECTOR_SIZE))
                .map(text -> named(it, text)));
  }

  private static Optional<JsonNode> entryOf(Map<Bytes, JsonNode> entries, Bytes data) {
    return Optional.ofNullable(
        entries.get(data.slice(0, Math.min(data.size(), Abi.SELECTOR_SIZE))));
  }

  private static Decoded named(JsonNode entry, String arguments) {
    return new Decoded(UntrustedText.clean(entry.path("name").asString("")), arguments);
  }

  private static Optional<String> text(Consumer<Text> values) {
    var text = new Text();
    try {
      values.accept(text);
    } catch (AbiMismatchException | ArithmeticException _) {
      return Optional.empty();
    }
    return Optional.of(
        UntrustedText.clean(text.out.toString(), MAX_TEXT) + (text.isFull() ? "..." : ""));
  }

  /** Collects the text of values. Each value adds to it, so its length also bounds the work. */
  private static final class Text {

    final StringBuilder out = new StringBuilder();

    boolean isFull() {
      return out.length() > MAX_TEXT;
    }

    void event(JsonNode inputs, ContractLog log) {
      var indexed = inputs.valueStream().filter(it -> it.path("indexed").asBoolean(false)).count();
      if (indexed != log.topics().size() - 1) {
        throw new AbiMismatchException("the log has another number of topics");
      }
      var topics = log.topics().listIterator(1);
      var head = 0L;
      for (var i = 0; i < inputs.size() && !isFull(); i++) {
        var parameter = new Parameter(inputs.path(i));
        label(i, parameter);
        if (inputs.path(i).path("indexed").asBoolean(false)) {
          word(parameter.type(), topics.next().bytes());
        } else {
          head += member(parameter, log.data(), 0, head);
        }
      }
    }

    void tuple(List<Parameter> members, Bytes data, long start) {
      var head = start;
      for (var i = 0; i < members.size() && !isFull(); i++) {
        label(i, members.get(i));
        head += member(members.get(i), data, start, head);
      }
    }

    private void label(int index, Parameter parameter) {
      out.append(index == 0 ? "" : ", ").append(parameter.name());
      out.append(parameter.name().isEmpty() ? "" : ": ");
    }

    /** Appends a member of the tuple at {@code start}, and returns the size of its head. */
    private long member(Parameter parameter, Bytes data, long start, long head) {
      var size = parameter.staticSize();
      value(parameter, data, size.isPresent() ? head : start + size(data, head));
      return size.orElse((long) AbiWord.SIZE);
    }

    private void value(Parameter parameter, Bytes data, long at) {
      var array = ARRAY.matcher(parameter.type());
      if (array.matches()) {
        var isDynamic = array.group(2).isEmpty();
        var length = isDynamic ? size(data, at) : Integer.parseInt(array.group(2));
        var item = new Parameter("", array.group(1), parameter.components());
        out.append('[');
        tuple(Collections.nCopies(length, item), data, isDynamic ? at + AbiWord.SIZE : at);
        out.append(']');
        return;
      }
      switch (parameter.type()) {
        case "tuple" -> {
          out.append('{');
          tuple(Parameter.listOf(parameter.components()), data, at);
          out.append('}');
        }
        case "bytes" -> out.append(UntrustedText.hex(contents(data, at)));
        case "string" ->
            out.append('"').append(new String(contents(data, at).toArray(), UTF_8)).append('"');
        default -> word(parameter.type(), slice(data, at, AbiWord.SIZE));
      }
    }

    private void word(String type, Bytes word) {
      var integer = INTEGER.matcher(type);
      var bytes = FIXED_BYTES.matcher(type);
      if (integer.matches()) {
        var isSigned = integer.group(1).isEmpty();
        out.append(isSigned ? new BigInteger(word.toArray()) : new BigInteger(1, word.toArray()));
      } else if (bytes.matches()) {
        out.append(word.slice(0, Integer.parseInt(bytes.group(1))));
      } else {
        out.append(
            switch (type) {
              case "address" -> new AbiValues(word).address();
              case "bool" -> new AbiValues(word).flag();
              default -> word;
            });
      }
    }

    private static Bytes contents(Bytes data, long at) {
      return slice(data, at + AbiWord.SIZE, Math.min(size(data, at), MAX_TEXT));
    }

    /** Reads an offset or a length, neither of which can exceed the size of the data. */
    private static int size(Bytes data, long at) {
      var size = new AbiValues(slice(data, at, AbiWord.SIZE)).number();
      if (size > data.size()) {
        throw new AbiMismatchException("an offset or a length points beyond the end");
      }
      return (int) size;
    }

    private static Bytes slice(Bytes data, long from, int length) {
      if (from < 0 || from > data.size() - length) {
        throw new AbiMismatchException("the encoding ends early");
      }
      return data.slice((int) from, (int) from + length);
    }
  }
}

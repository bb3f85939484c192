package network.superblock.console;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.swagger.v3.oas.annotations.Operation;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.api.network.ReserveList;
import network.superblock.api.network.ReserveList.ReserveReport;
import network.superblock.api.network.ReserveList.ReserveStock;
import network.superblock.console.ConsoleProperties.Reserve;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiReader;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists the reserves in the console's settings, with the terms and stock on their rollups. */
@RestController
class ReservesController {

  private static final Logger log = LoggerFactory.getLogger(ReservesController.class);

  private static final Duration LIST_TTL = Duration.ofSeconds(2);
  private static final Duration TERMS_TTL = Duration.ofMinutes(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int CALLS_PER_ROLLUP = 4;

  /** The immutable terms of a reserve, which are cached longer than its stock. */
  private record Terms(Address wrapper, Address local, Address funder, long fee) {}

  private interface Decoder<T> {
    T read(AbiReader returned) throws MalformedAbiException;
  }

  private final ContractReads contracts;
  private final List<List<Reserve>> byRollup;
  private final ConcurrentLruCache<Reserve, Mono<Terms>> terms =
      new ConcurrentLruCache<>(ConsoleProperties.MAX_RESERVES, this::readTerms);

  /** The reserves whose last read has failed, so that an outage is logged only once. */
  private final Set<Reserve> unreadable = ConcurrentHashMap.newKeySet();

  /** All requests share one read, so callers cannot add to the load on the rollups. */
  private final Mono<ReserveList> list = Mono.defer(this::readAll).cache(LIST_TTL);

  ReservesController(ConsoleProperties properties, ContractReads contracts) {
    this.contracts = contracts;
    this.byRollup =
        List.copyOf(
            properties.reserves().stream()
                .distinct()
                .collect(groupingBy(Reserve::chain, TreeMap::new, toList()))
                .values());
  }

  @GetMapping("/api/v1/reserves")
  @Operation(
      summary = "The listed liquidity reserves, with their fees and stock",
      description =
          "The operator chooses which reserves are listed, and does not guarantee their tokens."
              + " A reserve that cannot be read within 5 s is left out.")
  Mono<ReserveList> reserves() {
    return list;
  }

  private Mono<ReserveList> readAll() {
    var deadline = Mono.delay(TIMEOUT).cache();
    return Flux.fromIterable(byRollup)
        .flatMapSequential(reserves ->
            Flux.fromIterable(reserves)
                .flatMapSequential(it -> readOrSkip(it, deadline), CALLS_PER_ROLLUP))
        .collectList()
        .map(ReserveList::new);
  }

  private Mono<ReserveReport> readOrSkip(Reserve reserve, Mono<Long> deadline) {
    return terms
        .get(reserve)
        .zipWhen(
            _ -> read(reserve, "stock()", it -> new ReserveStock(decimal(it, 0), decimal(it, 1))),
            (fixed, stock) ->
                new ReserveReport(
                    new ChainId(reserve.chain()),
                    reserve.address(),
                    fixed.wrapper(),
                    fixed.local(),
                    fixed.funder(),
                    fixed.fee(),
                    stock))
        .timeout(deadline)
        .doOnNext(_ -> unreadable.remove(reserve))
        .doOnError(failure -> {
          if (unreadable.add(reserve)) {
            log.warn(
                "the reserve {} on rollup {} cannot be read, and is not listed: {}",
                reserve.address(),
                reserve.chain(),
                Failures.describe(failure));
          }
        })
        .onErrorComplete();
  }

  private Mono<Terms> readTerms(Reserve reserve) {
    return Flux.just("wrapper()", "local()", "funder()")
        .concatMap(getter -> read(reserve, getter, it -> it.address(0)))
        .collectList()
        .zipWhen(
            _ -> read(reserve, "fee()", it -> AbiReader.number(it.word(0))),
            (accounts, fee) -> new Terms(accounts.get(0), accounts.get(1), accounts.get(2), fee))
        .timeout(TIMEOUT)
        .cache(_ -> TERMS_TTL, _ -> Duration.ZERO, () -> Duration.ZERO);
  }

  private <T> Mono<T> read(Reserve reserve, String getter, Decoder<T> decoder) {
    return contracts
        .call(reserve.chain(), reserve.address().toString(), getter)
        .handle((returned, sink) -> {
          try {
            sink.next(decoder.read(new AbiReader(Bytes.fromHex(returned))));
          } catch (MalformedAbiException _) {
            sink.error(new IllegalStateException("the address has no reserve contract"));
          }
        });
  }

  private static String decimal(AbiReader returned, int index) throws MalformedAbiException {
    return new BigInteger(1, returned.word(index).toArray()).toString();
  }
}

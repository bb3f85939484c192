/**
 * Turns users' orders and wallets' transactions into xTs, and pays for their gas. It uses only the
 * network's public API. See docs/operators/relayer.md.
 *
 * <p>{@code RelayerLoop} gives the domain's {@code Relayer} one input at a time. It stores each
 * step's changes, and then has {@code RelayCalls} and {@code Refunder} run the step's calls, whose
 * results are the next inputs. After a crash or a failed write, a new domain starts from the store.
 *
 * <p>Each way of sending has a package that authorizes its requests and builds their xTs: {@code
 * orders}, {@code onchain} and {@code sponsored}. From there on they share one path, the domain's
 * {@code Relays}.
 *
 * <p>The relayer runs as one process, because two would pick the same key. A unique index in the
 * schema {@code relayer_service} allows only one xT in flight per key.
 */
package network.superblock.relayer;

/**
 * Proxies the Engine API between an OP Stack rollup's op-node and its execution client.
 *
 * <pre>{@code
 * op-node --> EnginePort --> EngineProxy --> EngineForwarder --> op-reth
 *                                 | getPayload                      ^
 *                                 v                                 | serialized (ForkChoiceLock)
 *                  OpNodeSequencer or BlockObserver --> OpClient ---+
 * }</pre>
 *
 * <p>The proxy forwards op-node's calls as bytes. It follows the fork choices, looks for signs of
 * an unknown fork, and lets the mode handle {@code getPayload}.
 *
 * <p>{@code ModeSwitch} starts a new {@code Sequencer} at each switch to {@code on}, and after
 * another process has claimed the rollup. It does so after a failure too, because the rollup would
 * stop with the process.
 *
 * <p>Two files make restarts safe, and the proxy uses both without a {@code Sequencer}. {@code
 * RestartNoteFile} keeps the {@code RestartNote}, by which {@code StartingSequencer} passes the
 * client's blocks on or makes op-node wait. {@code PayloadJournal} gives a client that was killed
 * its last blocks back.
 *
 * <p>The proxy's port opens before Spring creates any bean ({@code EngineProxyInitializer}). It has
 * an event loop of its own and a thread for each open call, so wallets cannot make op-node wait.
 */
@NullMarked
package network.superblock.sequencer.proxy;

import org.jspecify.annotations.NullMarked;

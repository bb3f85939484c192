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
 * <p>The proxy forwards op-node's calls unparsed. It tracks fork choices, detects unsupported hard
 * forks, and handles {@code getPayload} according to the mode (off, observe or on).
 *
 * <p>{@code ModeSwitch} starts a new {@code Sequencer} at each switch to {@code on}, after another
 * process has claimed the sequencer role, and after a failure. Exiting would halt the rollup.
 *
 * <p>Two files make restarts safe, even while no {@code Sequencer} runs. {@code RestartNoteFile}
 * records whether a vote may be pending, in which case op-node must wait for the sequencer. {@code
 * PayloadJournal} restores the last blocks of a crashed execution client.
 *
 * <p>The proxy's port opens before Spring creates any bean ({@code EngineProxyInitializer}). It has
 * an event loop of its own and a thread for each open call, so wallets cannot make op-node wait.
 */
@NullMarked
package network.superblock.sequencer.proxy;

import org.jspecify.annotations.NullMarked;

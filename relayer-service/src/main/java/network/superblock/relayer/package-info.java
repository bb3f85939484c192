/**
 * Turns users' orders and wallets' transactions into xTs, and pays for their gas. It uses only the
 * network's public API. See docs/operators/relayer.md.
 *
 * <p>Both kinds of request follow one state machine, {@code RelayLifecycle}. The {@code Outbox}
 * stores each change before it submits or cancels an xT. {@code RelayFollower} polls the queue and
 * the rollups for the stored requests, so a restart needs no recovery of its own.
 *
 * <p>An app gets a fee from {@code OrderQuotes}, has a wallet sign an order, and posts it to {@code
 * OrderController}. {@code OrderTerms} checks the token and the deadline, and {@code KeyPool} lends
 * a key that has ether. The queue simulates the order and proposes an unsigned xT. {@code
 * OrderRelay} copies only the nonces, gas, fees and calls of {@code serve} from that proposal, and
 * signs the xT if the fee covers the {@code OrderCost}.
 *
 * <p>{@code OrderScanner} finds the orders that users open on chain, and {@code EscrowLifecycle}
 * decides what is due for each. {@code OrderFiller} passes it to {@code OrderRelay} like a signed
 * order, and after its deadline {@code OrderRefunder} returns its input.
 *
 * <p>A wallet's transaction comes through {@code WalletRpc} to {@code SponsoredTxRelay}. If it
 * calls another rollup, {@code Sponsor} signs an xT around it, within the sponsor's budget.
 *
 * <p>The relayer has no inbox and no leader: one thread at a time works on a nonce, and a unique
 * index in the schema {@code relayer_service} allows only one in-flight xT per key. It runs as one
 * process, because two would pick the same key.
 */
package network.superblock.relayer;

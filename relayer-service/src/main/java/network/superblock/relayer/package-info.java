/**
 * Turns users' signed orders into xTs, and pays for their gas. It uses only the network's public
 * API. See docs/operators/relayer.md.
 *
 * <p>The service stores each signed xT, with its order and its key, before it submits it.
 *
 * <p>An app gets a fee from {@code OrderQuotes}, has a wallet sign an order, and posts it to {@code
 * OrderController}. {@code OrderTerms} checks the token and the deadline, and {@code KeyPool} lends
 * a key that has ether. The queue simulates the order and proposes an unsigned xT. {@code XtSigner}
 * copies only the nonces, gas, fees and calls of the router's {@code serve} from that proposal, and
 * signs the xT. If the fee covers the {@code OrderCost}, {@code OrderRelay} stores the xT and then
 * submits it. {@code OrderFollower} takes the same steps for stored orders, so a restart needs no
 * recovery of its own.
 *
 * <p>A wallet's transaction comes through {@code WalletRpc}. If it calls another rollup, {@code
 * Sponsor} charges its cost to the sponsoring budget and signs an xT around it, and {@code
 * SponsoredTxRelay} stores the transaction and the xT before the wallet gets its response.
 *
 * <p>The relayer has no inbox and no leader: one thread at a time works on an order, and unique
 * indexes in the schema {@code relayer_service} allow only one in-flight xT per key. It runs as one
 * process, because two would pick the same key.
 */
package network.superblock.relayer;

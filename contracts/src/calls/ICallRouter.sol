// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

/// @title Ordinary calls between the contracts of different rollups.
/// @notice A proxy is a local address that stands for one account of another rollup. A call of the proxy runs on that
/// account and returns its result. That account's calls arrive with the proxy as `msg.sender`. A revert on any rollup
/// aborts the whole cross-chain transaction (xT). See docs/apps/calls.md.
interface ICallRouter {
    /// @notice The xT has not fetched this remote view. The queue's `prepare` adds the request to `runViews` and
    /// `readViewResults`.
    /// @param request packed: the id of the responding rollup (8 bytes), the caller, the target, the calldata
    error ViewMissing(bytes request);

    /// @notice Remote views work only before the xT's first message on this rollup. Declare the function without
    /// `view`.
    error ViewAfterMessage();

    /// @notice A view that runs for another rollup cannot call a remote view itself.
    error ViewCrossesAgain();

    /// @notice A view's call data or its result has more bytes than the limit.
    error ViewTooLarge(uint256 size, uint256 limit);

    /// @notice An xT fetches at most eight views for a rollup.
    error TooManyViews();

    /// @notice The view request is truncated, or is addressed to another rollup.
    error InvalidViewRequest();

    /// @notice A transaction that runs views for another rollup needs a gas limit 310,000 above its gas use.
    error TooLittleGasForView();

    /// @notice A cross-rollup call cannot carry ether. Use the token bridge instead.
    error ValueNotSupported();

    /// @notice An earlier transaction of this leg has already talked to that rollup. Make all calls in one transaction.
    error OneTransactionPerRollup(uint256 chainId);

    /// @notice A proxy's chain id must differ from this chain's, and be valid under EIP-2294.
    error NotAnotherRollup(uint256 chainId);

    /// @notice Nobody may call the router of another rollup, because that would let them forge a caller.
    error RouterIsNoTarget();

    /// @notice Only a proxy may forward another account's call.
    error NotAProxy(address caller);

    /// @notice The next message from the given rollup is neither a call nor the expected response.
    error UnexpectedMessage(uint256 chainId, uint256 number);

    event ProxyCreated(uint256 indexed chainId, address indexed account, address proxy);

    /// @notice This rollup has run a view for the rollup `home`. The preceding mailbox message holds the result.
    event ViewExecuted(uint256 indexed home, bytes request);

    /// @notice Returns the proxy's address, whether or not it exists yet. That is enough to recognize a caller.
    function proxyOf(uint256 chainId, address account) external view returns (address proxy);

    /// @notice Creates the proxy unless it exists. It must exist before you call it.
    function createProxy(uint256 chainId, address account) external returns (address proxy);

    /// @notice Calls a contract on another rollup without waiting for it, which saves a message. The xT commits only if
    /// the call succeeds. Posts and calls run in their order. The router serves no callback meanwhile.
    function post(uint256 chainId, address target, bytes calldata data) external;

    /// @notice Executes one incoming call from each listed rollup, in order. This is the whole leg of a called rollup.
    /// Anybody may send it, because the message authenticates the call.
    /// @param callers the chain id of each incoming call, excluding callbacks
    function serve(uint256[] calldata callers) external;

    /// @notice Runs views for the rollup `home`, and sends it their results. Each is a static call from its caller's
    /// proxy, with 300,000 gas. A view that fails reverts this call with its own revert data. Anybody may send it.
    /// @param requests at most eight, as `ViewMissing` names them
    function runViews(uint256 home, bytes[] calldata requests) external;

    /// @notice Reads and caches the results of remote views. Proxies return them to static calls until the xT's next
    /// message on this rollup. Must precede all other messages. Anybody may send it.
    /// @param requests at most eight view requests, in the order in which each rollup responds to them
    function readViewResults(bytes[] calldata requests) external;
}

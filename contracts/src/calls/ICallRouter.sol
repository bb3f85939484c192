// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

/// @title Ordinary calls between the contracts of different rollups.
/// @notice A proxy is a local address that stands for one account of another rollup. A call of the proxy runs on that
/// account and returns its result. That account's calls arrive with the proxy as `msg.sender`. A revert on any rollup
/// aborts the whole cross-chain transaction (xT). See docs/apps/calls.md.
interface ICallRouter {
    /// @notice The xT calls another rollup's view function without having fetched its result. When the queue prepares
    /// an xT, it reacts to this error by adding calls of `runViews` and `readViewResults`.
    /// @param request packed: the id of the responding rollup (8 bytes), the caller, the target, the calldata
    error ViewMissing(bytes request);

    /// @notice Static calls to another rollup are allowed only before the leg reads or writes a mailbox message. After
    /// that, make an ordinary call instead, through an interface that omits `view`.
    error ViewAfterMessage();

    /// @notice A view function that runs for another rollup cannot itself call a view function across rollups.
    error ViewCrossesAgain();

    /// @notice The calldata or the result of a cross-rollup view call exceeds the size limit.
    error ViewTooLarge(uint256 size, uint256 limit);

    /// @notice An xT's leg may request at most eight view function results from other rollups.
    error TooManyViews();

    /// @notice A request to run a view function across rollups is too short, or names the wrong rollup.
    error InvalidViewRequest();

    /// @notice Too little gas is left to run a view function for another rollup. Set the transaction's gas limit
    /// 310,000 above the gas that it uses.
    error TooLittleGasForView();

    /// @notice A cross-rollup call cannot carry ether. Use the token bridge instead.
    error ValueNotSupported();

    /// @notice Only one transaction of a leg may exchange calls with a given rollup, and an earlier one already has.
    error OneTransactionPerRollup(uint256 chainId);

    /// @notice A remote account's chain id must differ from this chain's, and be valid under EIP-2294.
    error NotAnotherRollup(uint256 chainId);

    /// @notice A cross-rollup call must not target the router contract itself, which would allow forging a caller.
    error RouterIsNoTarget();

    /// @notice Only a remote contract's local proxy may send a cross-rollup call on behalf of another caller.
    error NotAProxy(address caller);

    /// @notice A call that `serve` executes must not call `serve` again.
    error NestedServe();

    /// @notice The next message from the other rollup's router is neither a call nor the pending call's result.
    error UnexpectedMessage(uint256 chainId, uint256 number);

    event ProxyCreated(uint256 indexed chainId, address indexed account, address proxy);

    /// @notice A view function ran here for the rollup `home`. The preceding mailbox message holds its result.
    event ViewExecuted(uint256 indexed home, bytes request);

    /// @notice Returns the address of the local proxy for an account of another rollup, deployed or not. That account's
    /// calls arrive with it as `msg.sender`.
    function proxyOf(uint256 chainId, address account) external view returns (address proxy);

    /// @notice Deploys the local proxy for an account of another rollup, unless it exists. Required before calling it.
    function createProxy(uint256 chainId, address account) external returns (address proxy);

    /// @notice Calls a contract on another rollup without waiting for the result, which saves a message. The xT commits
    /// only if the call succeeds. One-way and ordinary calls run in the order in which they were made. No callback from
    /// the other rollup runs during this function.
    function post(uint256 chainId, address target, bytes calldata data) external;

    /// @notice Executes one incoming call from each listed rollup, in order. A rollup that only receives calls needs no
    /// other transaction in its leg. Anybody may send it, because mailbox messages authenticate the callers.
    /// @param callers the source chain id of each incoming call, except calls nested in another cross-rollup call
    function serve(uint256[] calldata callers) external;

    /// @notice Runs view functions that the rollup `home` requested, and sends it their results. Each is a static call
    /// with 300,000 gas, from the proxy of its remote caller. A view that fails reverts this call with its own revert
    /// data. Anybody may call this.
    /// @param requests at most eight view requests, copied from `ViewMissing` errors
    function runViews(uint256 home, bytes[] calldata requests) external;

    /// @notice Caches the results of view functions that other rollups ran and sent through the mailbox. Static calls
    /// to those contracts' local proxies then return the cached results, until the leg reads or writes another message.
    /// Anybody may call this, but only before the leg has read or written any other message.
    /// @param requests at most eight view requests, in the order in which their rollups ran them
    function readViewResults(bytes[] calldata requests) external;
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

/// @title Moves existing ERC-20 tokens and ether between rollups, optionally with a call.
/// @notice A token is locked on its *home* rollup, and a *wrapper* represents it on another. A wrapper can only be sent
/// home. The zero address means ether, and amounts are in a token's smallest unit. See docs/apps/bridge.md.
interface ITokenBridge {
    /// @notice A request to bridge tokens to another rollup, call a contract there, and bridge the proceeds back.
    /// @param token its address on this rollup. The target gets an allowance for the tokens, or ether with the call
    /// @param target is called with `data` by the sender's executor, and must pay that executor. The zero address skips
    /// the call, and returns the executor's existing balance
    /// @param returnHome the home rollup of the token to return: this rollup or the other
    /// @param returnToken its address on its home rollup, because its wrapper may not exist yet
    /// @param minimum the minimum amount of that token that `receiver` must get on this rollup
    struct Call {
        uint256 chainId;
        address token;
        uint256 amount;
        address target;
        bytes data;
        uint256 returnHome;
        address returnToken;
        uint256 minimum;
        address receiver;
    }

    /// @notice The wrapped token originates on a third rollup. Send it there first.
    error WrapperGoesOnlyHome(address token, uint256 home);

    /// @notice The other rollup tries to release more tokens than are locked for it.
    error MoreThanLocked(uint256 chainId, uint256 amount, uint256 locked);

    /// @notice The transfer is larger than what is left of the admin's hourly limit.
    error HourlyLimitExceeded(uint256 chainId, uint256 amount, uint256 available);

    /// @notice The call returned fewer tokens than its minimum.
    error ReturnedTooLittle(uint256 returned, uint256 minimum);

    /// @notice Send ether as the call's value, and send no value with any other token.
    error WrongValue(uint256 value, uint256 expected);

    /// @notice Tokens sent to this receiver would be lost.
    error ReceiverCannotSpend(address receiver);

    /// @notice The address is not an ERC-20 token, or is a wrapper where the original token is required.
    error NotAToken(address token);

    /// @notice The token takes a fee on top of the amount, which its other holders would pay.
    error TokenTookMore(address token);

    /// @notice The xT that should have deployed the wrapper never ran here. Call `introduce` on the token's home
    /// rollup.
    error NoWrapper(uint256 home, address token);

    /// @notice Only the bridge of the named rollup may call this.
    error NotTheBridgeOf(uint256 chainId, address caller);

    /// @notice Only the admin of this rollup's mailbox sets limits.
    error NotAdmin(address caller);

    /// @notice Tokens were locked or burnt here, for that rollup. `token` is the address on this rollup.
    event TokensSent(uint256 indexed chainId, address indexed token, address indexed from, uint256 amount);

    /// @notice Tokens from that rollup were minted or released here. `token` is the address on this rollup.
    event TokensReceived(uint256 indexed chainId, address indexed token, address indexed to, uint256 amount);

    event WrapperCreated(uint256 indexed home, address indexed token, address wrapper);

    /// @notice A new hourly limit takes effect immediately, and any scheduled increase is cancelled.
    event HourlyLimitSet(uint256 indexed chainId, address indexed token, uint256 limit);

    /// @notice A higher hourly limit takes effect at the Unix time `effectiveAt`, unless the admin replaces it first.
    event HourlyLimitScheduled(uint256 indexed chainId, address indexed token, uint256 limit, uint256 effectiveAt);

    /// @notice Tokens were locked here to cover unbacked wrappers on the given rollup. Nothing is minted for them.
    event DeficitFilled(uint256 indexed chainId, address indexed token, address indexed from, uint256 amount);

    /// @notice Bridges the caller's tokens to an account of another rollup. Needs an allowance, except for wrappers.
    /// @return sent the amount that the bridge actually received, which is lower for a fee-on-transfer token
    function send(uint256 chainId, address token, uint256 amount, address to) external payable returns (uint256 sent);

    /// @notice Bridges tokens and runs the call. Unspent tokens go back to the caller, unless they are `returnToken`.
    /// @return returned the amount paid to the receiver
    /// @return result the target's return data
    function sendAndCall(Call calldata call) external payable returns (uint256 returned, bytes memory result);

    /// @notice Deploys a token's wrapper on another rollup, unless it exists. The first transfer does so automatically.
    function introduce(uint256 chainId, address token) external;

    /// @notice Donates the caller's tokens to back wrappers that a partly executed xT left on the given rollup. Call it
    /// on the token's home rollup, in an ordinary transaction, with an allowance or with ether as the value. The bridge
    /// does not know the shortfall, and any excess is locked permanently. See docs/rollups/repair.md.
    /// @return filled the amount that the bridge actually received, which is lower for a fee-on-transfer token
    function fill(uint256 chainId, address token, uint256 amount) external payable returns (uint256 filled);

    /// @notice Returns the address of a token's wrapper on every rollup but its home, whether or not it exists yet.
    function wrapperOf(uint256 home, address token) external view returns (address);

    /// @notice Returns a wrapper's home rollup and original token, or zero for other addresses. Trust this, not a name.
    function originOf(address wrapper) external view returns (uint64 home, address token);

    /// @notice Returns the `msg.sender` that targets see for a sender of that rollup. Only that sender controls it.
    function executorOf(uint256 chainId, address sender) external view returns (address);
}

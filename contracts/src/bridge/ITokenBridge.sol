// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

/// @title Moves existing ERC-20 tokens and ether between rollups, alone or with a call.
/// @notice A token is locked on its *home* rollup, and a *wrapper* stands for it on another. A wrapper travels only
/// home. The zero address stands for ether, and amounts are in a token's smallest unit. See docs/apps/bridge.md.
interface ITokenBridge {
    /// @notice Take these tokens there, call this contract, and bring back what it pays.
    /// @param token its address on this rollup. The target gets an allowance for what arrives, or ether with the call
    /// @param target is called with `data` by the sender's executor, and must pay that executor. The zero address
    /// calls nothing, and brings back what the executor holds from earlier
    /// @param returnHome the home of the token to bring back: this rollup or the other
    /// @param returnToken its address at its home, because its wrapper may not exist yet
    /// @param minimum `receiver` must get at least this much of it, on this rollup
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

    /// @notice The token has its home on a third rollup. Send it there first.
    error WrapperGoesOnlyHome(address token, uint256 home);

    /// @notice The other rollup asks for more than was sent to it.
    error MoreThanLocked(uint256 chainId, uint256 amount, uint256 locked);

    /// @notice The transfer is larger than what is left of the admin's hourly limit.
    error HourlyLimitExceeded(uint256 chainId, uint256 amount, uint256 available);

    /// @notice The call has brought back less than its minimum.
    error ReturnedTooLittle(uint256 returned, uint256 minimum);

    /// @notice Send ether as the call's value, and send no value with any other token.
    error WrongValue(uint256 value, uint256 expected);

    /// @notice Tokens at this address would be lost.
    error ReceiverCannotSpend(address receiver);

    /// @notice The address is no ERC-20 token, or it is a wrapper where a token at its home is needed.
    error NotAToken(address token);

    /// @notice The token takes a fee on top of the amount, which its other holders would pay.
    error TokenTookMore(address token);

    /// @notice The xT that should have made the wrapper is broken. Call `introduce` at the token's home.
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

    /// @notice This limit holds from now on, and no raise waits any more.
    event HourlyLimitSet(uint256 indexed chainId, address indexed token, uint256 limit);

    /// @notice This higher limit holds from the Unix time `effectiveAt`, unless the admin sets another before.
    event HourlyLimitScheduled(uint256 indexed chainId, address indexed token, uint256 limit, uint256 effectiveAt);

    /// @notice Tokens were locked here for that rollup, which mints nothing for them.
    event HoleFilled(uint256 indexed chainId, address indexed token, address indexed from, uint256 amount);

    /// @notice Moves the caller's tokens to an account of another rollup. A token at its home needs an allowance.
    /// @return sent what the bridge has really received, which is less for a token that takes a fee
    function send(uint256 chainId, address token, uint256 amount, address to) external payable returns (uint256 sent);

    /// @notice Runs the call. What it does not spend returns to the caller, unless that is the token to bring back.
    /// @return returned what the receiver has got
    /// @return result the target's return data
    function sendAndCall(Call calldata call) external payable returns (uint256 returned, bytes memory result);

    /// @notice Makes a token's wrapper on another rollup, unless it exists. The first transfer does that by itself.
    function introduce(uint256 chainId, address token) external;

    /// @notice Gives the caller's tokens to back wrappers that a broken xT has left on that rollup. Call it at the
    /// token's home, in an ordinary transaction, with an allowance or with ether as the value. The bridge cannot see
    /// the hole's size, and what exceeds it is frozen for good. See docs/rollups/repair.md.
    /// @return filled what the bridge has really received, which is less for a token that takes a fee
    function fill(uint256 chainId, address token, uint256 amount) external payable returns (uint256 filled);

    /// @notice Returns the address of a token's wrapper on every rollup but its home, whether or not it exists yet.
    function wrapperOf(uint256 home, address token) external view returns (address);

    /// @notice Says what a wrapper stands for. The home is zero for any other address. Trust this, and not a name.
    function originOf(address wrapper) external view returns (uint64 home, address token);

    /// @notice Returns the `msg.sender` that targets see for a sender of that rollup. Only that sender controls it.
    function executorOf(uint256 chainId, address sender) external view returns (address);
}

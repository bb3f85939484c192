// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

/// @title Moves existing ERC-20 tokens and ether between rollups, optionally with a list of calls.
/// @notice A token is locked on its *home* rollup, and a *wrapper* represents it on another. A wrapper can only be sent
/// home. The zero address means ether, and amounts are in a token's smallest unit. See docs/apps/tokens.md.
interface ITokenBridge {
    /// @notice One call that the sender's account makes on the other rollup. All addresses are on that rollup.
    /// @param target the contract to call with `data`. It should pay its caller, the account
    /// @param token the token to offer: by an allowance for this call, or as the call's value if it is ether
    /// @param amount how much of it to offer. `type(uint256).max` means all that the account has gained of it during
    /// this request, such as the tokens that have arrived or what an earlier call has produced. Zero offers nothing
    /// @param amountAt the offset in `data` of 32 bytes that are replaced by the offered amount; zero for none
    struct Call {
        address target;
        address token;
        uint256 amount;
        uint16 amountAt;
        bytes data;
    }

    /// @notice A request to bridge tokens to another rollup, make calls there, and bridge the proceeds back.
    /// @param token the token to send, by its address here. The amount may be zero
    /// @param calls the calls that the sender's account makes, in order. Without any, the request bridges back all that
    /// the account holds of `returnToken`
    /// @param returnHome the home rollup of the token to return: this rollup or the other
    /// @param returnToken the token to return, by its address on its home rollup. If nothing is to come back, name the
    /// token that is sent
    /// @param minimum the minimum amount of that token that `receiver` must get on this rollup
    struct Request {
        uint256 chainId;
        address token;
        uint256 amount;
        Call[] calls;
        uint256 returnHome;
        address returnToken;
        uint256 minimum;
        address receiver;
    }

    /// @notice A call's `amountAt` does not name 32 bytes of its data.
    error AmountOutsideData(uint256 index);

    /// @notice A wrapped token can be bridged only to the rollup where it originates. Send it there first.
    error WrapperGoesOnlyHome(address token, uint256 home);

    /// @notice The other rollup tries to release more tokens than are locked for it.
    error MoreThanLocked(uint256 chainId, uint256 amount, uint256 locked);

    /// @notice The transfer exceeds what is left of the token's hourly inflow limit, which the rollup's admin sets.
    error HourlyLimitExceeded(uint256 chainId, uint256 amount, uint256 available);

    /// @notice The cross-rollup call returned fewer tokens than the sender's minimum.
    error ReturnedTooLittle(uint256 returned, uint256 minimum);

    /// @notice `msg.value` must equal the amount when bridging ether, and be zero for any other token.
    error WrongValue(uint256 value, uint256 expected);

    /// @notice The receiver is an address that can never spend tokens, so the transfer would lose them.
    error ReceiverCannotSpend(address receiver);

    /// @notice The address is not an ERC-20 token, or is a wrapped token where the original is required.
    error NotAToken(address token);

    /// @notice The token charges its sender a fee on top of the amount, which would come out of others' deposits.
    error TokenTookMore(address token);

    /// @notice The wrapped token is not deployed here. To deploy it, call `introduce` on its home rollup's bridge.
    error NoWrapper(uint256 home, address token);

    /// @notice Only the token bridge of the rollup `chainId` may make this call, through its local proxy.
    error NotTheBridgeOf(uint256 chainId, address caller);

    /// @notice Only the admin of this rollup's mailbox may set the bridge's hourly limits.
    error NotAdmin(address caller);

    /// @notice Tokens were locked or burnt here to be bridged to `chainId`. `token` is the address on this rollup.
    event TokensSent(uint256 indexed chainId, address indexed token, address indexed from, uint256 amount);

    /// @notice Tokens bridged from `chainId` were minted or released here. `token` is the address on this rollup.
    event TokensReceived(uint256 indexed chainId, address indexed token, address indexed to, uint256 amount);

    event WrapperCreated(uint256 indexed home, address indexed token, address wrapper);

    /// @notice A token's hourly inflow limit has changed with immediate effect. Any scheduled increase is cancelled.
    event HourlyLimitSet(uint256 indexed chainId, address indexed token, uint256 limit);

    /// @notice A token's hourly inflow limit rises at the Unix time `effectiveAt`, unless the admin changes it first.
    event HourlyLimitScheduled(uint256 indexed chainId, address indexed token, uint256 limit, uint256 effectiveAt);

    /// @notice Tokens were locked here to cover unbacked wrapped tokens on the given rollup. Nothing is minted.
    event DeficitFilled(uint256 indexed chainId, address indexed token, address indexed from, uint256 amount);

    /// @notice Bridges the caller's tokens to an account of another rollup. Needs an allowance, except for wrapped
    /// tokens.
    /// @return sent the amount that the bridge actually received, which is lower for a fee-on-transfer token
    function send(uint256 chainId, address token, uint256 amount, address to) external payable returns (uint256 sent);

    /// @notice Bridges tokens to the sender's account on another rollup, has it make calls, and bridges back what they
    /// have added of `returnToken`. Unspent tokens go back to the caller, unless they are `returnToken`. All else stays
    /// in the account. If a user's order is this call, the user counts as the sender.
    /// @return returned the amount paid to the receiver
    /// @return result the last call's return data
    function sendAndCall(Request calldata request) external payable returns (uint256 returned, bytes memory result);

    /// @notice Deploys a token's wrapped version on another rollup, unless it exists. The first transfer also does so.
    function introduce(uint256 chainId, address token) external;

    /// @notice Donates the caller's tokens to back wrapped tokens that a partly executed xT left on the given rollup.
    /// Call it on the token's home rollup, in an ordinary transaction, with an allowance or with ether as the value.
    /// The bridge does not know the shortfall, and any excess is locked permanently. See docs/rollups/repair.md.
    /// @return filled the amount that the bridge actually received, which is lower for a fee-on-transfer token
    function fill(uint256 chainId, address token, uint256 amount) external payable returns (uint256 filled);

    /// @notice Returns the address of a token's wrapped version, deployed or not. It is the same on all other rollups.
    function wrapperOf(uint256 home, address token) external view returns (address);

    /// @notice Returns a wrapped token's home rollup and original token, or zero for other addresses. Unlike a token's
    /// name, this cannot be spoofed.
    function originOf(address wrapper) external view returns (uint64 home, address token);

    /// @notice Returns the account that holds the tokens and makes the calls when `owner` on the rollup `chainId` uses
    /// `sendAndCall`. It has this address on every other rollup, and only that owner controls it.
    function accountOf(uint256 chainId, address owner) external view returns (address);
}

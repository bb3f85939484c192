// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

/// @title Calls an app for a user in an xT that a relayer builds and pays for.
/// @notice A user authorizes an order by signing a Permit2 permit, or by opening it with an ordinary transaction. The
/// names of on-chain orders follow ERC-7683. See docs/apps/orders.md.
interface IOrders {
    /// @notice An order: the call to make with the user's input, the minimum to receive, and the relayer's fee.
    /// @param app the contract to call with `data`; it may spend the input, less a fee that is part of it. It gets
    /// a token by an allowance, and ether as the call's value
    /// @param receiver the account whose balance must grow. `data` must tell the app to pay it
    /// @param receiveChainId the rollup on which that balance must grow; it may be this one
    /// @param receiveToken the token that the receiver must get; the zero address stands for ether
    /// @param receiveAtLeast by how much the balance must grow; zero turns the check off
    /// @param relayer gets the fee, regardless of who submits the order
    /// @param fee the relayer's part of the input, or of the proceeds
    /// @param feeFromProceeds whether the fee is in `receiveToken`. `data` must then tell the app to pay the user's
    /// executor on this rollup, which pays the fee and forwards the rest to `receiver`
    struct Order {
        address app;
        bytes data;
        address receiver;
        uint256 receiveChainId;
        address receiveToken;
        uint256 receiveAtLeast;
        address relayer;
        uint256 fee;
        bool feeFromProceeds;
    }

    /// @notice An order that its user opens with a transaction, which puts the input in escrow.
    /// @param token the input token; the zero address stands for ether
    /// @param amount the input, which includes the order's fee unless that comes from the proceeds
    /// @param nonce any number that tells this order from the user's otherwise equal ones
    /// @param fillDeadline the last Unix time at which the order can be filled; after it, it can only be refunded
    /// @param refundFee the part of the input that pays the account which triggers a refund
    struct OnchainOrder {
        address token;
        uint256 amount;
        uint256 nonce;
        uint32 fillDeadline;
        uint96 refundFee;
        Order order;
    }

    /// @notice The status of an on-chain order. An open order is either filled or refunded, and only once.
    enum Status {
        None,
        Open,
        Filled,
        Refunded
    }

    /// @notice The receiver's balance grew by less than the order's minimum.
    error ReceivedTooLittle(uint256 received, uint256 atLeast);

    /// @notice The rollup that checks an order's minimum serves only calls from the order's own rollup. Otherwise a
    /// relayer could add an unrelated payment from another rollup, and have it count toward the minimum.
    error NotTheOrigin(uint256 origin, uint256 caller);

    /// @notice A fee exceeds the amount from which it is paid: the order's input, or the proceeds.
    error FeeAboveAmount(uint256 fee, uint256 amount);

    /// @notice A fee can come only from proceeds on the order's own rollup, in a token that it does not spend.
    error NoProceedsForFee();

    /// @notice A contract's orders reach its accounts on other rollups only after it has called `setAccountAccess`.
    error NoAccountAccess(address user);

    /// @notice The token returned false from `transfer` or `approve`.
    error TokenRefused(address token);

    /// @notice The `approval` calldata sent with an order must be a token `permit` from its user to Permit2.
    error NotAPermit();

    /// @notice A signature cannot spend ether. Open the order with a transaction instead.
    error NoSignedEther();

    /// @notice The user has opened this order before. Choose another nonce.
    error OrderExists(bytes32 orderId);

    /// @notice The order was never opened, or is filled or refunded already.
    error OrderNotOpen(bytes32 orderId, Status status);

    /// @notice An order's deadline must be a Unix time within the next seven days.
    error InvalidFillDeadline(uint32 fillDeadline, uint256 timestamp);

    /// @notice The order's deadline has passed, so it can only be refunded.
    error FillDeadlinePassed(uint32 fillDeadline);

    /// @notice An order can be refunded only after its deadline.
    error RefundTooEarly(uint32 fillDeadline);

    /// @notice The input of an order is not an ERC-20 token.
    error NotAToken(address token);

    /// @notice The token charges its sender a fee on top of the amount, so the escrow could never pay it out.
    error TokenTookMore(address token);

    /// @notice Only an order's user may do this.
    error NotTheUser(address caller);

    /// @notice An order's app or token has no code. The executor raises this error.
    error AddressEmptyCode(address target);

    /// @notice A user has opened an order, and its input is in escrow.
    event Open(bytes32 indexed orderId, address indexed user, OnchainOrder order);

    /// @notice An order was not filled by its deadline. Its escrow paid `amount` to the user, and `fee` for the refund.
    event Refunded(bytes32 indexed orderId, address indexed user, address token, uint256 amount, uint256 fee);

    /// @notice A user's order was executed.
    /// @param nonce the Permit2 nonce of a signed order, or the ID of an on-chain order
    /// @param result the return data of the contract that the order called
    event OrderExecuted(address indexed user, uint256 indexed nonce, address indexed app, bytes result);

    /// @notice A contract has allowed or forbidden its orders to use its accounts on other rollups.
    event AccountAccessSet(address indexed user, bool allowed);

    /// @notice Opens an order of the caller, and puts its input in escrow. Ether is the call's value, and a token needs
    /// an allowance. The order may use the caller's accounts on other rollups.
    function open(OnchainOrder calldata order) external payable returns (bytes32 orderId);

    /// @notice Executes an open order, until its deadline. Anybody may call this, in an xT.
    /// @return result the return data of the contract that the order calls
    function fill(address user, OnchainOrder calldata order) external returns (bytes memory result);

    /// @notice Returns an open order's input to its user, after its deadline. Anybody may call this, without an xT.
    /// @param to gets the order's `refundFee`. If the caller is the order's user, it gets the whole input
    function refund(bytes32 orderId, address to) external;

    /// @notice Lets an order's user take any token out of its escrow, once the order can no longer be filled. It is for
    /// an input that `refund` cannot pay out in one transfer, and for donations and yield. An open order becomes
    /// refunded, whatever is taken.
    function rescue(bytes32 orderId, address token, uint256 amount, address to) external;

    /// @notice Returns the ID of an on-chain order. It depends on no state, so a reorg does not change it.
    function orderIdOf(address user, OnchainOrder calldata order) external view returns (bytes32);

    /// @notice Returns the status of an on-chain order, and the terms of its refund.
    function escrows(bytes32 orderId)
        external
        view
        returns (address user, uint32 fillDeadline, Status status, address token, uint96 refundFee);

    /// @notice Returns the per-user contract that calls apps for this user's orders, and that only they control. This
    /// function deploys the contract if needed and so is not `view`; read it with `eth_call`.
    function executorOf(address user) external returns (address);

    /// @notice Pays out the whole balance of a token that the caller's executor holds.
    function withdraw(address token, address to) external;
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Funds} from "../bridge/Funds.sol";
import {TokenProbes} from "../bridge/TokenProbes.sol";
import {IOrders} from "./IOrders.sol";
import {OrderExecution} from "./OrderExecution.sol";
import {OrderExecutor} from "./OrderExecutor.sol";

/// @title Authorizes orders by an ordinary transaction, and holds their input until they are filled or refunded.
/// @dev An order can be filled until its deadline, and refunded only after it. There is no cancellation, so a refund
/// never takes the input from a committed xT that could still run. Each order's input has an address of its own, so a
/// token whose balances change cannot shift a loss or a gain from one order to another.
abstract contract OrderEscrow is OrderExecution {
    using Funds for address;

    struct Escrow {
        address user;
        uint32 fillDeadline;
        Status status;
        address token;
        uint96 refundFee;
    }

    /// @dev Bounds how long a mistaken deadline can hold a user's funds.
    uint256 private constant LONGEST_ESCROW = 7 days;

    /// @inheritdoc IOrders
    mapping(bytes32 orderId => Escrow) public escrows;

    /// @inheritdoc IOrders
    function open(OnchainOrder calldata order) external payable nonReentrant returns (bytes32 orderId) {
        uint32 deadline = order.fillDeadline;
        bool isAhead = deadline > block.timestamp && deadline <= block.timestamp + LONGEST_ESCROW;
        require(isAhead, InvalidFillDeadline(deadline, block.timestamp));
        // Refuse at once an order whose fees show that it can never be filled or refunded.
        _forApp(order.token, order.amount, order.order);
        _lessFee(order.amount, order.refundFee);

        orderId = orderIdOf(msg.sender, order);
        require(escrows[orderId].status == Status.None, OrderExists(orderId));
        escrows[orderId] = Escrow(msg.sender, deadline, Status.Open, order.token, order.refundFee);
        emit Open(orderId, msg.sender, order);
        _deposit(order.token, escrowOf(orderId), order.amount);
    }

    /// @inheritdoc IOrders
    // slither-disable-next-line reentrancy-benign,reentrancy-balance: this function is nonReentrant.
    function fill(address user, OnchainOrder calldata order) external nonReentrant returns (bytes memory) {
        bytes32 orderId = orderIdOf(user, order);
        _close(orderId, Status.Filled);
        require(block.timestamp <= order.fillDeadline, FillDeadlinePassed(order.fillDeadline));
        OrderExecutor executor = _executorOf(user);
        Funded memory it =
            Funded(user, true, uint256(orderId), executor, order.token, order.amount, address(executor).balance);
        uint256 held = order.token.heldBy(escrowOf(orderId));
        if (held > 0) _clone(orderId).pay(order.token, address(executor), held);
        return _run(it, order.order);
    }

    /// @inheritdoc IOrders
    function refund(bytes32 orderId, address to) external nonReentrant {
        Escrow memory escrow = _close(orderId, Status.Refunded);
        require(block.timestamp > escrow.fillDeadline, RefundTooEarly(escrow.fillDeadline));
        requireReceiver(to, escrow.token, escrowOf(orderId));
        uint256 held = escrow.token.heldBy(escrowOf(orderId));
        // The user may name another receiver, because it may be unable to accept ether or the token.
        (address receiver, uint256 fee) = msg.sender == escrow.user ? (to, 0) : (escrow.user, escrow.refundFee);
        fee = Math.min(fee, held);
        emit Refunded(orderId, escrow.user, escrow.token, held - fee, fee);
        // slither-disable-next-line incorrect-equality: the comparison only skips transfers of zero tokens.
        if (held == 0) return;
        OrderExecutor holder = _clone(orderId);
        _pay(holder, escrow.token, to, fee);
        // A token that rounds its transfers may have left slightly less than `held - fee`.
        _pay(holder, escrow.token, receiver, escrow.token.heldBy(address(holder)));
    }

    /// @inheritdoc IOrders
    function orderIdOf(address user, OnchainOrder calldata order) public view returns (bytes32) {
        return keccak256(abi.encode(block.chainid, this, user, order));
    }

    /// @notice Returns the address that holds an open order's input. It gets its code when it pays out.
    function escrowOf(bytes32 orderId) public view returns (address) {
        return _cloneAddress(orderId);
    }

    function _close(bytes32 orderId, Status outcome) private returns (Escrow storage escrow) {
        escrow = escrows[orderId];
        require(escrow.status == Status.Open, OrderNotOpen(orderId, escrow.status));
        escrow.status = outcome;
    }

    /// @dev Moves the caller's input into an escrow. Refuses a token that the escrow could not pay out again.
    // slither-disable-next-line reentrancy-balance: the caller is nonReentrant.
    function _deposit(address token, address escrow, uint256 amount) private {
        if (token == Funds.ETHER) return token.collect(escrow, amount);
        require(TokenProbes.isErc20(token), NotAToken(token));
        uint256 before = token.heldBy(msg.sender);
        token.collect(escrow, amount);
        require(token.heldBy(msg.sender) + amount >= before, TokenTookMore(token));
    }
}

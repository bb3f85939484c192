// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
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

    /// @dev How much of an order's amount did not arrive in its escrow.
    mapping(bytes32 orderId => uint256) private _taxes;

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
        _deposit(orderId, order.token, order.amount);
    }

    /// @inheritdoc IOrders
    // slither-disable-next-line reentrancy-benign: this function is nonReentrant.
    function fill(address user, OnchainOrder calldata order) external nonReentrant returns (bytes memory) {
        bytes32 orderId = orderIdOf(user, order);
        _close(orderId, Status.Filled);
        require(block.timestamp <= order.fillDeadline, FillDeadlinePassed(order.fillDeadline));
        // slither-disable-next-line uninitialized-local: the next lines fill in the fields.
        Funded memory it;
        _prepare(it, user, order.token, order.amount);
        (it.nonce, it.mayUseAccounts) = (uint256(orderId), true);
        // Take only what was deposited. Otherwise a donation could change a committed leg that runs again.
        uint256 deposited = order.token == Funds.ETHER ? order.amount : order.amount - _taxes[orderId];
        uint256 input = Math.min(deposited, order.token.heldBy(escrowOf(orderId)));
        if (input > 0) _clone(orderId).pay(order.token, address(it.executor), input);
        return _run(it, order.order);
    }

    /// @inheritdoc IOrders
    function refund(bytes32 orderId, address to) external nonReentrant {
        Escrow memory escrow = _expire(orderId);
        requireReceiver(to, escrow.token, escrowOf(orderId));
        uint256 held = escrow.token.heldBy(escrowOf(orderId));
        // The user may name another receiver, because it may be unable to accept ether or the token.
        (address receiver, uint256 fee) = msg.sender == escrow.user ? (to, 0) : (escrow.user, escrow.refundFee);
        fee = Math.min(fee, held);
        emit Refunded(orderId, escrow.user, escrow.token, held - fee, fee);
        if (held == 0) return;
        OrderExecutor holder = _clone(orderId);
        _pay(holder, escrow.token, to, fee);
        // A token that rounds its transfers may have left slightly less than `held - fee`.
        _pay(holder, escrow.token, receiver, escrow.token.heldBy(address(holder)));
    }

    /// @inheritdoc IOrders
    function rescue(bytes32 orderId, address token, uint256 amount, address to) external nonReentrant {
        require(msg.sender == escrows[orderId].user, NotTheUser(msg.sender));
        requireReceiver(to, token, escrowOf(orderId));
        if (escrows[orderId].status == Status.Open) {
            address input = _expire(orderId).token;
            emit Refunded(orderId, msg.sender, input, token == input ? amount : 0, 0);
        }
        if (token == Funds.ETHER) return _pay(_clone(orderId), token, to, amount);
        require(token.code.length > 0, NotAToken(token));
        // Ignore what the token returns, because some return false from a transfer that succeeds.
        (bool succeeded, bytes memory response) =
            _clone(orderId).tryCall(token, abi.encodeCall(IERC20.transfer, (to, amount)));
        if (!succeeded) LowLevelCall.bubbleRevert(response);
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

    /// @dev Marks an open order as refunded, and returns the terms of its refund. Reverts until after its deadline.
    function _expire(bytes32 orderId) private returns (Escrow memory escrow) {
        escrow = _close(orderId, Status.Refunded);
        require(block.timestamp > escrow.fillDeadline, RefundTooEarly(escrow.fillDeadline));
    }

    /// @dev Moves the caller's input into an order's escrow. Refuses an NFT, and a token that takes a fee on top.
    function _deposit(bytes32 orderId, address token, uint256 amount) private {
        address escrow = escrowOf(orderId);
        if (token == Funds.ETHER) return token.collect(escrow, amount);
        require(TokenProbes.isErc20(token), NotAToken(token));
        (uint256 theirs, uint256 ours) = (token.heldBy(msg.sender), token.heldBy(escrow));
        token.collect(escrow, amount);
        require(token.heldBy(msg.sender) + amount >= theirs, TokenTookMore(token));
        uint256 arrived = Math.saturatingSub(token.heldBy(escrow), ours);
        if (arrived < amount) _taxes[orderId] = amount - arrived;
    }
}

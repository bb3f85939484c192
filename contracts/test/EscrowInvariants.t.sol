// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Funds} from "../src/bridge/Funds.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {OrdersV2} from "../src/orders/OrdersV2.sol";
import {FickleToken} from "./FickleToken.sol";
import {deployOrdersAlone, Pool} from "./RemoteAccount.t.sol";
import {InvariantTest, vm} from "./Vm.sol";

/// @notice Two users open orders in ether and in a token. Anybody fills, refunds and donates, at any time.
/// @dev A model predicts whether each call succeeds, and every account's balance after it.
contract EscrowActors {
    using Funds for address;

    struct Opened {
        address user;
        IOrders.OnchainOrder order;
        bytes32 id;
        uint256 spent;
        IOrders.Status status;
    }

    address private constant RELAYER = address(0x7e1a7);
    address private constant KEEPER = address(0xcee9e2);

    OrdersV2 private orders = deployOrdersAlone();
    FickleToken private gold = new FickleToken();
    Pool private pool = new Pool();
    address[2] private tokens = [address(0), address(gold)];
    address[2] private users = [address(0xa11ce), address(0xb0b)];
    Opened[] private opened;
    mapping(address token => mapping(address account => uint256)) private expected;

    constructor() {
        for (uint256 i = 0; i < 2; i++) {
            _give(tokens[0], users[i], 1e6);
            _give(tokens[1], users[i], 1e6);
            vm.prank(users[i]);
            gold.approve(address(orders), type(uint256).max);
        }
    }

    function open(uint256 seed) external {
        bytes32 dice = keccak256(abi.encode(seed));
        Opened storage it = opened.push();
        (it.user, it.spent, it.status) = (users[uint8(dice[0]) % 2], uint8(dice[1]) / 2, IOrders.Status.Open);
        IOrders.OnchainOrder storage order = it.order;
        (order.token, order.amount, order.nonce) = (tokens[uint8(dice[2]) % 2], uint8(dice[3]), opened.length);
        order.fillDeadline = uint32(vm.getBlockTimestamp() + 1 + uint8(dice[4]) % 4);
        (order.refundFee, order.order.fee) = (uint96(order.amount / 7), order.amount / 5);
        (order.order.app, order.order.relayer) = (address(pool), RELAYER);
        order.order.data = abi.encodeCall(pool.trade, (order.token, it.spent, order.token, 0));
        vm.prank(it.user);
        it.id = orders.open{value: order.token == address(0) ? order.amount : 0}(order);
        _move(order.token, it.user, orders.escrowOf(it.id), order.amount);
    }

    function fill(uint8 age) external {
        if (opened.length == 0) return;
        Opened storage it = _recent(age);
        (address token, uint256 amount, uint256 fee) = (it.order.token, it.order.amount, it.order.order.fee);
        bool isFilled = _call(KEEPER, abi.encodeCall(orders.fill, (it.user, it.order)));
        vm.assertEq(isFilled, it.status == IOrders.Status.Open && !_isExpired(it) && it.spent + fee <= amount);
        if (!isFilled) return;
        it.status = IOrders.Status.Filled;
        _move(token, orders.escrowOf(it.id), it.user, amount);
        _move(token, it.user, RELAYER, fee);
        _move(token, it.user, address(pool), it.spent);
    }

    function refund(uint8 age, bool byUser) external {
        if (opened.length == 0) return;
        Opened storage it = _recent(age);
        address caller = byUser ? it.user : KEEPER;
        bool isRefunded = _call(caller, abi.encodeCall(orders.refund, (it.id, caller)));
        vm.assertEq(isRefunded, it.status == IOrders.Status.Open && _isExpired(it));
        if (!isRefunded) return;
        it.status = IOrders.Status.Refunded;
        address escrow = orders.escrowOf(it.id);
        _move(it.order.token, escrow, caller, it.order.refundFee);
        _move(it.order.token, escrow, it.user, expected[it.order.token][escrow]);
    }

    function rescue(uint8 age, bool byUser) external {
        if (opened.length == 0) return;
        Opened storage it = _recent(age);
        address caller = byUser ? it.user : KEEPER;
        (address token, address escrow) = (it.order.token, orders.escrowOf(it.id));
        uint256 amount = expected[token][escrow];
        bool isRescued = _call(caller, abi.encodeCall(orders.rescue, (it.id, token, amount, caller)));
        vm.assertEq(isRescued, byUser && (it.status != IOrders.Status.Open || _isExpired(it)));
        if (!isRescued) return;
        if (it.status == IOrders.Status.Open) it.status = IOrders.Status.Refunded;
        _move(token, escrow, caller, amount);
    }

    function donate(uint8 age, uint8 amount) external {
        if (opened.length > 0) _give(_recent(age).order.token, orders.escrowOf(_recent(age).id), amount);
    }

    function wait(uint8 time) external {
        vm.warp(vm.getBlockTimestamp() + time % 4);
    }

    function check() external view {
        for (uint256 i = 0; i < opened.length; i++) {
            Opened storage it = opened[i];
            (,, IOrders.Status status,,) = orders.escrows(it.id);
            vm.assertEq(uint256(status), uint256(it.status));
            address escrow = orders.escrowOf(it.id);
            require(status != IOrders.Status.Open || it.order.token.heldBy(escrow) >= it.order.amount, "input is gone");
            _check(escrow);
        }
        address[6] memory others = [users[0], users[1], RELAYER, KEEPER, address(pool), address(orders)];
        for (uint256 i = 0; i < others.length; i++) _check(others[i]);
    }

    function _check(address account) private view {
        for (uint256 i = 0; i < 2; i++) vm.assertEq(tokens[i].heldBy(account), expected[tokens[i]][account]);
    }

    function _recent(uint8 age) private view returns (Opened storage) {
        return opened[opened.length - 1 - age % 3 % opened.length];
    }

    function _isExpired(Opened storage it) private view returns (bool) {
        return vm.getBlockTimestamp() > it.order.fillDeadline;
    }

    function _call(address caller, bytes memory data) private returns (bool succeeded) {
        vm.prank(caller);
        (succeeded,) = address(orders).call(data);
    }

    function _give(address token, address to, uint256 amount) private {
        if (token == address(0)) vm.deal(to, to.balance + amount);
        else gold.mint(to, amount);
        expected[token][to] += amount;
    }

    function _move(address token, address from, address to, uint256 amount) private {
        expected[token][from] -= amount;
        expected[token][to] += amount;
    }
}

contract EscrowInvariants is InvariantTest {
    function setUp() external {
        target = address(new EscrowActors());
    }

    function invariant_AnInputStaysInItsEscrowUntilOneFillOrRefundAndNobodyGains() external view {
        EscrowActors(target).check();
    }
}

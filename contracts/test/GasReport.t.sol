// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {ReserveV2} from "../src/bridge/ReserveV2.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {ALL, oneCall, SignedOrders} from "./SignedOrders.sol";
import {lastGas, vm} from "./Vm.sol";

contract PlainToken is ERC20("Plain", "PLAIN") {
    constructor(address holder) {
        _mint(holder, 1e24);
    }
}

/// @notice The cheapest exchange there can be, so that the report shows our own costs.
contract OneForOne {
    function swap(IERC20 sold, IERC20 bought, uint256 amount) external returns (uint256) {
        sold.transferFrom(msg.sender, address(this), amount);
        bought.transfer(msg.sender, amount);
        return amount;
    }

    function nothing() external {}
}

/// @notice Writes snapshots/gas.json: the gas of each transaction of the common xTs, when nothing is a first use.
/// @dev The legs lack their binding, which costs 6,200 each.
/// forge-config: default.isolate = true
contract GasReportTest is SignedOrders {
    using Coordinator for Mailbox;

    uint256 private constant KEY = 1;

    address private user = vm.addr(KEY);
    OneForOne private exchange = new OneForOne();
    PlainToken private gold = new PlainToken(user);
    PlainToken private silver = new PlainToken(address(exchange));
    PlainToken private copper = new PlainToken(address(this));
    ReserveV2[2] private reserves;

    function setUp() external {
        _deployOrders();
        vm.prank(user);
        gold.approve(address(bridge), type(uint256).max);
        vm.prank(user);
        gold.approve(address(permit2), type(uint256).max);
        vm.prank(user);
        gold.approve(address(orders), type(uint256).max);
        _commit(_move(), _serve(CHAIN_A, 2));
        _commit(_swap(), _serve(CHAIN_A, 1));
        _commit(_order(0), _serve(CHAIN_A, 1));
        _commit(_emptyCall(), _serve(CHAIN_A, 1));
        address wrapper = bridge.wrapperOf(CHAIN_A, address(gold));
        reserves = [_reserve(wrapper, copper), _reserve(wrapper, silver)];
        copper.transfer(address(reserves[0]), 1e24);
        bytes memory stock = abi.encodeCall(bridge.send, (CHAIN_B, address(gold), 1e20, address(reserves[1])));
        _commit(Leg(user, address(bridge), stock), _serve(CHAIN_A, 1));
        _commit(_swapThroughReserves(), _serve(CHAIN_A, 1));
    }

    function test_Report() external {
        _report("empty call", _emptyCall());
        _report("move", _move());
        _report("swap", _swap());
        _report("swap through two reserves", _swapThroughReserves());
        _report("swap as an order", _order(1));
        _reportOnchainOrder();
        bytes[] memory requests = new bytes[](1);
        requests[0] = abi.encodePacked(uint64(CHAIN_B), user, silver, abi.encodeCall(silver.totalSupply, ()));
        _report("readViewResults and runViews", _readViewResults(requests), _runViews(requests));
        _reportSharedToken();
        mailbox.close();
        vm.snapshotValue("gas", "end, once in a block", lastGas());
    }

    function _reportOnchainOrder() private {
        IOrders.OnchainOrder memory it = IOrders.OnchainOrder(address(gold), 1e18, 0, 600, 1, _swapOrder());
        vm.prank(user);
        orders.open(it);
        vm.snapshotValue("gas", "on-chain order: open", lastGas());
        uint256 state = vm.snapshotState();
        bytes32 id = orders.orderIdOf(user, it);
        vm.warp(601);
        orders.refund(id, RELAYER);
        vm.snapshotValue("gas", "on-chain order: refund", lastGas());
        vm.revertToState(state);
        _report("swap as an on-chain order", Leg(RELAYER, address(orders), abi.encodeCall(orders.fill, (user, it))));
    }

    /// @dev A token that is locked for several rollups also has a total to update.
    function _reportSharedToken() private {
        vm.prank(user);
        bridge.fill(99999, address(gold), 1);
        _report("move of a token with two peers", _move());
    }

    function _report(string memory name, Leg memory leg) private {
        _report(name, leg, _serve(CHAIN_A, 1));
    }

    function _report(string memory name, Leg memory onA, Leg memory onB) private {
        (bool commits, Run memory a, Run memory b) = _xt(onA, onB);
        vm.assertEq(commits, true);
        vm.snapshotValue("gas", string.concat(name, ": A begin"), a.beginGas);
        vm.snapshotValue("gas", string.concat(name, ": A leg"), a.gas);
        vm.snapshotValue("gas", string.concat(name, ": B begin"), b.beginGas);
        vm.snapshotValue("gas", string.concat(name, ": B leg"), b.gas);
    }

    function _emptyCall() private returns (Leg memory) {
        return Leg(user, router.createProxy(CHAIN_B, address(exchange)), abi.encodeCall(exchange.nothing, ()));
    }

    function _move() private view returns (Leg memory) {
        return Leg(user, address(bridge), abi.encodeCall(bridge.send, (CHAIN_B, address(gold), 1e18, user)));
    }

    function _swap() private view returns (Leg memory) {
        IERC20 wrapper = IERC20(bridge.wrapperOf(CHAIN_A, address(gold)));
        bytes memory data = abi.encodeCall(exchange.swap, (wrapper, silver, 1e18));
        return _request(oneCall(address(exchange), address(wrapper), data), CHAIN_B, address(silver));
    }

    /// @dev Both reserves exchange the wrapper of gold, one for silver and the other for copper.
    function _swapThroughReserves() private view returns (Leg memory) {
        address account = bridge.accountOf(CHAIN_A, user);
        ITokenBridge.Call[] memory calls = new ITokenBridge.Call[](3);
        calls[0] = _exchangeAt(reserves[0], reserves[0].wrapper(), account);
        bytes memory data = abi.encodeCall(exchange.swap, (copper, silver, 0));
        calls[1] = ITokenBridge.Call(address(exchange), address(copper), ALL, 68, data);
        calls[2] = _exchangeAt(reserves[1], address(silver), account);
        return _request(calls, CHAIN_A, address(gold));
    }

    function _reserve(address wrapper, PlainToken local) private returns (ReserveV2) {
        return ReserveV2(payable(vm.deployCode("ReserveV2", abi.encode(wrapper, local, 0, user))));
    }

    function _exchangeAt(ReserveV2 pair, address token, address to) private pure returns (ITokenBridge.Call memory) {
        return ITokenBridge.Call(address(pair), token, ALL, 36, abi.encodeCall(pair.exchange, (token, 0, 0, to)));
    }

    function _request(ITokenBridge.Call[] memory calls, uint256 home, address token) private view returns (Leg memory) {
        ITokenBridge.Request memory request =
            ITokenBridge.Request(CHAIN_B, address(gold), 1e18, calls, home, token, 1, user);
        return Leg(user, address(bridge), abi.encodeCall(bridge.sendAndCall, (request)));
    }

    function _order(uint256 nonce) private view returns (Leg memory) {
        Signed memory it;
        it.user = user;
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(gold), 1e18), nonce, 1e9);
        it.order = _swapOrder();
        return _execute(_sign(it, KEY));
    }

    function _swapOrder() private view returns (IOrders.Order memory) {
        return IOrders.Order(address(bridge), _swap().data, user, CHAIN_A, address(0), 0, RELAYER, 0, false);
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {Orders} from "../src/orders/Orders.sol";
import {TokenBridge} from "../src/bridge/TokenBridge.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {SignedOrders} from "./SignedOrders.sol";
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
    TokenBridge private bridge;

    function setUp() external {
        _deployOrders();
        bridge = new TokenBridge(router);
        vm.prank(user);
        gold.approve(address(bridge), type(uint256).max);
        vm.prank(user);
        gold.approve(address(permit2), type(uint256).max);
        _commit(_move(), _serve(CHAIN_A, 2));
        _commit(_swap(), _serve(CHAIN_A, 1));
        _commit(_order(0), _serve(CHAIN_A, 1));
        _commit(_emptyCall(), _serve(CHAIN_A, 1));
    }

    function test_Report() external {
        _report("empty call", _emptyCall());
        _report("move", _move());
        _report("swap", _swap());
        _report("swap as an order", _order(1));
        bytes[] memory requests = new bytes[](1);
        requests[0] = abi.encodePacked(uint64(CHAIN_B), user, silver, abi.encodeCall(silver.totalSupply, ()));
        _report("readViewResults and runViews", _readViewResults(requests), _runViews(requests));
        mailbox.close();
        vm.snapshotValue("gas", "end, once in a block", lastGas());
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
        ITokenBridge.Call memory call =
            ITokenBridge.Call(CHAIN_B, address(gold), 1e18, address(exchange), data, CHAIN_B, address(silver), 1, user);
        return Leg(user, address(bridge), abi.encodeCall(bridge.sendAndCall, (call)));
    }

    function _order(uint256 nonce) private view returns (Leg memory) {
        Signed memory it;
        it.user = user;
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(gold), 1e18), nonce, 1e9);
        it.order = Orders.Order(address(bridge), _swap().data, user, CHAIN_A, address(0), 0, RELAYER, 0);
        return _execute(_sign(it, KEY));
    }
}

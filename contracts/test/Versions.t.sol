// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {ITokenBridgeV2} from "../src/bridge/ITokenBridgeV2.sol";
import {ReserveV2} from "../src/bridge/ReserveV2.sol";
import {BridgeDeployer} from "../src/orders/BridgeDeployer.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {OrdersV2} from "../src/orders/OrdersV2.sol";
import {ADAPTER, deployToken} from "./Apps.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {FickleToken} from "./FickleToken.sol";
import {deployReserve} from "./RemoteAccount.t.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

/// @notice Version 2 runs beside version 1. Alice has moved 100 gold to B through each.
/// forge-config: default.isolate = true
contract VersionsTest is SignedOrders {
    uint256 private constant KEY = 0xa11ce;

    address private alice = vm.addr(KEY);
    FickleToken private gold = new FickleToken();
    address private olderOrders;
    ITokenBridge private older;
    address private olderWrapper;
    address private wrapper;

    function setUp() external {
        _deployRouter();
        olderOrders = vm.deployCode("Orders.sol:Orders", abi.encode(router));
        older = ITokenBridge(vm.deployCode("TokenBridge.sol:TokenBridge", abi.encode(olderOrders, ADAPTER)));
        _deployApps(olderOrders, address(older));
        bridge.setUnlimitedByDefault(true);
        gold.mint(alice, 200);
        (olderWrapper, wrapper) = (_moveThrough(older), _moveThrough(bridge));
    }

    function test_AWrapperGoesHomeOnlyThroughTheBridgeThatMintedIt() external {
        bytes memory reason = abi.encodeWithSelector(ITokenBridgeV2.OlderWrapper.selector, olderWrapper, older);
        _abortOnB(_serve(CHAIN_B, 1), _send(bridge, CHAIN_A, olderWrapper, alice), reason);
        vm.expectRevert(reason);
        bridge.fill(CHAIN_A, olderWrapper, 0);
        vm.prank(alice);
        IERC20(wrapper).approve(address(older), 100);
        _abortOnB(_serve(CHAIN_B, 2), _send(older, CHAIN_A, wrapper, alice), _cannotSpend(address(older)));

        _commit(_serve(CHAIN_B, 1), _send(older, CHAIN_A, olderWrapper, alice));
        _commit(_serve(CHAIN_B, 1), _send(bridge, CHAIN_A, wrapper, alice));
        vm.assertEq(gold.balanceOf(alice), 200);
    }

    function test_EveryContractRefusesTheSameReceivers() external {
        ReserveV2 reserve = deployReserve(wrapper, address(gold), 0);
        address[16] memory lost = [
            address(0x100), address(mailbox), address(router), _child(address(router), 1), ADAPTER, address(permit2),
            address(orders), _child(address(orders), 1), address(bridge), _child(address(bridge), 1),
            _child(address(bridge), 2), wrapper, olderOrders, address(older), _child(address(older), 2), olderWrapper
        ];
        for (uint256 i = 0; i < lost.length; i++) {
            bytes memory reason = _cannotSpend(lost[i]);
            _abortOnA(_serve(CHAIN_B, 1), _send(bridge, CHAIN_A, wrapper, lost[i]), reason);
            vm.expectRevert(reason);
            orders.withdraw(address(gold), lost[i]);
            vm.expectRevert(reason);
            reserve.exchange(wrapper, 0, 0, lost[i]);
            vm.expectRevert(reason);
            vm.prank(alice);
            IERC20(wrapper).transfer(lost[i], 1);
        }
        address olderImplementation = _child(address(older), 1);
        vm.expectRevert(_cannotSpend(olderImplementation));
        orders.requireReceiver(olderImplementation, wrapper, wrapper);
    }

    function test_AReserveNeedsANewWrapperAndPaysNeitherOfItsTokens() external {
        vm.expectRevert(abi.encodeWithSelector(ReserveV2.NotAWrapper.selector, olderWrapper));
        this.open(olderWrapper);

        address token = address(deployToken(ADAPTER, alice, 0, orders));
        ReserveV2 reserve = this.open(token);
        vm.expectRevert(_cannotSpend(token));
        reserve.exchange(token, 0, 0, token);
    }

    /// @dev The bridge would take the executor for the owner, and leave the user's positions in the wrong account.
    function test_NoOrderRunsCallsThroughTheBridgeOfAnotherVersion() external {
        Signed memory it;
        it.user = alice;
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(gold), 0), 0, 1e9);
        ITokenBridge.Request memory request;
        (request.chainId, request.returnHome, request.receiver) = (CHAIN_B, CHAIN_A, alice);
        (it.order.app, it.order.data) = (address(older), abi.encodeCall(older.sendAndCall, (request)));
        bytes memory reason = abi.encodeWithSelector(ITokenBridgeV2.BridgeOfAnotherVersion.selector, older);
        _abortOnA(_execute(_sign(it, KEY)), _serve(CHAIN_A, 1), reason);
        vm.expectRevert(reason);
        orders.open(IOrders.OnchainOrder(address(0), 0, 0, 600, 0, it.order));

        (orders, it.order.app) = (OrdersV2(olderOrders), address(bridge));
        reason = abi.encodeWithSelector(ITokenBridgeV2.BridgeOfAnotherVersion.selector, bridge);
        _abortOnA(_execute(_sign(it, KEY)), _serve(CHAIN_A, 1), reason);
    }

    function test_AnOnchainOrderSendsAnOlderWrapperHome() external {
        IOrders.OnchainOrder memory it;
        (it.token, it.amount, it.fillDeadline) = (olderWrapper, 100, 600);
        (it.order.app, it.order.data) = (address(older), _send(older, CHAIN_A, olderWrapper, alice).data);
        vm.chainId(CHAIN_B);
        vm.prank(alice);
        IERC20(olderWrapper).approve(address(orders), 100);
        vm.prank(alice);
        orders.open(it);

        _commit(_serve(CHAIN_B, 1), Leg(RELAYER, address(orders), abi.encodeCall(orders.fill, (alice, it))));
        vm.assertEq(gold.balanceOf(alice), 100);
    }

    function test_OrdersDeploysNoOtherCodeThanItsBridge() external {
        vm.expectPartialRevert(BridgeDeployer.NotTheBridgeCode.selector);
        orders.deployBridge(hex"00");
    }

    function open(address token) external returns (ReserveV2) {
        return deployReserve(token, address(gold), 0);
    }

    function _moveThrough(ITokenBridge through) private returns (address) {
        vm.prank(alice);
        gold.approve(address(through), 100);
        _commit(_send(through, CHAIN_B, address(gold), alice), _serve(CHAIN_A, 2));
        return through.wrapperOf(CHAIN_A, address(gold));
    }

    function _send(ITokenBridge through, uint256 chainId, address token, address to) private view returns (Leg memory) {
        return Leg(alice, address(through), abi.encodeCall(through.send, (chainId, token, 100, to)));
    }

    function _cannotSpend(address receiver) private pure returns (bytes memory) {
        return abi.encodeWithSelector(ITokenBridge.ReceiverCannotSpend.selector, receiver);
    }

    function _child(address creator, uint256 nonce) private view returns (address child) {
        child = vm.computeCreateAddress(creator, nonce);
        require(child.code.length > 0, "no such contract");
    }
}

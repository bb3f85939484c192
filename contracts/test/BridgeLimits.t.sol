// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {ITokenBridgeV2} from "../src/bridge/ITokenBridgeV2.sol";
import {OLDER_BRIDGE, OLDER_ORDERS} from "./Apps.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {EtherWallet, QuirkyToken} from "./TokenBridge.t.sol";
import {vm} from "./Vm.sol";

/// @notice A new network, whose admins have chosen no limit. The rollups share one state, and so their defaults.
/// forge-config: default.isolate = true
contract BridgeLimitsTest is SignedOrders {
    address private constant ALICE = address(0xa11ce);
    address private constant ETHER = address(0);
    uint256 private constant UNLIMITED = type(uint208).max;

    EtherWallet private wallet = new EtherWallet();
    address private gold = address(new QuirkyToken(address(wallet)));
    address private goldOnB;
    address private etherOnB;

    function setUp() external {
        _deployRouter();
        _deployApps(OLDER_ORDERS, OLDER_BRIDGE);
        (goldOnB, etherOnB) = (bridge.wrapperOf(CHAIN_A, gold), bridge.wrapperOf(CHAIN_A, ETHER));
        wallet.run(gold, 0, abi.encodeWithSignature("approve(address,uint256)", bridge, 1000));
        vm.deal(address(wallet), 1000);
    }

    function test_ATokenCrossesOnlyOnceBothAdminsHaveChosenItsLimit() external {
        vm.assertEq(bridge.hasLimit(CHAIN_B, gold), false);
        _assertLimit(CHAIN_B, gold, 0);
        _abortOnA(_out(ETHER, 1), _serve(CHAIN_A, 2), _notChosen(CHAIN_B, ETHER));
        _abortOnA(_out(gold, 1), _serve(CHAIN_A, 2), _notChosen(CHAIN_B, gold));
        bridge.setHourlyLimit(CHAIN_B, gold, type(uint256).max);
        _abortOnB(_out(gold, 1), _serve(CHAIN_A, 2), _notChosen(CHAIN_A, goldOnB));
        bridge.setHourlyLimit(CHAIN_A, goldOnB, 30);

        _abortOnB(_out(gold, 31), _serve(CHAIN_A, 2), _exceeded(CHAIN_A, 31, 30));
        _commit(_out(gold, 30), _serve(CHAIN_A, 2));
        _assertLimit(CHAIN_B, gold, UNLIMITED);
        vm.assertEq(bridge.hasLimit(99999, gold), false);
    }

    function test_ALimitOfZeroIsAChoiceThatNoDefaultLifts() external {
        bridge.setHourlyLimit(CHAIN_A, goldOnB, 0);
        bridge.setUnlimitedByDefault(true);
        bridge.setHourlyLimit(CHAIN_A, goldOnB, 1);

        vm.assertEq(bridge.hasLimit(CHAIN_A, goldOnB), true);
        _abortOnB(_out(gold, 1), _serve(CHAIN_A, 2), _exceeded(CHAIN_A, 1, 0));
    }

    function test_TheEtherLimitCoversEtherAndItsWrapperAloneAndPrecedesTheOtherDefault() external {
        bridge.setEtherLimit(30);
        _assertLimit(99999, ETHER, 30);
        _abortOnA(_out(gold, 1), _serve(CHAIN_A, 2), _notChosen(CHAIN_B, gold));
        bridge.setUnlimitedByDefault(true);
        _abortOnB(_out(ETHER, 31), _serve(CHAIN_A, 2), _exceeded(CHAIN_A, 31, 30));
        _commit(_out(ETHER, 30), _serve(CHAIN_A, 2));
        _commit(_out(gold, 1000), _serve(CHAIN_A, 2));

        bridge.setEtherLimit(type(uint256).max);
        vm.assertEq(bridge.etherLimit(), UNLIMITED);
    }

    function test_WithdrawingADefaultTrapsNoDeposit() external {
        bridge.setEtherLimit(30);
        bridge.setUnlimitedByDefault(true);
        _commit(_out(ETHER, 30), _serve(CHAIN_A, 2));
        _commit(_out(gold, 30), _serve(CHAIN_A, 2));
        bridge.setEtherLimit(0);
        bridge.setUnlimitedByDefault(false);

        vm.assertEq(bridge.hasLimit(99999, ETHER), false);
        _commit(_serve(CHAIN_B, 1), _home(etherOnB, 30));
        _commit(_serve(CHAIN_B, 1), _home(goldOnB, 30));
    }

    function test_AnAdoptedLimitRisesOnlyAfterTheTimelock() external {
        bridge.setEtherLimit(30);
        _commit(_out(ETHER, 1), _serve(CHAIN_A, 2));

        _assertTimelocked(CHAIN_B, ETHER);
    }

    /// @dev A reserve can be funded as soon as the wrapper exists, and forged wrappers could empty it.
    function test_AWrapperAdoptsItsLimitWhenItIsIntroduced() external {
        bridge.setEtherLimit(30);
        _commit(Leg(ALICE, address(bridge), abi.encodeCall(bridge.introduce, (CHAIN_B, ETHER))), _serve(CHAIN_A, 1));

        _assertTimelocked(CHAIN_A, etherOnB);
    }

    function test_AFillAdoptsTheLimit() external {
        bridge.setEtherLimit(30);
        bridge.fill{value: 100}(CHAIN_B, ETHER, 100);

        _assertTimelocked(CHAIN_B, ETHER);
    }

    function test_OnlyTheAdminChoosesADefault() external {
        vm.expectPartialRevert(ITokenBridge.NotAdmin.selector);
        vm.prank(ALICE);
        bridge.setEtherLimit(1);
        vm.expectPartialRevert(ITokenBridge.NotAdmin.selector);
        vm.prank(ALICE);
        bridge.setUnlimitedByDefault(true);
    }

    /// @dev Tries every way to lift a limit of 30.
    function _assertTimelocked(uint256 peer, address token) private {
        bridge.setEtherLimit(0);
        bridge.setUnlimitedByDefault(true);
        bridge.setEtherLimit(UNLIMITED);
        bridge.setHourlyLimit(peer, token, UNLIMITED);
        vm.warp(vm.getBlockTimestamp() + 2 days - 1);
        _assertLimit(peer, token, 30);
        vm.warp(vm.getBlockTimestamp() + 1);
        _assertLimit(peer, token, UNLIMITED);
    }

    function _assertLimit(uint256 peer, address token, uint256 limit) private view {
        vm.assertEq(bridge.bookOf(peer, token).limit, limit);
        vm.assertEq(bridge.available(peer, token), limit == UNLIMITED ? type(uint256).max : limit);
    }

    function _out(address token, uint256 amount) private view returns (Leg memory) {
        bytes memory send = abi.encodeCall(bridge.send, (CHAIN_B, token, amount, ALICE));
        uint256 value = token == ETHER ? amount : 0;
        return Leg(ALICE, address(wallet), abi.encodeCall(wallet.run, (address(bridge), value, send)));
    }

    function _home(address wrapper, uint256 amount) private view returns (Leg memory) {
        return Leg(ALICE, address(bridge), abi.encodeCall(bridge.send, (CHAIN_A, wrapper, amount, ALICE)));
    }

    function _notChosen(uint256 peer, address token) private pure returns (bytes memory) {
        return abi.encodeWithSelector(ITokenBridgeV2.LimitNotChosen.selector, peer, token);
    }

    function _exceeded(uint256 peer, uint256 amount, uint256 available) private pure returns (bytes memory) {
        return abi.encodeWithSelector(ITokenBridge.HourlyLimitExceeded.selector, peer, amount, available);
    }
}

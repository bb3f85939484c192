// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {QuirkyToken, Shop} from "./TokenBridge.t.sol";
import {oneCall, SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

/// @notice Runs random moves and calls between A and B, with an odd token among them and a hostile third rollup.
/// forge-config: default.isolate = true
/// forge-config: default.fuzz.runs = 48
contract TokenBridgeInvariants is SignedOrders {
    using Coordinator for Mailbox;

    struct Step {
        uint8 kind;
        bool fromA;
        uint8 sold;
        uint8 bought;
        uint8 amount;
        uint8 takes;
        uint8 pays;
    }

    uint256 private constant HOSTILE = 99999;
    address private constant USER = address(0xa11ce);

    Shop private shop = new Shop();

    /// @dev The second is at home on B, and the others on A. Only the last one gets quirks.
    QuirkyToken[3] private tokens;
    uint256 private heldByHostile;

    function setUp() external {
        _deployOrders();
        for (uint256 i = 0; i < tokens.length; i++) {
            tokens[i] = new QuirkyToken(USER);
            vm.prank(USER);
            tokens[i].approve(address(bridge), type(uint256).max);
            vm.prank(USER);
            tokens[i].transfer(address(shop), 200);
            bytes memory stock = abi.encodeCall(bridge.send, (_peer(_home(i)), address(tokens[i]), 200, address(shop)));
            vm.assertEq(_try(_home(i), stock), true);
        }
    }

    function testFuzz_LockedCoversWrappedForEachPairAfterEveryStep(Step[16] calldata steps) external {
        for (uint256 i = 0; i < steps.length; i++) {
            _take(steps[i]);
            vm.assertEq(bridge.locked(HOSTILE, address(tokens[0])), heldByHostile);
            _assertCovered(0, heldByHostile);
            _assertCovered(1, 0);
        }
    }

    function _take(Step calldata step) private {
        uint256 from = step.fromA ? CHAIN_A : CHAIN_B;
        uint256 kind = step.kind % 8;
        if (kind < 2) _try(from, abi.encodeCall(bridge.send, (_peer(from), _on(from, step.sold), step.amount, USER)));
        else if (kind < 5) _try(from, abi.encodeCall(bridge.sendAndCall, (_call(from, step))));
        else if (kind == 5) tokens[2].set(QuirkyToken.Quirk(step.amount % 6));
        else if (kind == 6) _sendToHostile(step.amount);
        else _hostileClaims(step.amount);
    }

    function _call(uint256 from, Step calldata step) private view returns (ITokenBridge.Request memory call) {
        (call.chainId, call.token, call.amount) = (_peer(from), _on(from, step.sold), step.amount);
        (IERC20 sold, IERC20 bought) = (IERC20(_on(call.chainId, step.sold)), IERC20(_on(call.chainId, step.bought)));
        bytes memory data = abi.encodeCall(shop.trade, (sold, step.takes / 2, bought, step.pays / 2));
        call.calls = oneCall(address(shop), address(sold), data);
        (call.returnHome, call.returnToken) = (_home(step.bought), address(tokens[step.bought % 3]));
        call.receiver = USER;
    }

    function _sendToHostile(uint256 amount) private {
        if (amount > tokens[0].balanceOf(USER)) return;
        mailbox.open();
        vm.prank(USER);
        heldByHostile += bridge.send(HOSTILE, address(tokens[0]), amount, USER);
    }

    function _hostileClaims(uint256 amount) private {
        bytes memory claim = abi.encodePacked(bridge.receiveTokens.selector, uint64(HOSTILE), true, tokens[0], amount);
        bytes memory post = abi.encodePacked(hex"02", bridge, bridge, claim, USER);
        mailbox.open(Mailbox.Message(HOSTILE, address(router), address(router), 0, "", post));
        (bool isPaid,) = address(router).call(_serve(HOSTILE, 1).data);
        vm.assertEq(isPaid, amount <= heldByHostile);
        if (isPaid) heldByHostile -= amount;
    }

    /// @dev A token of which nothing is locked takes one more message, which makes its wrapper.
    function _try(uint256 from, bytes memory data) private returns (bool commits) {
        Leg memory leg = Leg(USER, address(bridge), data);
        for (uint256 calls = 1; calls <= 2 && !commits; calls++) {
            (commits,,) = from == CHAIN_A ? _xt(leg, _serve(from, calls)) : _xt(_serve(from, calls), leg);
        }
    }

    function _assertCovered(uint256 token, uint256 lockedForOthers) private view {
        uint256 peer = _peer(_home(token));
        uint256 wrapped = IERC20(_on(peer, token)).totalSupply();
        vm.assertEq(bridge.locked(peer, address(tokens[token])), wrapped);
        vm.assertEq(tokens[token].balanceOf(address(bridge)), wrapped + lockedForOthers);
    }

    function _on(uint256 chain, uint256 token) private view returns (address) {
        address atHome = address(tokens[token % 3]);
        return chain == _home(token) ? atHome : bridge.wrapperOf(_home(token), atHome);
    }

    function _home(uint256 token) private pure returns (uint256) {
        return token % 3 == 1 ? CHAIN_B : CHAIN_A;
    }

    function _peer(uint256 chain) private pure returns (uint256) {
        return chain == CHAIN_A ? CHAIN_B : CHAIN_A;
    }
}

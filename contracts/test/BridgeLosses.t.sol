// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ITokenBridgeV2} from "../src/bridge/ITokenBridgeV2.sol";
import {CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {FickleToken} from "./FickleToken.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

/// @notice Answers one function that ERC-20 lacks. It treats any other as a deposit, as WETH does.
contract ProbedToken is FickleToken {
    bytes4 private immutable _selector;
    uint256 private _deposits;

    constructor(string memory signature) {
        _selector = bytes4(keccak256(bytes(signature)));
    }

    fallback(bytes calldata) external returns (bytes memory) {
        if (msg.sig == _selector) return abi.encode(1);
        _deposits++;
        return "";
    }
}

/// @notice Runs only A's side of each transfer, so that a token can be locked for any number of peers.
/// forge-config: default.isolate = true
contract BridgeLossesTest is SignedOrders {
    using Coordinator for Mailbox;

    uint256 private constant CHAIN_C = 99999;
    address private constant ALICE = address(0xa11ce);
    address private constant BOB = address(0xb0b);

    FickleToken private gold = new FickleToken();
    uint256[3] private peers = [CHAIN_B, CHAIN_C, 11111];

    function setUp() external {
        _deployOrders();
        gold.approve(address(bridge), type(uint256).max);
        gold.mint(address(this), 1e30);
    }

    function test_TwoHoldersShareALossWhereverTheirWrappersAre() external {
        for (uint256 i = 0; i < 2; i++) {
            uint256 state = vm.snapshotState();
            _deposit(CHAIN_B, 100);
            _deposit(peers[i], 100);
            gold.rebase(80);

            vm.assertEq(_release(CHAIN_B, 100, ALICE), 80);
            vm.assertEq(_release(peers[i], 100, BOB), 80);
            vm.assertEq(_deposit(CHAIN_B, 80), "");
            vm.revertToState(state);
        }
    }

    function test_NobodyDepositsIntoALossUntilAFillHasRepairedIt() external {
        _deposit(CHAIN_B, 200);
        gold.rebase(80);
        bytes memory reason = abi.encodeWithSelector(ITokenBridgeV2.TokenShortfall.selector, gold, 160, 200);
        vm.assertEq(_deposit(CHAIN_C, 8), reason);

        vm.assertEq(bridge.fill(CHAIN_B, address(gold), 32), 0);
        vm.assertEq(bridge.fill(CHAIN_B, address(gold), 12), 4);
        vm.assertEq(bridge.locked(CHAIN_B, address(gold)), 204);
        vm.assertEq(_deposit(CHAIN_C, 8), "");
        vm.assertEq(_release(CHAIN_B, 200, ALICE), 200);
    }

    function test_ATokenThatReportsSharesIsRefused() external {
        string[3] memory known = ["scaledBalanceOf(address)", "sharesOf(address)", "rebasingCreditsPerToken()"];
        for (uint256 i = 0; i < known.length; i++) {
            gold = new ProbedToken(known[i]);
            bytes memory reason = abi.encodeWithSelector(ITokenBridgeV2.RebasingToken.selector, gold);
            vm.assertEq(_deposit(CHAIN_B, 1), reason);
            vm.expectRevert(reason);
            bridge.fill(CHAIN_B, address(gold), 1);
        }

        gold = new ProbedToken("other()");
        gold.mint(address(this), 1);
        gold.approve(address(bridge), 1);
        vm.assertEq(_deposit(CHAIN_B, 1), "");
    }

    /// @dev The token's own rounding may cost a receiver up to two units.
    /// forge-config: default.fuzz.runs = 48
    function testFuzz_TheBridgeStaysSolventOrEverybodyBearsTheSameShare(uint256 seed) external {
        for (uint256 i = 0; i < 24; i++) {
            bytes32 dice = keccak256(abi.encode(seed, i));
            (uint256 kind, uint256 peer) = (uint8(dice[0]) % 8, peers[uint8(dice[1]) % 3]);
            (uint256 held, uint256 locked) = (gold.balanceOf(address(bridge)), _locked());
            if (kind == 0) {
                gold.rebase(50 + uint8(dice[2]) % 51);
            } else if (kind < 4) {
                vm.assertEq(_deposit(peer, 1e6 + uint256(dice) % 1e7).length == 0, held >= locked);
                if (held >= locked) require(gold.balanceOf(address(bridge)) >= _locked(), "a deposit is uncovered");
            } else if (locked > 0) {
                uint256 amount = bridge.locked(peer, address(gold)) * (uint8(dice[2]) % 4 + 1) / 4;
                uint256 share = amount * Math.min(held, locked) / locked;
                uint256 paid = _release(peer, amount, address(uint160(0x1000 + i)));
                require(paid <= share && paid + 2 >= share, "the share is wrong");
                vm.assertEq(_locked(), locked - amount);
                require(gold.balanceOf(address(bridge)) >= held - share, "the others have lost");
            }
        }
    }

    function _locked() private view returns (uint256 total) {
        for (uint256 i = 0; i < peers.length; i++) total += bridge.locked(peers[i], address(gold));
    }

    function _deposit(uint256 peer, uint256 amount) private returns (bytes memory refusal) {
        mailbox.open();
        (bool succeeded, bytes memory response) =
            address(bridge).call(abi.encodeCall(bridge.send, (peer, address(gold), amount, ALICE)));
        if (!succeeded) return response;
    }

    /// @dev Returns the balance of the receiver.
    function _release(uint256 peer, uint256 amount, address to) private returns (uint256) {
        bytes memory call = abi.encodePacked(bridge.receiveTokens.selector, uint64(peer), true, gold, amount, to);
        bytes memory post = abi.encodePacked(hex"02", bridge, bridge, call);
        mailbox.open(Mailbox.Message(peer, address(router), address(router), 0, "", post));
        router.serve(_times(peer, 1));
        return gold.balanceOf(to);
    }
}

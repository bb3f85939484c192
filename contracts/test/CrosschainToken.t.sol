// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {CrosschainToken} from "../src/bridge/CrosschainToken.sol";
import {Erc7786Adapter} from "../src/calls/Erc7786Adapter.sol";
import {deployToken} from "./Apps.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

/// forge-config: default.isolate = true
contract CrosschainTokenTest is SignedOrders {
    address private constant ALICE = address(0xa11ce);
    uint256 private constant SUPPLY = 1_000;
    uint256 private constant LIMIT = 300;

    Erc7786Adapter private adapter;
    CrosschainToken private onA;
    CrosschainToken private onB;

    function setUp() external {
        _deployOrders();
        adapter = new Erc7786Adapter(router);
        onA = deployToken(address(adapter), address(this), SUPPLY, orders);
        onB = deployToken(address(adapter), address(this), 0, orders);
        onA.setPeer(CHAIN_B, address(onB), 0, SUPPLY);
        onB.setPeer(CHAIN_A, address(onA), LIMIT, SUPPLY);
        onA.transfer(ALICE, SUPPLY);
    }

    /// forge-config: default.fuzz.runs = 24
    function testFuzz_burntEqualsMintedAndTheLimitHolds(uint8[8] calldata amounts, bool[8] calldata outward) external {
        uint256 away = 0;
        for (uint256 i = 0; i < amounts.length; i++) {
            (bool commits,,) = outward[i]
                ? _xt(_send(onA, CHAIN_B, amounts[i]), _serve(CHAIN_A, 1))
                : _xt(_serve(CHAIN_B, 1), _send(onB, CHAIN_A, amounts[i]));
            vm.assertEq(commits, outward[i] ? away + amounts[i] <= LIMIT : amounts[i] <= away);
            if (commits) away = outward[i] ? away + amounts[i] : away - amounts[i];
            vm.assertEq(onB.balanceOf(ALICE), away);
            vm.assertEq(onB.totalSupply(), away);
            vm.assertEq(onA.totalSupply(), SUPPLY - away);
        }
    }

    function test_aHostilePeerGetsNoMoreThanWasSentToIt() external {
        _commit(_send(onA, CHAIN_B, 100), _serve(CHAIN_A, 1));
        CrosschainToken inflated = deployToken(address(adapter), ALICE, 1e30, orders);
        vm.prank(ALICE);
        inflated.setPeer(CHAIN_A, address(onA), 0, SUPPLY);
        onA.setPeer(CHAIN_B, address(inflated), 0, SUPPLY);

        bytes memory reason = abi.encodeWithSelector(CrosschainToken.MintLimitExceeded.selector, CHAIN_B, 1, 0);
        _abortOnA(_serve(CHAIN_B, 1), _send(inflated, CHAIN_A, 101), reason);
    }

    function test_aPeerMintsItsHourlyLimitAndThenOnlyAsTimePasses() external {
        onB.setPeer(CHAIN_A, address(onA), LIMIT, 100);
        _mintsExactly(100);
        _wait(15 minutes);
        _mintsExactly(25);
        _wait(10 hours);
        _mintsExactly(100);
    }

    function test_tokensThatComeHomeCountAgainstTheHourlyLimit() external {
        onA.setPeer(CHAIN_B, address(onB), 0, 100);
        _commit(_send(onA, CHAIN_B, LIMIT), _serve(CHAIN_A, 1));

        bytes memory reason = abi.encodeWithSelector(CrosschainToken.HourlyLimitExceeded.selector, CHAIN_B, 101, 100);
        _abortOnA(_serve(CHAIN_B, 1), _send(onB, CHAIN_A, 101), reason);
    }

    function test_aRoundTripDoesNotUseUpTheHourlyLimit() external {
        onB.setPeer(CHAIN_A, address(onA), LIMIT, 100);
        _mintsExactly(100);
        _commit(_serve(CHAIN_B, 1), _send(onB, CHAIN_A, 60));
        _mintsExactly(60);
    }

    function test_aNewHourlyLimitKeepsWhatWasUsedAndLetsTokensLeave() external {
        onB.setPeer(CHAIN_A, address(onA), LIMIT, 100);
        _mintsExactly(100);
        _wait(30 minutes);
        onB.setPeer(CHAIN_A, address(onA), LIMIT, 200);
        _mintsExactly(150);

        onB.setPeer(CHAIN_A, address(onA), LIMIT, 10);
        _commit(_serve(CHAIN_B, 1), _send(onB, CHAIN_A, 1));
        _mintsExactly(0);
    }

    /// forge-config: default.fuzz.runs = 24
    function testFuzz_aLegThatFitsTheHourlyLimitFitsInEveryLaterBlock(uint8 minutesBefore, uint16 delay) external {
        onB.setPeer(CHAIN_A, address(onA), LIMIT, 100);
        _mintsExactly(100);
        _wait(uint256(minutesBefore) * 1 minutes);
        (, uint256 available) = onB.hourlyMint(CHAIN_A);

        _wait(delay);
        _commit(_send(onA, CHAIN_B, available), _serve(CHAIN_A, 1));
    }

    function test_aContractThatIsNoPeerMintsNothing() external {
        onB.setPeer(CHAIN_A, address(0xbeef), LIMIT, SUPPLY);
        bytes memory reason = abi.encodeWithSelector(
            ERC7786Recipient.ERC7786RecipientUnauthorizedGateway.selector,
            adapter,
            InteroperableAddress.formatEvmV1(CHAIN_A, address(onA))
        );
        _abortOnB(_send(onA, CHAIN_B, 1), _serve(CHAIN_A, 1), reason);
    }

    /// @dev A hostile rollup can send in the name of any address, so naming another peer does not stop it.
    function test_theZeroAddressCutsAPeerOff() external {
        _commit(_send(onA, CHAIN_B, 100), _serve(CHAIN_A, 1));
        onA.setPeer(CHAIN_B, address(0), 0, SUPPLY);

        bytes memory payload = abi.encode("", abi.encodePacked(address(0xbad)), 100);
        address adapterOfB = router.proxyOf(CHAIN_B, address(adapter));
        vm.expectPartialRevert(ERC7786Recipient.ERC7786RecipientUnauthorizedGateway.selector);
        vm.prank(adapterOfB);
        adapter.deliver(CHAIN_B, address(0), address(onA), payload);

        bytes memory reason = abi.encodeWithSelector(CrosschainToken.NoPeer.selector, CHAIN_B);
        _abortOnA(_send(onA, CHAIN_B, 1), _serve(CHAIN_A, 1), reason);

        onA.setPeer(CHAIN_B, address(onB), 0, SUPPLY);
        _commit(_serve(CHAIN_B, 1), _send(onB, CHAIN_A, 100));
        vm.assertEq(onA.balanceOf(ALICE), SUPPLY);
    }

    function test_aRollupThatIsNoPeerMintsNothingFromThePeersAddress() external {
        bytes memory payload = abi.encode("", abi.encodePacked(ALICE), 1);
        address thirdAdapter = router.proxyOf(99999, address(adapter));
        vm.expectPartialRevert(ERC7786Recipient.ERC7786RecipientUnauthorizedGateway.selector);
        vm.prank(thirdAdapter);
        adapter.deliver(99999, address(onA), address(onB), payload);
    }

    function test_aRollupCannotDeliverInTheNameOfAnother() external {
        address thirdAdapter = router.proxyOf(99999, address(adapter));
        vm.expectRevert(abi.encodeWithSelector(Erc7786Adapter.NotTheAdapterOf.selector, CHAIN_B, thirdAdapter));
        vm.prank(thirdAdapter);
        adapter.deliver(CHAIN_B, address(onB), address(onA), "");
    }

    function test_tokensGoOnlyToPeersThatTheOwnerHasNamed() external {
        _abortOnA(_send(onA, 5, 1), _serve(CHAIN_A, 1), abi.encodeWithSelector(CrosschainToken.NoPeer.selector, 5));
        vm.expectPartialRevert(Ownable.OwnableUnauthorizedAccount.selector);
        vm.prank(ALICE);
        onA.setPeer(5, ALICE, 1, SUPPLY);
    }

    function test_noTransferGoesToAnAddressThatCannotSpend() external {
        address[4] memory lost = [address(bridge), address(orders), address(router), address(1)];
        for (uint256 i = 0; i < lost.length; i++) {
            Leg memory leg = _send(onA, CHAIN_B, 1);
            leg.data = abi.encodeCall(onA.crosschainTransfer, (InteroperableAddress.formatEvmV1(CHAIN_B, lost[i]), 1));
            _abortOnB(leg, _serve(CHAIN_A, 1), abi.encodeWithSignature("ReceiverCannotSpend(address)", lost[i]));
        }
    }

    /// @dev Checks that B refuses one token more from A, and then mints the amount.
    function _mintsExactly(uint256 amount) private {
        bytes memory reason =
            abi.encodeWithSelector(CrosschainToken.HourlyLimitExceeded.selector, CHAIN_A, amount + 1, amount);
        _abortOnB(_send(onA, CHAIN_B, amount + 1), _serve(CHAIN_A, 1), reason);
        _commit(_send(onA, CHAIN_B, amount), _serve(CHAIN_A, 1));
    }

    function _wait(uint256 time) private {
        vm.warp(vm.getBlockTimestamp() + time);
    }

    function _send(CrosschainToken token, uint256 to, uint256 amount) private pure returns (Leg memory) {
        bytes memory receiver = InteroperableAddress.formatEvmV1(to, ALICE);
        return Leg(ALICE, address(token), abi.encodeCall(token.crosschainTransfer, (receiver, amount)));
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC7674} from "@openzeppelin/contracts/interfaces/draft-IERC7674.sol";
import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {BridgeBooks} from "../src/bridge/BridgeBooks.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {ADAPTER} from "./Apps.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {oneCall, SignedOrders} from "./SignedOrders.sol";
import {lastGas, Vm, vm} from "./Vm.sol";

/// @notice An ordinary token, until a test gives it a quirk.
contract QuirkyToken is ERC20("Gold", "GOLD") {
    enum Quirk {
        None,
        Fee,
        FeeOnTop,
        ReturnsNothing,
        Reenters,
        Frozen,
        EndlessName
    }

    Quirk private _quirk;

    constructor(address holder) {
        _mint(holder, 1000);
    }

    function set(Quirk quirk) external {
        _quirk = quirk;
    }

    function name() public view override returns (string memory) {
        while (_quirk == Quirk.EndlessName) {}
        return super.name();
    }

    function decimals() public pure override returns (uint8) {
        return 6;
    }

    function _update(address from, address to, uint256 amount) internal override {
        require(_quirk != Quirk.Frozen, "frozen");
        super._update(from, to, amount);
        if (_quirk == Quirk.Fee) super._update(to, address(0), amount / 10);
        if (_quirk == Quirk.FeeOnTop) super._update(from, address(0), 1);
        if (_quirk == Quirk.Reenters) ITokenBridge(msg.sender).send(CHAIN_B, address(this), 1, from);
        if (_quirk == Quirk.ReturnsNothing) {
            assembly {
                return(0, 0)
            }
        }
    }
}

contract NamedToken is ERC20 {
    constructor(string memory text) ERC20(text, text) {}
}

contract Nft is ERC721("Art", "ART") {
    constructor(address holder, address spender) {
        _mint(holder, 7);
        _setApprovalForAll(holder, spender, true);
    }
}

contract Shop {
    address public lastCaller;

    function trade(IERC20 sold, uint256 takes, IERC20 bought, uint256 pays) external payable returns (uint256) {
        lastCaller = msg.sender;
        if (takes > 0) sold.transferFrom(msg.sender, address(this), takes);
        if (address(bought) == address(0)) Address.sendValue(payable(msg.sender), pays);
        else bought.transfer(msg.sender, pays);
        return pays;
    }
}

/// @notice Lets a leg carry ether.
contract EtherWallet {
    receive() external payable {}

    function run(address target, uint256 value, bytes calldata data) external {
        Address.functionCallWithValue(target, data, value);
    }
}

/// forge-config: default.isolate = true
contract TokenBridgeTest is SignedOrders {
    using Coordinator for Mailbox;

    uint256 private constant CHAIN_C = 99999;
    address private constant ALICE = address(0xa11ce);
    address private constant BOB = address(0xb0b);

    Shop private shop = new Shop();
    QuirkyToken private gold = new QuirkyToken(ALICE);
    QuirkyToken private silver = new QuirkyToken(address(shop));
    ERC20 private goldOnB;
    ERC20 private silverOnA;

    function setUp() external {
        _deployOrders();
        goldOnB = ERC20(bridge.wrapperOf(CHAIN_A, address(gold)));
        silverOnA = ERC20(bridge.wrapperOf(CHAIN_B, address(silver)));
        vm.prank(ALICE);
        gold.approve(address(bridge), type(uint256).max);
    }

    function test_TheFirstMoveMakesTheWrapperAndALaterOneTakesOneMessage() external {
        _commit(_out(100), _serveOnB());
        (bool commits, Run memory a, Run memory b) = _xt(_out(50), _serveOnB());

        vm.assertEq(commits, true);
        vm.assertEq(a.written.length + b.written.length, 1);
        vm.assertEq(abi.encode(goldOnB.name(), goldOnB.symbol()), abi.encode("Gold from rollup 77777", "GOLD.77777"));
        vm.assertEq(goldOnB.decimals(), 6);
        _commit(_serve(CHAIN_B, 1), _home(30));
        vm.assertEq(goldOnB.balanceOf(BOB), 120);
        vm.assertEq(gold.balanceOf(BOB), 30);
    }

    function test_ACallBringsBackWhatItPaysAndWhatItDoesNotSpendInTwoMessages() external {
        _commit(_leg(_trade(100, 60, 7)), _serveOnB());
        (, Run memory a, Run memory b) = _xt(_leg(_trade(100, 60, 7)), _serveOnB());

        vm.assertEq(a.output, abi.encode(7, abi.encode(7)));
        vm.assertEq(a.written.length + b.written.length, 2);
        vm.assertEq(silverOnA.balanceOf(BOB), 14);
        vm.assertEq(gold.balanceOf(ALICE), 880);
        vm.assertEq(shop.lastCaller(), bridge.accountOf(CHAIN_A, ALICE));
        vm.assertEq(goldOnB.allowance(shop.lastCaller(), address(shop)), 0);
    }

    function test_ATargetCanNeitherPayTooLittleNorTakeTooMuch() external {
        ITokenBridge.Request memory call = _trade(100, 100, 7);
        call.minimum = 8;
        _abortOnA(_leg(call), _serveOnB(), abi.encodeWithSelector(ITokenBridge.ReturnedTooLittle.selector, 7, 8));

        bytes memory reason =
            abi.encodeWithSignature("ERC20InsufficientAllowance(address,uint256,uint256)", shop, 100, 101);
        _abortOnB(_leg(_trade(100, 101, 7)), _serveOnB(), reason);
    }

    function test_AGiftToTheAccountDoesNotComeBackAsUnspent() external {
        _commit(_out(100), _serveOnB());
        address account = bridge.accountOf(CHAIN_A, ALICE);
        vm.prank(BOB);
        goldOnB.transfer(account, 1);

        _commit(_leg(_trade(10, 10, 1)), _serveOnB());

        vm.assertEq(gold.balanceOf(ALICE), 890);
    }

    function test_WhatTheAccountHeldBeforeMeetsNoMinimumAndComesBackOnlyOnRequest() external {
        address account = bridge.accountOf(CHAIN_A, ALICE);
        vm.prank(address(shop));
        silver.transfer(account, 50);
        ITokenBridge.Request memory call = _trade(10, 10, 1);
        call.minimum = 50;
        _abortOnA(_leg(call), _serveOnB(), abi.encodeWithSelector(ITokenBridge.ReturnedTooLittle.selector, 1, 50));

        delete call.calls;
        _commit(_leg(call), _serveOnB());

        vm.assertEq(silverOnA.balanceOf(BOB), 50);
        vm.assertEq(gold.balanceOf(ALICE), 1000);
    }

    function test_NoTransferGoesToAnAddressThatCannotSpend() external {
        _commit(_leg(_trade(100, 60, 7)), _serveOnB());
        _commit(_out(100), _serveOnB());
        address[10] memory lost = [
            address(gold), address(goldOnB), address(silverOnA), address(bridge), address(router), address(mailbox),
            address(orders), address(permit2), ADAPTER, address(1)
        ];
        for (uint256 i = 0; i < lost.length; i++) {
            bytes memory reason = abi.encodeWithSelector(ITokenBridge.ReceiverCannotSpend.selector, lost[i]);
            bytes memory out = abi.encodeCall(bridge.send, (CHAIN_B, address(gold), 1, lost[i]));
            _abortOnB(Leg(ALICE, address(bridge), out), _serveOnB(), reason);
            bytes memory home = abi.encodeCall(bridge.send, (CHAIN_A, address(goldOnB), 1, lost[i]));
            _abortOnA(_serve(CHAIN_B, 1), Leg(BOB, address(bridge), home), reason);
        }
    }

    function test_ATemporaryAllowanceIsSpentFirstAndEndsWithItsTransaction() external {
        _commit(_out(100), _serveOnB());
        vm.prank(BOB);
        goldOnB.approve(address(this), 20);

        vm.assertEq(this.spendTemporarily(30, 10), 40);
        vm.assertEq(goldOnB.allowance(BOB, address(this)), 20);
        vm.assertEq(this.spendTemporarily(type(uint256).max, 10), type(uint256).max);
        vm.expectRevert(abi.encodeWithSignature("ERC20InsufficientAllowance(address,uint256,uint256)", this, 50, 51));
        this.spendTemporarily(30, 51);
        vm.assertEq(this.spendTemporarily(30, 35), 15);
        vm.assertEq(goldOnB.allowance(BOB, address(this)), 15);
        vm.assertEq(goldOnB.balanceOf(ALICE), 55);
    }

    /// @return the allowance that is left in this transaction
    function spendTemporarily(uint256 allowed, uint256 spent) external returns (uint256) {
        vm.prank(BOB);
        IERC7674(address(goldOnB)).temporaryApprove(address(this), allowed);
        goldOnB.transferFrom(BOB, ALICE, spent);
        return goldOnB.allowance(BOB, address(this));
    }

    function test_AnOfferOfAWrapperEndsWithItsCall() external {
        ITokenBridge.Request memory call = _trade(100, 60, 0);
        ITokenBridge.Call memory offered = call.calls[0];
        call.calls = new ITokenBridge.Call[](2);
        (call.calls[0], call.calls[1]) = (offered, _trade(100, 1, 0).calls[0]);
        call.calls[1].amount = 0;

        bytes memory reason =
            abi.encodeWithSignature("ERC20InsufficientAllowance(address,uint256,uint256)", shop, 0, 1);
        _abortOnB(_leg(call), _serveOnB(), reason);
    }

    function test_AnNftIsRefused() external {
        Nft nft = new Nft(ALICE, address(bridge));
        Leg memory leg = Leg(ALICE, address(bridge), abi.encodeCall(bridge.send, (CHAIN_B, address(nft), 7, BOB)));

        _abortOnA(leg, _serve(CHAIN_A, 2), abi.encodeWithSelector(ITokenBridge.NotAToken.selector, nft));
    }

    function test_APostOfItsOwnDoesNotLetATransactionSkipOne() external {
        (, Run memory a,) = _xt(_out(100), _serveOnB());
        vm.chainId(CHAIN_B);
        mailbox.open(a.written);

        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        this.postAndServe();
    }

    function postAndServe() external {
        router.post(CHAIN_A, BOB, "");
        router.serve(_times(CHAIN_A, 1));
    }

    function test_ACallCannotActAsTheBridge() external {
        ITokenBridge.Request memory call = _trade(1, 0, 0);
        call.calls = oneCall(address(goldOnB), address(0), abi.encodeWithSignature("mint(address,uint256)", BOB, 1));

        address account = bridge.accountOf(CHAIN_A, ALICE);
        _abortOnB(_leg(call), _serveOnB(), abi.encodeWithSignature("NotTheBridge(address)", account));
    }

    function test_EtherTravelsAsAWrapperAndIsPaidWithACallAtItsHome() external {
        EtherWallet wallet = new EtherWallet();
        Address.sendValue(payable(wallet), 100);
        bytes memory send = abi.encodeCall(bridge.send, (CHAIN_B, address(0), 100, BOB));
        Leg memory leg = Leg(ALICE, address(wallet), abi.encodeCall(wallet.run, (address(bridge), 99, send)));
        _abortOnA(leg, _serve(CHAIN_A, 2), abi.encodeWithSelector(ITokenBridge.WrongValue.selector, 99, 100));
        leg.data = abi.encodeCall(wallet.run, (address(bridge), 100, send));
        _commit(leg, _serve(CHAIN_A, 2));

        address wrapper = bridge.wrapperOf(CHAIN_A, address(0));
        bytes memory data = abi.encodeCall(shop.trade, (gold, 0, IERC20(address(0)), 15));
        ITokenBridge.Call[] memory calls = oneCall(address(shop), address(0), data);
        leg = _leg(ITokenBridge.Request(CHAIN_A, wrapper, 40, calls, CHAIN_A, address(0), 15, BOB));
        leg.from = BOB;
        _commit(_serve(CHAIN_B, 1), leg);

        vm.assertEq(address(shop).balance, 25);
        vm.assertEq(IERC20(wrapper).balanceOf(BOB), 75);
        vm.assertEq(bridge.locked(CHAIN_B, address(0)), 75);
    }

    function test_AWrapperGoesToNoThirdRollupEvenAsTheResponseToACall() external {
        _commit(_out(100), _serveOnB());
        Leg memory onward = Leg(BOB, address(bridge), abi.encodeCall(bridge.send, (CHAIN_C, address(goldOnB), 1, BOB)));
        bytes memory reason = abi.encodeWithSelector(ITokenBridge.WrapperGoesOnlyHome.selector, gold, CHAIN_A);
        _abortOnB(_serve(CHAIN_B, 1), onward, reason);

        ITokenBridge.Request memory call = _trade(10, 0, 0);
        call.returnToken = address(goldOnB);
        _abortOnB(_leg(call), _serveOnB(), abi.encodeWithSelector(ITokenBridge.NotAToken.selector, goldOnB));
    }

    function test_AHostileRollupTakesOnlyWhatWasSentToIt() external {
        _commit(_out(100), _serveOnB());
        bytes4 tooMuch = ITokenBridge.MoreThanLocked.selector;

        vm.assertEq(_forge(CHAIN_B, CHAIN_B, 101), abi.encodeWithSelector(tooMuch, CHAIN_B, 101, 100));
        vm.assertEq(_forge(CHAIN_C, CHAIN_C, 1), abi.encodeWithSelector(tooMuch, CHAIN_C, 1, 0));
        vm.assertEq(bytes4(_forge(CHAIN_C, CHAIN_B, 1)), ITokenBridge.NotTheBridgeOf.selector);
        vm.expectPartialRevert(ITokenBridge.NotTheBridgeOf.selector);
        bridge.createWrapper(uint64(CHAIN_B), address(silver), "", "", 0);
    }

    function test_OnlyOrdersReportsATax() external {
        vm.expectRevert(abi.encodeWithSignature("NotOrders(address)", this));
        bridge.noteTax(address(gold), 100, 100);
    }

    function test_OnlyTheAdminLimitsTheNetAmountOfAnHour() external {
        _commit(_out(100), _serveOnB());
        vm.expectPartialRevert(ITokenBridge.NotAdmin.selector);
        vm.prank(BOB);
        bridge.setHourlyLimit(CHAIN_B, address(gold), 30);
        bridge.setHourlyLimit(CHAIN_B, address(gold), 30);
        _commit(_serve(CHAIN_B, 1), _home(30));
        _commit(_out(5), _serveOnB());

        bytes memory reason = abi.encodeWithSelector(ITokenBridge.HourlyLimitExceeded.selector, CHAIN_B, 6, 5);
        _abortOnA(_serve(CHAIN_B, 1), _home(6), reason);
        bridge.setHourlyLimit(CHAIN_B, address(gold), type(uint256).max);
        _abortOnA(_serve(CHAIN_B, 1), _home(6), reason);
        _wait(2 days);
        _commit(_serve(CHAIN_B, 1), _home(75));
        _assertAvailable(type(uint256).max);
        _limit(1);
        _assertAvailable(1);
    }

    function test_ARaiseIsAnnouncedAndNeitherHoldsNorRefillsForTwoDays() external {
        _commit(_out(100), _serveOnB());
        _limit(30);
        vm.recordLogs();
        _limit(36_000);
        Vm.Log memory log = vm.getRecordedLogs()[0];
        vm.assertEq(log.topics[0], ITokenBridge.HourlyLimitScheduled.selector);
        vm.assertEq(log.data, abi.encode(36_000, vm.getBlockTimestamp() + 2 days));

        _wait(2 days - 1);
        _commit(_serve(CHAIN_B, 1), _home(30));
        _assertAvailable(0);
        _wait(1);
        _assertAvailable(36_000 - 30);
        _wait(1);
        _assertAvailable(36_000 - 20);
    }

    function testFuzz_ALimitRisesOnlyToWhatWasLastAskedTwoDaysAgo(uint8[12] calldata steps) external {
        uint256[4] memory limits = [0, 10, 20, type(uint256).max];
        uint256 holds = type(uint256).max;
        for (uint256 i = 0; i < steps.length; i++) {
            (uint256 asked, uint256 pause) = (limits[steps[i] % 4], uint256(steps[i] / 4 % 3) * 1 days);
            _limit(asked);
            _wait(pause);
            if (asked < holds || pause == 2 days) holds = asked;
            _assertAvailable(holds);
        }
    }

    function test_NeitherANewLimitNorAFillGivesBackWhatWasUsed() external {
        _commit(_out(100), _serveOnB());
        _limit(30);
        _forge(CHAIN_B, CHAIN_B, 30);

        _limit(30);
        _limit(type(uint256).max);
        _limit(29);
        _fill(30);

        _assertAvailable(0);
    }

    function test_ALegNeedsNoMoreGasOnceARaiseHolds() external {
        _commit(_out(100), _serveOnB());
        _limit(30);
        _limit(60);
        uint256 state = vm.snapshotState();
        _forge(CHAIN_B, CHAIN_B, 30);
        uint256 gas = lastGas();

        vm.revertToState(state);
        _wait(2 days);
        _forge(CHAIN_B, CHAIN_B, 30);
        vm.assertEq(lastGas(), gas);
    }

    function test_AnybodyFillsADeficitSoThatAllWrappersComeHome() external {
        _commit(_out(100), _serveOnB());
        _forge(CHAIN_B, CHAIN_B, 90);
        vm.roll(vm.getBlockNumber() + 1);
        vm.chainId(CHAIN_B);
        mailbox.resetRoots(CHAIN_A);
        vm.chainId(CHAIN_A);
        mailbox.resetRoots(CHAIN_B);
        bytes memory reason = abi.encodeWithSelector(ITokenBridge.MoreThanLocked.selector, CHAIN_B, 100, 10);
        _abortOnA(_serve(CHAIN_B, 1), _home(100), reason);

        gold.set(QuirkyToken.Quirk.Fee);
        vm.assertEq(_fill(100), 90);

        _assertCovered(gold, CHAIN_B, goldOnB);
        _commit(_serve(CHAIN_B, 1), _home(100));
    }

    function test_AFillCannotKeepTheFirstMoveFromMakingTheWrapper() external {
        _fill(1);

        _commit(_out(100), _serve(CHAIN_A, 2));

        vm.assertEq(goldOnB.totalSupply(), 100);
    }

    function test_AFillTakesOnlyWhatCanLeaveAgainAndCountsItOnce() external {
        _commit(_out(100), _serveOnB());
        address[3] memory refused = [address(goldOnB), address(silverOnA), address(new Nft(ALICE, address(bridge)))];
        for (uint256 i = 0; i < refused.length; i++) {
            vm.expectPartialRevert(ITokenBridge.NotAToken.selector);
            bridge.fill(CHAIN_B, refused[i], 7);
        }
        vm.expectPartialRevert(ITokenBridge.WrongValue.selector);
        bridge.fill{value: 1}(CHAIN_B, address(gold), 1);
        vm.expectPartialRevert(ITokenBridge.WrongValue.selector);
        bridge.fill{value: 1}(CHAIN_B, address(0), 2);
        bridge.fill{value: 2}(CHAIN_B, address(0), 2);
        vm.assertEq(bridge.locked(CHAIN_B, address(0)), 2);

        gold.set(QuirkyToken.Quirk.Reenters);
        vm.expectRevert(abi.encodeWithSignature("ReentrancyGuardReentrantCall()"));
        _fill(1);
    }

    function test_TheBooksListEachTokenOnceAndDoNotCallIt() external {
        _commit(_out(100), _serveOnB());
        _commit(_serve(CHAIN_B, 1), _home(100));
        _commit(_leg(_trade(60, 60, 7)), _serveOnB());
        _limit(30);
        _limit(40);
        vm.etch(address(gold), hex"fe");

        BridgeBooks.BookReport[] memory page = bridge.books(CHAIN_B, 0, type(uint256).max);

        vm.assertEq(page.length, 2);
        vm.assertEq(abi.encode(page[0]), abi.encode(gold, gold, 60, 30, 40, vm.getBlockTimestamp() + 2 days));
        vm.assertEq(abi.encode(page[1]), abi.encode(silverOnA, silver, 7, type(uint208).max, 0, 0));
        vm.assertEq(bridge.books(CHAIN_B, 1, 1)[0].token, address(silverOnA));
        vm.assertEq(bridge.books(CHAIN_B, 3, 1).length, 0);
    }

    function test_NoTokensWrapperPassesForEthersOrHidesItsHome() external {
        _assertWrapperOf(address(0), "Ether from rollup 77777", "ETH.77777");
        _assertWrapperOf(_named("Ether"), "Token Ether from rollup 77777", "token-Ether.77777");
        _assertWrapperOf(_named("ETH"), "Token ETH from rollup 77777", "token-ETH.77777");
        _assertWrapperOf(_named("ETH\x00x"), "Token ETH from rollup 77777", "token-ETH.77777");
        _assertWrapperOf(_named(" eTh.1"), "Token  eTh.1 from rollup 77777", "token-?eTh.1.77777");
        _assertWrapperOf(_named("\u0415TH"), "??TH from rollup 77777", "??TH.77777");
        _assertWrapperOf(_named("USDC\n\x7f\u202e"), "USDC????? from rollup 77777", "USDC?????.77777");
        _assertWrapperOf(_named("WETH"), "WETH from rollup 77777", "WETH.77777");
        _assertWrapperOf(_named("Ethena"), "Ethena from rollup 77777", "Ethena.77777");
    }

    function test_OddTokensWorkOrAreRefusedWithTheirReason() external {
        gold.set(QuirkyToken.Quirk.EndlessName);
        _commit(_out(10), _serveOnB());
        vm.assertEq(bytes(goldOnB.name()), bytes(" from rollup 77777"));
        gold.set(QuirkyToken.Quirk.Fee);
        _commit(_out(100), _serveOnB());
        gold.set(QuirkyToken.Quirk.ReturnsNothing);
        _commit(_out(10), _serveOnB());
        _commit(_serve(CHAIN_B, 1), _home(10));
        vm.assertEq(goldOnB.totalSupply(), 100);

        gold.set(QuirkyToken.Quirk.Reenters);
        _abortOnA(_out(1), _serveOnB(), abi.encodeWithSignature("ReentrancyGuardReentrantCall()"));
        gold.set(QuirkyToken.Quirk.FeeOnTop);
        _abortOnA(_out(1), _serveOnB(), abi.encodeWithSelector(ITokenBridge.TokenTookMore.selector, gold));
        _abortOnA(_serve(CHAIN_B, 1), _home(1), abi.encodeWithSelector(ITokenBridge.TokenTookMore.selector, gold));
        gold.set(QuirkyToken.Quirk.Frozen);
        _abortOnA(_serve(CHAIN_B, 1), _home(1), abi.encodeWithSignature("Error(string)", "frozen"));
        _assertCovered(gold, CHAIN_B, goldOnB);
    }

    function test_OnlyItsOwnerGetsTheEtherThatWasSentToAProxyTooEarly() external {
        address proxy = router.proxyOf(CHAIN_A, ALICE);
        Address.sendValue(payable(proxy), 9);
        bytes memory post = abi.encodeCall(router.post, (CHAIN_B, proxy, abi.encode(BOB)));

        _xt(Leg(BOB, address(router), post), _serve(CHAIN_A, 1));
        vm.assertEq(BOB.balance, 0);
        _commit(Leg(ALICE, address(router), post), _serve(CHAIN_A, 1));
        vm.assertEq(BOB.balance, 9);
    }

    function _limit(uint256 limit) private {
        bridge.setHourlyLimit(CHAIN_B, address(gold), limit);
    }

    function _fill(uint256 amount) private returns (uint256) {
        vm.prank(ALICE);
        return bridge.fill(CHAIN_B, address(gold), amount);
    }

    function _wait(uint256 time) private {
        vm.warp(vm.getBlockTimestamp() + time);
    }

    function _assertAvailable(uint256 amount) private view {
        vm.assertEq(bridge.available(CHAIN_B, address(gold)), amount);
    }

    function _assertCovered(IERC20 token, uint256 peer, IERC20 wrapper) private view {
        vm.assertEq(bridge.locked(peer, address(token)), wrapper.totalSupply());
        vm.assertEq(token.balanceOf(address(bridge)), wrapper.totalSupply());
    }

    /// @dev A rollup's operator can send any message in the name of its bridge.
    function _forge(uint256 source, uint256 claimed, uint256 amount) private returns (bytes memory refusal) {
        bytes memory call = abi.encodePacked(bridge.receiveTokens.selector, uint64(claimed), true, gold, amount, BOB);
        bytes memory post = abi.encodePacked(hex"02", bridge, bridge, call);
        mailbox.open(Mailbox.Message(source, address(router), address(router), 0, "", post));
        (, refusal) = address(router).call(abi.encodeCall(ICallRouter.serve, (_times(source, 1))));
    }

    function _serveOnB() private view returns (Leg memory) {
        return _serve(CHAIN_A, bridge.locked(CHAIN_B, address(gold)) == 0 ? 2 : 1);
    }

    function _named(string memory text) private returns (address) {
        return address(new NamedToken(text));
    }

    function _assertWrapperOf(address token, string memory name, string memory symbol) private {
        _commit(Leg(ALICE, address(bridge), abi.encodeCall(bridge.introduce, (CHAIN_B, token))), _serve(CHAIN_A, 1));
        ERC20 wrapper = ERC20(bridge.wrapperOf(CHAIN_A, token));
        vm.assertEq(abi.encode(wrapper.name(), wrapper.symbol()), abi.encode(name, symbol));
    }

    function _out(uint256 amount) private view returns (Leg memory) {
        return Leg(ALICE, address(bridge), abi.encodeCall(bridge.send, (CHAIN_B, address(gold), amount, BOB)));
    }

    function _home(uint256 amount) private view returns (Leg memory) {
        return Leg(BOB, address(bridge), abi.encodeCall(bridge.send, (CHAIN_A, address(goldOnB), amount, BOB)));
    }

    function _trade(uint256 amount, uint256 takes, uint256 pays) private view returns (ITokenBridge.Request memory) {
        bytes memory data = abi.encodeCall(shop.trade, (goldOnB, takes, silver, pays));
        ITokenBridge.Call[] memory calls = oneCall(address(shop), address(goldOnB), data);
        return ITokenBridge.Request(CHAIN_B, address(gold), amount, calls, CHAIN_B, address(silver), 0, BOB);
    }

    function _leg(ITokenBridge.Request memory call) private view returns (Leg memory) {
        return Leg(ALICE, address(bridge), abi.encodeCall(bridge.sendAndCall, (call)));
    }
}

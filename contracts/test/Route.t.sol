// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Executor} from "../src/bridge/Executor.sol";
import {Funds} from "../src/bridge/Funds.sol";
import {Reserve} from "../src/bridge/Reserve.sol";
import {Route} from "../src/bridge/Route.sol";
import {InvariantTest, vm} from "./Vm.sol";

address constant ETHER = address(0);
address constant FUNDER = address(0xf00d);
address constant ALICE = address(0xa11ce);
address constant MALLORY = address(0xbad);
Reserve constant NONE = Reserve(payable(0));

using Funds for address;

function only(address token) pure returns (address[] memory tokens) {
    tokens = new address[](1);
    tokens[0] = token;
}

/// @notice Anybody can mint it, or make each transfer cost its sender or its receiver something.
contract Coin is ERC20("Coin", "COIN") {
    uint8 private _decimals = 18;
    uint256 private _ofSender;
    uint256 private _ofReceiver;

    function mint(address to, uint256 amount) external {
        super._update(address(0), to, amount);
    }

    function charge(uint256 ofSender, uint256 ofReceiver) external {
        (_ofSender, _ofReceiver) = (ofSender, ofReceiver);
    }

    function setDecimals(uint8 decimals_) external {
        _decimals = decimals_;
    }

    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        super._update(from, address(0), _ofSender);
        super._update(to, address(0), _ofReceiver < amount ? _ofReceiver : amount);
    }
}

contract Pool {
    function trade(address sold, uint256 takes, address bought, uint256 pays) external payable {
        if (sold == ETHER) sold.pay(msg.sender, msg.value - takes);
        else IERC20(sold).transferFrom(msg.sender, address(this), takes);
        bought.pay(msg.sender, pays);
    }
}

/// @notice Passes for a reserve or a receiver, and tries one call of its own whenever it is called or paid.
contract Impostor {
    address private _counterpart;
    address private _target;
    bytes private _data;
    bytes public response;

    function plan(address counterpart_, address target, bytes calldata data) external {
        (_counterpart, _target, _data) = (counterpart_, target, data);
    }

    function counterpart(address) external view returns (address) {
        return _counterpart;
    }

    receive() external payable {
        (, response) = _target.call(_data);
    }

    fallback() external payable {
        (, response) = _target.call(_data);
    }
}

/// @notice Two reserves with a fee of 1 %, a pool, and two callers. Each has `START` of its tokens.
abstract contract Reserves {
    uint256 internal constant START = 1_000_000;

    address internal wrappedUsd = address(new Coin());
    address internal usd = address(new Coin());
    address internal wrappedEther = address(new Coin());
    address[4] internal tokens = [wrappedUsd, usd, ETHER, wrappedEther];
    Reserve internal dollars = new Reserve(wrappedUsd, usd, 10_000, FUNDER);
    Reserve internal ethers = new Reserve(wrappedEther, ETHER, 10_000, FUNDER);
    Route internal route = new Route();
    Pool internal pool = new Pool();
    Impostor internal impostor = new Impostor();

    function _open() internal {
        for (uint256 i = 0; i < tokens.length; i++) {
            _give(tokens[i], address(_reserveOf(i)), START);
            _give(tokens[i], address(pool), START);
            _fund(ALICE, i);
            _fund(MALLORY, i);
        }
    }

    function _fund(address user, uint256 token) private {
        _give(tokens[token], user, START);
        if (tokens[token] == ETHER) return;
        vm.prank(user);
        IERC20(tokens[token]).approve(address(route), type(uint256).max);
        vm.prank(user);
        IERC20(tokens[token]).approve(address(_reserveOf(token)), type(uint256).max);
    }

    function _give(address token, address to, uint256 amount) internal {
        if (token == ETHER) vm.deal(to, to.balance + amount);
        else Coin(token).mint(to, amount);
    }

    function _reserveOf(uint256 token) internal view returns (Reserve) {
        return token % 4 < 2 ? dollars : ethers;
    }

    function _worth(Reserve reserve) internal view returns (uint256) {
        (uint256 ofWrapper, uint256 ofLocal) = reserve.stock();
        return ofWrapper + ofLocal;
    }

    function _balances(address account) internal view returns (bytes memory all) {
        for (uint256 i = 0; i < tokens.length; i++) all = abi.encodePacked(all, tokens[i].heldBy(account));
    }

    function _run(address caller, Route.Call memory call) internal returns (bool succeeded, bytes memory response) {
        vm.prank(caller);
        return address(route).call{value: call.token == ETHER ? call.amount : 0}(abi.encodeCall(route.run, (call)));
    }
}

contract RouteTest is Reserves {
    bytes private constant REENTRY = abi.encodeWithSignature("ReentrancyGuardReentrantCall()");

    function setUp() external {
        _open();
    }

    function test_AReserveRoundsItsFeeUpInBothDirections() external {
        vm.assertEq(_exchange(ethers, wrappedEther, 101, ALICE), 99);
        vm.assertEq(_exchange(ethers, ETHER, 100, ALICE), 99);
        vm.assertEq(_exchange(ethers, ETHER, 1, ALICE), 0);
        vm.assertEq(_worth(ethers), 2 * START + 4);
    }

    function test_AReservePaysOnlyForWhatArrivesAndNoFeeOnTop() external {
        Coin(usd).charge(0, 100);
        vm.assertEq(_exchange(dollars, usd, 300, ALICE), 198);
        vm.expectRevert(abi.encodeWithSelector(Reserve.ReturnedTooLittle.selector, 197, 198));
        vm.prank(ALICE);
        dollars.exchange(wrappedUsd, 300, 198, ALICE);
        Coin(usd).charge(1, 0);
        vm.expectPartialRevert(Reserve.TokenTookMore.selector);
        _exchange(dollars, wrappedUsd, 300, ALICE);
    }

    function test_AReserveRefusesOtherTokensMissingEtherLostPaymentsAndReentry() external {
        vm.expectPartialRevert(Reserve.NotInReserve.selector);
        _exchange(dollars, wrappedEther, 100, ALICE);
        vm.expectPartialRevert(Funds.WrongValue.selector);
        ethers.exchange(ETHER, 100, 0, ALICE);
        vm.expectPartialRevert(Reserve.ReceiverCannotSpend.selector);
        _exchange(ethers, wrappedEther, 100, address(0));
        impostor.plan(ETHER, address(ethers), abi.encodeCall(ethers.exchange, (ETHER, 0, 0, ALICE)));
        _exchange(ethers, wrappedEther, 100, address(impostor));
        vm.assertEq(impostor.response(), REENTRY);
    }

    function test_AReserveNeedsTwoExistingTokensWithTheSameDecimals() external {
        Coin(wrappedUsd).setDecimals(6);
        vm.expectRevert(abi.encodeWithSelector(Reserve.DecimalsDiffer.selector, 6, 18));
        this.open(wrappedUsd, ETHER, 0);
        vm.expectPartialRevert(Reserve.NotAToken.selector);
        this.open(ALICE, usd, 0);
        vm.expectPartialRevert(Reserve.BadTerms.selector);
        this.open(usd, usd, 0);
        vm.expectPartialRevert(Reserve.BadTerms.selector);
        this.open(wrappedEther, ETHER, 1_000_000);
    }

    function test_OnlyTheFunderEmptiesAReserveAndARouteThenNamesIt() external {
        vm.expectPartialRevert(Reserve.NotTheFunder.selector);
        ethers.withdraw(only(wrappedEther), 1, ALICE);
        vm.prank(FUNDER);
        ethers.withdraw(only(wrappedEther), type(uint256).max, FUNDER);

        vm.assertEq(wrappedEther.heldBy(FUNDER), START);
        _fails(_sale(990, 500), abi.encodeWithSelector(Reserve.TooLittleStock.selector, ethers, wrappedEther, 495, 0));
    }

    function test_OneCallEmptiesAReserveWhereverAnExchangeHasMovedTheStock() external {
        _exchange(ethers, ETHER, START, ALICE);
        _empty(ethers);

        vm.assertEq(_worth(ethers), 0);
        vm.assertEq(FUNDER.balance + wrappedEther.heldBy(FUNDER), 2 * START + START / 100);
    }

    function test_ATokenWhoseTransfersFailDoesNotLockTheOther() external {
        Coin(usd).charge(type(uint256).max, 0);
        vm.prank(FUNDER);
        dollars.withdraw(only(wrappedUsd), START, FUNDER);

        // Now the other token fails, even for an amount of zero, but the reserve has none of it.
        Coin(usd).charge(0, 0);
        Coin(wrappedUsd).charge(type(uint256).max, 0);
        _empty(dollars);
        vm.assertEq(_balances(FUNDER), abi.encode(START, START, 0, 0));
    }

    function test_ProceedsAndUnspentInputComeBackAsWrappers() external {
        _returns(_sale(790, 500), 495);

        vm.assertEq(_balances(ALICE), abi.encode(START - 1000 + 198, START, START, START + 495));
        vm.assertEq(IERC20(usd).allowance(route.executorOf(ALICE), address(pool)), 0);
    }

    function test_TheOppositeSwapGivesTheTargetRealEther() external {
        bytes memory data = abi.encodeCall(pool.trade, (ETHER, 890, usd, 500));
        _returns(Route.Call(wrappedEther, 1000, ethers, address(pool), data, dollars, wrappedUsd, 495), 495);

        vm.assertEq(_balances(ALICE), abi.encode(START + 495, START, START, START - 1000 + 99));
    }

    function test_AGiftMeetsNoMinimumAndAnEmptyCallFetchesIt() external {
        _give(ETHER, route.executorOf(ALICE), 700);
        Route.Call memory call = _sale(990, 500);
        call.minimum = 496;
        _fails(call, abi.encodeWithSelector(Route.ReturnedTooLittle.selector, 495, 496));

        _returns(Route.Call(ETHER, 0, NONE, address(0), "", NONE, ETHER, 700), 700);
    }

    function test_AGiftNeitherBlocksAPlainExchangeNorMeetsItsMinimum() external {
        _give(wrappedUsd, route.executorOf(ALICE), 2 * START);
        _give(usd, route.executorOf(ALICE), 700);
        Route.Call memory call = Route.Call(wrappedUsd, 1000, dollars, address(0), "", NONE, usd, 991);
        _fails(call, abi.encodeWithSelector(Route.ReturnedTooLittle.selector, 990, 991));
        call.minimum = 990;
        _returns(call, 990);
    }

    function test_AHostileReserveGetsNoOlderBalance() external {
        address executor = route.executorOf(ALICE);
        _give(ETHER, executor, 700);
        impostor.plan(ETHER, MALLORY, "");
        Reserve hostile = Reserve(payable(impostor));
        _returns(Route.Call(wrappedUsd, 1000, dollars, address(0), "", hostile, usd, 0), 990);
        _returns(Route.Call(usd, 0, hostile, address(0), "", hostile, usd, 0), 0);
        vm.assertEq(executor.balance, 700);
    }

    function test_ATargetCanNeitherReenterNorTakeAnOlderBalance() external {
        _give(usd, route.executorOf(ALICE), 700);
        Route.Call memory call = _sale(991, 0);
        _fails(call, abi.encodeWithSignature("ERC20InsufficientAllowance(address,uint256,uint256)", pool, 990, 991));
        (call.target, call.data) = (address(route), abi.encodeCall(route.run, (call)));
        _fails(call, REENTRY);
    }

    function test_ATokenAsTheTargetGivesNoPowerOverAnotherCaller() external {
        Route.Call memory call;
        (call.target, call.data) = (usd, abi.encodeCall(IERC20.transferFrom, (ALICE, MALLORY, 1)));
        (bool succeeded,) = _run(MALLORY, call);
        vm.assertEq(succeeded, false);

        call.data = abi.encodeCall(IERC20.approve, (MALLORY, 5));
        _run(MALLORY, call);
        vm.assertEq(IERC20(usd).allowance(route.executorOf(MALLORY), MALLORY), 5);
        vm.assertEq(IERC20(usd).allowance(route.executorOf(ALICE), MALLORY), 0);
        vm.assertEq(IERC20(usd).allowance(address(route), MALLORY), 0);
    }

    function open(address wrapper, address local, uint256 fee) external {
        new Reserve(wrapper, local, fee, FUNDER);
    }

    function _exchange(Reserve reserve, address token, uint256 amount, address to) private returns (uint256) {
        vm.prank(ALICE);
        return reserve.exchange{value: token == ETHER ? amount : 0}(token, amount, 0, to);
    }

    function _empty(Reserve reserve) private {
        address[] memory both = new address[](2);
        (both[0], both[1]) = (reserve.wrapper(), reserve.local());
        vm.prank(FUNDER);
        reserve.withdraw(both, type(uint256).max, FUNDER);
    }

    function _sale(uint256 takes, uint256 pays) private view returns (Route.Call memory) {
        bytes memory data = abi.encodeCall(pool.trade, (usd, takes, ETHER, pays));
        return Route.Call(wrappedUsd, 1000, dollars, address(pool), data, ethers, wrappedEther, 0);
    }

    function _returns(Route.Call memory call, uint256 amount) private {
        (, bytes memory response) = _run(ALICE, call);
        vm.assertEq(response, abi.encode(amount));
    }

    function _fails(Route.Call memory call, bytes memory reason) private {
        (, bytes memory response) = _run(ALICE, call);
        vm.assertEq(response, reason);
    }
}

/// @notice Alice trades, and her executor holds a gift of each token. Mallory names any target and any reserve.
contract RouteActors is Reserves {
    uint256 private constant GIFT = 777;

    address private immutable _hers;
    bytes private _ofAlice;
    uint256[2] private _leastWorth;

    constructor() {
        _open();
        _hers = route.executorOf(ALICE);
        for (uint256 i = 0; i < tokens.length; i++) _give(tokens[i], _hers, GIFT);
        _ofAlice = _balances(ALICE);
    }

    modifier keepsWorth() {
        _leastWorth = [_worth(dollars), _worth(ethers)];
        _;
    }

    /// @dev Any of her four tokens may be the same as another, and either reserve may be left out.
    function trade(uint8 sold, uint8 bought, uint8 reserves, uint8 amount, uint8 pays) external keepsWorth {
        Route.Call memory call;
        (call.token, call.amount, call.returnToken) = (tokens[sold % 4], amount, tokens[bought % 4]);
        if (reserves & 1 != 0) (call.reserveIn, sold) = (_reserveOf(sold), sold ^ 1);
        if (reserves & 2 != 0) (call.reserveOut, bought) = (_reserveOf(bought), bought ^ 1);
        call.target = address(pool);
        call.data = abi.encodeCall(pool.trade, (tokens[sold % 4], amount / 2, tokens[bought % 4], pays));
        (bool succeeded,) = _run(ALICE, call);
        vm.assertEq(succeeded, true);
        _ofAlice = _balances(ALICE);
    }

    function attack(uint256 seed) external keepsWorth {
        bytes32 dice = keccak256(abi.encode(seed));
        Reserve[4] memory reserves = [NONE, NONE, _reserveOf(uint8(dice[0])), Reserve(payable(impostor))];
        Route.Call memory call;
        (call.token, call.amount, call.returnToken) = (_token(dice[0]), uint8(dice[1]), _token(dice[2]));
        (call.reserveIn, call.reserveOut) = (reserves[uint8(dice[3]) % 4], reserves[uint8(dice[4]) % 4]);
        (call.target, call.data) = _theft(dice[5], _token(dice[6]), dice[7]);
        impostor.plan(_token(dice[8]), call.target, call.data);
        _run(MALLORY, call);
    }

    /// @dev The receiver tries a theft when it gets ether, and the dollar may charge either side of a transfer.
    function exchange(uint8 token, uint8 amount, uint8 charges) external keepsWorth {
        Coin(usd).charge(charges % 3 == 1 ? 5 : 0, charges % 3 == 2 ? 5 : 0);
        address given = tokens[token % 4];
        vm.prank(MALLORY);
        try _reserveOf(token).exchange{value: given == ETHER ? amount : 0}(given, amount, 0, address(impostor)) {}
        catch (bytes memory reason) {
            vm.assertEq(reason, abi.encodeWithSelector(Reserve.TokenTookMore.selector, usd));
        }
        Coin(usd).charge(0, 0);
    }

    function withdraw(uint8 token, uint8 amount) external keepsWorth {
        vm.prank(FUNDER);
        _reserveOf(token).withdraw(only(tokens[token % 4]), amount, FUNDER);
        _leastWorth[token % 4 / 2] -= amount;
    }

    function checkReserves() external view {
        require(_worth(dollars) >= _leastWorth[0] && _worth(ethers) >= _leastWorth[1], "a reserve has lost");
    }

    function checkCallers() external view {
        vm.assertEq(_balances(ALICE), _ofAlice);
        vm.assertEq(_balances(_hers), abi.encode(GIFT, GIFT, GIFT, GIFT));
        vm.assertEq(_balances(address(route)), abi.encode(0, 0, 0, 0));
        for (uint256 i = 0; i < tokens.length; i++) {
            if (tokens[i] == ETHER) continue;
            IERC20 token = IERC20(tokens[i]);
            vm.assertEq(token.allowance(_hers, MALLORY) | token.allowance(address(route), MALLORY), 0);
            vm.assertEq(token.allowance(_hers, address(pool)), 0);
        }
    }

    function _theft(bytes1 kind, address token, bytes1 whom) private view returns (address, bytes memory) {
        address victim = [ALICE, _hers, address(dollars), address(ethers)][uint8(whom) % 4];
        bytes memory approval = abi.encodeCall(IERC20.approve, (MALLORY, type(uint256).max));
        uint256 way = uint8(kind) % 7;
        if (way == 0) return (token, approval);
        if (way == 1) return (token, abi.encodeCall(IERC20.transferFrom, (victim, MALLORY, 9)));
        if (way == 2) return (token, abi.encodeCall(IERC20.transfer, (MALLORY, 9)));
        if (way == 3) return (_hers, abi.encodeCall(Executor.pay, (token, MALLORY, 9)));
        if (way == 4) return (_hers, abi.encodeCall(Executor.run, (IERC20(token), 0, token, approval)));
        if (way == 5) return (victim, abi.encodeCall(Reserve.withdraw, (only(token), 9, MALLORY)));
        return (victim, abi.encodeCall(Reserve.exchange, (token, 9, 0, MALLORY)));
    }

    function _token(bytes1 die) private view returns (address) {
        return tokens[uint8(die) % 4];
    }
}

contract RouteInvariants is InvariantTest {
    function setUp() external {
        target = address(new RouteActors());
    }

    function invariant_NobodyButItsFunderLowersAReservesWorth() external view {
        RouteActors(target).checkReserves();
    }

    function invariant_NoCallGivesPowerOverAnotherCallersTokensAndNothingStaysBehind() external view {
        RouteActors(target).checkCallers();
    }
}

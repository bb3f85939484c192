// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Funds} from "../src/bridge/Funds.sol";
import {ReserveV2} from "../src/bridge/ReserveV2.sol";
import {RemoteAccountV2} from "../src/bridge/RemoteAccountV2.sol";
import {CallRouter} from "../src/calls/CallRouter.sol";
import {OrdersV2} from "../src/orders/OrdersV2.sol";
import {deployApps, OLDER_BRIDGE, OLDER_ORDERS} from "./Apps.sol";
import {InvariantTest, vm} from "./Vm.sol";

address constant ETHER = address(0);
address constant FUNDER = address(0xf00d);
address constant ALICE = address(0xa11ce);
address constant MALLORY = address(0xbad);

using Funds for address;

function only(address token) pure returns (address[] memory tokens) {
    tokens = new address[](1);
    tokens[0] = token;
}

function deployReserve(address wrapper, address local, uint256 fee) returns (ReserveV2) {
    return ReserveV2(payable(vm.deployCode("ReserveV2", abi.encode(wrapper, local, fee, FUNDER))));
}

function deployOrdersAlone() returns (OrdersV2 orders) {
    (orders,) = deployApps(CallRouter(vm.deployCode("CallRouter", abi.encode(1))), OLDER_ORDERS, OLDER_BRIDGE);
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

/// @notice Passes for a wrapped token.
contract WrappedCoin is Coin {
    OrdersV2 public immutable receiverRule;

    constructor(OrdersV2 rule) {
        receiverRule = rule;
    }
}

contract Pool {
    function trade(address sold, uint256 takes, address bought, uint256 pays) external payable {
        tradeFor(sold, takes, bought, pays, msg.sender);
    }

    function tradeFor(address sold, uint256 takes, address bought, uint256 pays, address to) public payable {
        if (sold == ETHER) sold.pay(msg.sender, msg.value - takes);
        else IERC20(sold).transferFrom(msg.sender, address(this), takes);
        bought.pay(to, pays);
    }
}

/// @notice Passes for an app or a receiver, and tries one call of its own whenever it is called or paid.
contract Impostor {
    address private _target;
    bytes private _data;
    bytes public response;

    function plan(address target, bytes calldata data) external {
        (_target, _data) = (target, data);
    }

    receive() external payable {
        (, response) = _target.call(_data);
    }

    fallback() external payable {
        (, response) = _target.call(_data);
    }
}

/// @notice Two reserves with a fee of 1 %, a pool, and two users. Each has `START` of its tokens.
/// @dev This contract plays the bridge for the users' two accounts.
abstract contract Reserves {
    uint256 internal constant START = 1_000_000;

    OrdersV2 internal rule = deployOrdersAlone();
    address internal wrappedUsd = address(new WrappedCoin(rule));
    address internal usd = address(new Coin());
    address internal wrappedEther = address(new WrappedCoin(rule));
    address[4] internal tokens = [wrappedUsd, usd, ETHER, wrappedEther];
    ReserveV2 internal dollars = deployReserve(wrappedUsd, usd, 10_000);
    ReserveV2 internal ethers = deployReserve(wrappedEther, ETHER, 10_000);
    RemoteAccountV2 internal hers = new RemoteAccountV2(0);
    RemoteAccountV2 internal his = new RemoteAccountV2(0);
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
        IERC20(tokens[token]).approve(address(_reserveOf(token)), type(uint256).max);
    }

    function _give(address token, address to, uint256 amount) internal {
        if (token == ETHER) vm.deal(to, to.balance + amount);
        else Coin(token).mint(to, amount);
    }

    function _reserveOf(uint256 token) internal view returns (ReserveV2) {
        return token % 4 < 2 ? dollars : ethers;
    }

    function _worth(ReserveV2 reserve) internal view returns (uint256) {
        (uint256 ofWrapper, uint256 ofLocal) = reserve.stock();
        return ofWrapper + ofLocal;
    }

    function _balances(address account) internal view returns (bytes memory all) {
        for (uint256 i = 0; i < tokens.length; i++) all = abi.encodePacked(all, tokens[i].heldBy(account));
    }

    /// @dev Delivers tokens to an account, and has it run a list of calls.
    function _run(RemoteAccountV2 account, address token, uint256 amount, bytes memory calls)
        internal
        returns (bool succeeded, bytes memory response)
    {
        uint256 older = token.heldBy(address(account));
        _give(token, address(account), amount);
        return address(account).call(abi.encodeCall(account.run, (token, older, calls)));
    }

    /// @dev Packs a call that is offered all that the list has gained of a token.
    function _withAll(address to, address token, uint16 offset, bytes memory data)
        internal
        pure
        returns (bytes memory)
    {
        return abi.encodePacked(to, token, offset, uint8(1), uint16(data.length), data);
    }

    function _through(ReserveV2 reserve, address token) internal view returns (bytes memory) {
        return _withAll(address(reserve), token, 36, abi.encodeCall(reserve.exchange, (token, 0, 0, address(hers))));
    }
}

contract ReserveAndAccountTest is Reserves {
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
        vm.expectRevert(abi.encodeWithSelector(ReserveV2.ReturnedTooLittle.selector, 197, 198));
        vm.prank(ALICE);
        dollars.exchange(wrappedUsd, 300, 198, ALICE);
        Coin(usd).charge(1, 0);
        vm.expectPartialRevert(ReserveV2.TokenTookMore.selector);
        _exchange(dollars, wrappedUsd, 300, ALICE);
    }

    function test_AReserveRefusesOtherTokensMissingEtherLostPaymentsAndReentry() external {
        vm.expectPartialRevert(ReserveV2.NotInReserve.selector);
        _exchange(dollars, wrappedEther, 100, ALICE);
        vm.expectPartialRevert(Funds.WrongValue.selector);
        ethers.exchange(ETHER, 100, 0, ALICE);
        vm.expectPartialRevert(ReserveV2.ReceiverCannotSpend.selector);
        _exchange(ethers, wrappedEther, 100, address(0));
        vm.expectPartialRevert(ReserveV2.ReceiverCannotSpend.selector);
        _exchange(dollars, wrappedUsd, 100, usd);
        impostor.plan(address(ethers), abi.encodeCall(ethers.exchange, (ETHER, 0, 0, ALICE)));
        _exchange(ethers, wrappedEther, 100, address(impostor));
        vm.assertEq(impostor.response(), REENTRY);
    }

    function test_AReserveNeedsTwoExistingTokensWithTheSameDecimals() external {
        Coin(wrappedUsd).setDecimals(6);
        vm.expectRevert(abi.encodeWithSelector(ReserveV2.DecimalsDiffer.selector, 6, 18));
        this.open(wrappedUsd, ETHER, 0);
        vm.expectPartialRevert(ReserveV2.NotAToken.selector);
        this.open(ALICE, usd, 0);
        vm.expectPartialRevert(ReserveV2.BadTerms.selector);
        this.open(usd, usd, 0);
        vm.expectPartialRevert(ReserveV2.BadTerms.selector);
        this.open(wrappedEther, ETHER, 1_000_000);
        vm.expectRevert(abi.encodeWithSelector(ReserveV2.NotAWrapper.selector, usd));
        this.open(usd, ETHER, 0);
    }

    function test_OnlyTheFunderEmptiesAReserveAndACallThenNamesIt() external {
        vm.expectPartialRevert(ReserveV2.NotTheFunder.selector);
        ethers.withdraw(only(wrappedEther), 1, ALICE);
        vm.prank(FUNDER);
        ethers.withdraw(only(wrappedEther), type(uint256).max, FUNDER);

        vm.assertEq(wrappedEther.heldBy(FUNDER), START);
        bytes4 tooLittle = ReserveV2.TooLittleStock.selector;
        _fails(_sale(990, 500), abi.encodeWithSelector(tooLittle, ethers, wrappedEther, 495, 0));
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

    function test_EachCallUsesWhatTheOneBeforeHasProduced() external {
        (, bytes memory response) = _run(hers, wrappedUsd, 1000, _sale(790, 500));

        vm.assertEq(response, abi.encode(abi.encode(495)));
        vm.assertEq(_balances(address(hers)), abi.encode(0, 200, 0, 495));
        vm.assertEq(IERC20(usd).allowance(address(hers), address(pool)), 0);
    }

    function test_OlderBalancesAreOfferedOnlyByAnExactAmount() external {
        for (uint256 i = 0; i < tokens.length; i++) _give(tokens[i], address(hers), 700);
        bytes memory tooMuch = "ERC20InsufficientAllowance(address,uint256,uint256)";
        _fails(_sale(991, 0), abi.encodeWithSignature(string(tooMuch), pool, 990, 991));
        
        _run(hers, wrappedUsd, 1000, _sale(990, 500));
        vm.assertEq(_balances(address(hers)), abi.encode(1700, 700, 700, 1195));

        bytes memory data = abi.encodeCall(ethers.exchange, (ETHER, 0, 0, ALICE));
        _run(hers, ETHER, 0, abi.encodePacked(ethers, ETHER, uint16(36), uint8(2), uint16(132), uint256(600), data));
        vm.assertEq(address(hers).balance, 100);
        vm.assertEq(wrappedEther.heldBy(ALICE), START + 594);
    }

    function testFuzz_AMalformedListRevertsOrMovesNothing(bytes calldata calls) external {
        _run(hers, usd, 5, calls);

        vm.assertEq(_balances(address(hers)), abi.encode(0, 5, 0, 0));
    }

    function open(address wrapper, address local, uint256 fee) external {
        new ReserveV2(wrapper, local, fee, FUNDER);
    }

    function _exchange(ReserveV2 reserve, address token, uint256 amount, address to) private returns (uint256) {
        vm.prank(ALICE);
        return reserve.exchange{value: token == ETHER ? amount : 0}(token, amount, 0, to);
    }

    function _empty(ReserveV2 reserve) private {
        address[] memory both = new address[](2);
        (both[0], both[1]) = (reserve.wrapper(), reserve.local());
        vm.prank(FUNDER);
        reserve.withdraw(both, type(uint256).max, FUNDER);
    }

    function _sale(uint256 takes, uint256 pays) private view returns (bytes memory) {
        bytes memory trade = _withAll(address(pool), usd, 0, abi.encodeCall(pool.trade, (usd, takes, ETHER, pays)));
        return bytes.concat(_through(dollars, wrappedUsd), trade, _through(ethers, ETHER));
    }

    function _fails(bytes memory calls, bytes memory reason) private {
        (, bytes memory response) = _run(hers, wrappedUsd, 1000, calls);
        vm.assertEq(response, reason);
    }
}

/// @notice Alice trades, also with a hostile app, and keeps savings in her account. Mallory makes any calls.
contract AccountActors is Reserves {
    uint256 private constant SAVINGS = 777;

    bytes private _ofAlice;
    uint256[2] private _leastWorth;

    constructor() {
        _open();
        for (uint256 i = 0; i < tokens.length; i++) _give(tokens[i], address(hers), SAVINGS);
        _ofAlice = _balances(ALICE);
    }

    modifier keepsWorth() {
        _leastWorth = [_worth(dollars), _worth(ethers)];
        _;
    }

    /// @dev Any of her four tokens may be the same as another, and either reserve may be left out. The hostile app is
    /// offered what is left, and tries a theft. What the list has gained then goes home.
    function trade(uint8 sold, uint8 bought, uint8 reserves, uint8 amount, bytes32 dice) external keepsWorth {
        address input = tokens[sold % 4];
        bytes memory calls = reserves & 1 == 0 ? bytes("") : _through(_reserveOf(sold), input);
        address spent = tokens[(sold ^ reserves & 1) % 4];
        bytes memory data = abi.encodeCall(pool.trade, (spent, amount / 2, tokens[bought % 4], uint8(dice[0])));
        calls = bytes.concat(calls, _withAll(address(pool), spent, 0, data));
        if (reserves & 2 != 0) calls = bytes.concat(calls, _through(_reserveOf(bought), tokens[bought % 4]));
        _plan(dice);
        (bool succeeded,) = _run(hers, input, amount, bytes.concat(calls, _withAll(address(impostor), spent, 0, "")));
        vm.assertEq(succeeded, true);
        for (uint256 i = 0; i < tokens.length; i++) {
            hers.pay(tokens[i], ALICE, tokens[i].heldBy(address(hers)) - SAVINGS);
        }
        _ofAlice = _balances(ALICE);
    }

    function attack(uint256 seed) external keepsWorth {
        bytes32 dice = keccak256(abi.encode(seed));
        (address target, bytes memory data) = _plan(dice);
        bytes memory calls = _withAll(address(impostor), _token(dice[2]), 0, "");
        _run(his, _token(dice[0]), uint8(dice[1]), bytes.concat(calls, _withAll(target, _token(dice[3]), 0, data)));
    }

    function _plan(bytes32 dice) private returns (address target, bytes memory data) {
        (target, data) = _theft(dice[5], _token(dice[6]), dice[7]);
        impostor.plan(target, data);
    }

    /// @dev The receiver tries a theft when it gets ether, and the dollar may charge either side of a transfer.
    function exchange(uint8 token, uint8 amount, uint8 charges) external keepsWorth {
        Coin(usd).charge(charges % 3 == 1 ? 5 : 0, charges % 3 == 2 ? 5 : 0);
        address given = tokens[token % 4];
        vm.prank(MALLORY);
        try _reserveOf(token).exchange{value: given == ETHER ? amount : 0}(given, amount, 0, address(impostor)) {}
        catch (bytes memory reason) {
            vm.assertEq(reason, abi.encodeWithSelector(ReserveV2.TokenTookMore.selector, usd));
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
        vm.assertEq(_balances(address(hers)), abi.encode(SAVINGS, SAVINGS, SAVINGS, SAVINGS));
        for (uint256 i = 0; i < tokens.length; i++) {
            if (tokens[i] == ETHER) continue;
            IERC20 token = IERC20(tokens[i]);
            vm.assertEq(token.allowance(address(hers), MALLORY) | token.allowance(address(hers), address(pool)), 0);
            vm.assertEq(token.allowance(address(hers), address(impostor)), 0);
        }
    }

    function _theft(bytes1 kind, address token, bytes1 whom) private view returns (address, bytes memory) {
        address victim = [ALICE, address(hers), address(dollars), address(ethers)][uint8(whom) % 4];
        bytes memory approval = abi.encodeCall(IERC20.approve, (MALLORY, type(uint256).max));
        uint256 way = uint8(kind) % 7;
        if (way == 0) return (token, approval);
        if (way == 1) return (token, abi.encodeCall(IERC20.transferFrom, (victim, MALLORY, 9)));
        if (way == 2) return (token, abi.encodeCall(IERC20.transfer, (MALLORY, 9)));
        if (way == 3) return (address(hers), abi.encodeCall(hers.pay, (token, MALLORY, 9)));
        if (way == 4) return (address(hers), abi.encodeCall(hers.run, (token, 0, _withAll(token, ETHER, 0, approval))));
        if (way == 5) return (victim, abi.encodeCall(ReserveV2.withdraw, (only(token), 9, MALLORY)));
        return (victim, abi.encodeCall(ReserveV2.exchange, (token, 9, 0, MALLORY)));
    }

    function _token(bytes1 die) private view returns (address) {
        return tokens[uint8(die) % 4];
    }
}

contract AccountInvariants is InvariantTest {
    function setUp() external {
        target = address(new AccountActors());
    }

    function invariant_NobodyButItsFunderLowersAReservesWorth() external view {
        AccountActors(target).checkReserves();
    }

    function invariant_NoCallGivesPowerOverAnotherUsersTokensOrAccount() external view {
        AccountActors(target).checkCallers();
    }
}

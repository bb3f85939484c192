// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {CrosschainToken} from "../src/bridge/CrosschainToken.sol";
import {Erc7786Adapter} from "../src/calls/Erc7786Adapter.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {deployToken} from "./Apps.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

/// @notice Two users move one token both ways, by transfers and by orders whose relayer may cheat.
/// forge-config: default.isolate = true
contract OrdersAndTransfersTest is SignedOrders {
    enum Kind {
        Transfer,
        Order,
        ReplayedOrder,
        UncheckedOrder,
        OrderServedTwice,
        OrderNeverServed
    }

    /// @param from 0 stands for rollup A, and 1 for B
    /// @param amount the most that an order permits
    struct Step {
        Kind kind;
        uint256 user;
        uint256 from;
        uint256 amount;
        uint256 sent;
        uint256 fee;
        uint256 atLeast;
    }

    uint256 private constant FUNDS = 200;
    uint256 private constant LIMIT = 100;

    uint256[2] private chains = [CHAIN_A, CHAIN_B];
    address[2] private users = [vm.addr(1), vm.addr(2)];
    CrosschainToken[2] private tokens;

    /// @dev The model holds the balances of both users and the fees, for each rollup.
    struct Model {
        uint256[2][2] balances;
        uint256[2] fees;
        int256 fromAToB;
    }

    function setUp() external {
        _deployOrders();
        address adapter = address(new Erc7786Adapter(router));
        for (uint256 i = 0; i < 2; i++) tokens[i] = deployToken(adapter, address(this), 2 * FUNDS, orders);
        for (uint256 i = 0; i < 2; i++) {
            tokens[i].setPeer(chains[1 - i], address(tokens[1 - i]), LIMIT, type(uint256).max);
            for (uint256 user = 0; user < 2; user++) {
                tokens[i].transfer(users[user], FUNDS);
                vm.prank(users[user]);
                tokens[i].approve(address(permit2), type(uint256).max);
            }
        }
    }

    /// forge-config: default.fuzz.runs = 24
    function testFuzz_burntEqualsMintedAndNobodyLosesMoreThanTheySigned(uint256 seed) external {
        Model memory model;
        model.balances = [[FUNDS, FUNDS], [FUNDS, FUNDS]];
        for (uint256 nonce = 0; nonce < 12; nonce++) {
            Step memory step = _step(keccak256(abi.encode(seed, nonce)));
            vm.assertEq(_commits(step, nonce), _apply(model, step));
            if (step.kind == Kind.ReplayedOrder) vm.assertEq(_commits(step, nonce), false);

            vm.assertEq(tokens[0].totalSupply() + tokens[1].totalSupply(), 4 * FUNDS);
            for (uint256 i = 0; i < 2; i++) {
                vm.assertEq(tokens[i].balanceOf(users[0]), model.balances[i][0]);
                vm.assertEq(tokens[i].balanceOf(users[1]), model.balances[i][1]);
                vm.assertEq(tokens[i].balanceOf(RELAYER), model.fees[i]);
                vm.assertEq(tokens[i].totalSupply(), model.balances[i][0] + model.balances[i][1] + model.fees[i]);
            }
        }
    }

    /// @dev Two steps in three are honest.
    function _step(bytes32 dice) private pure returns (Step memory step) {
        step.kind = Kind(uint8(dice[0]) % 9 % 6);
        (step.user, step.from) = (uint8(dice[1]) % 2, uint8(dice[2]) % 2);
        (step.amount, step.sent, step.atLeast) = (uint8(dice[3]), uint8(dice[4]) / 2, uint8(dice[5]) / 8 + 1);
        step.fee = step.kind == Kind.Transfer ? 0 : uint8(dice[6]) / 16;
    }

    /// @dev Returns whether the step must commit, and if so changes the model.
    function _apply(Model memory model, Step memory step) private pure returns (bool) {
        uint256 balance = model.balances[step.from][step.user];
        int256 net = model.fromAToB + (step.from == 0 ? int256(step.sent) : -int256(step.sent));
        if (step.kind > Kind.ReplayedOrder || net > int256(LIMIT) || -net > int256(LIMIT)) return false;
        bool allowed = step.kind == Kind.Transfer
            ? step.sent <= balance
            : step.amount <= balance && step.sent + step.fee <= step.amount && step.sent >= step.atLeast;
        if (!allowed) return false;
        model.balances[step.from][step.user] -= step.sent + step.fee;
        model.balances[1 - step.from][step.user] += step.sent;
        model.fees[step.from] += step.fee;
        model.fromAToB = net;
        return true;
    }

    function _commits(Step memory step, uint256 nonce) private returns (bool commits) {
        Leg memory first = _firstLeg(step, nonce);
        uint256 calls = step.kind == Kind.OrderServedTwice ? 2 : step.kind == Kind.OrderNeverServed ? 0 : 1;
        bool checks = step.kind != Kind.Transfer && step.kind != Kind.UncheckedOrder;
        Leg memory second = checks ? _check(chains[step.from], calls) : _serve(chains[step.from], calls);
        (commits,,) = step.from == 0 ? _xt(first, second) : _xt(second, first);
    }

    function _firstLeg(Step memory step, uint256 nonce) private returns (Leg memory) {
        (address token, uint256 to) = (address(tokens[step.from]), 1 - step.from);
        bytes memory receiver = InteroperableAddress.formatEvmV1(chains[to], users[step.user]);
        bytes memory data = abi.encodeCall(tokens[0].crosschainTransfer, (receiver, step.sent));
        if (step.kind == Kind.Transfer) return Leg(users[step.user], token, data);

        Signed memory it;
        it.user = users[step.user];
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(token, step.amount), nonce, 1e18);
        address wanted = address(tokens[to]);
        it.order = IOrders.Order(token, data, it.user, chains[to], wanted, step.atLeast, RELAYER, step.fee, false);
        vm.chainId(chains[step.from]);
        return _execute(_sign(it, step.user + 1));
    }
}

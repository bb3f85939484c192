// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Executor} from "./Executor.sol";
import {Funds} from "./Funds.sol";
import {Reserve} from "./Reserve.sol";

/// @title Lets the bridge's `sendAndCall` call a contract that does not accept wrapped tokens.
/// @notice It swaps the bridged tokens at a reserve (a 1:1 exchange contract), calls the target contract, swaps the
/// proceeds at another reserve, and pays its caller. It has the same address on every rollup, has no owner and keeps
/// nothing. See docs/apps/routes.md.
/// @dev Users give this contract allowances, so it must never make a user-chosen call itself: that call could be a
/// `transferFrom` of another user's tokens. A per-user executor contract holds the tokens and makes those calls.
contract Route is ReentrancyGuardTransient {
    using Funds for address;

    /// @notice A contract call with an optional token exchange before and after it. All addresses are on this rollup.
    /// As a token, the zero address stands for ether.
    /// @param token the token that the caller pays, by allowance or as the call's value
    /// @param reserveIn the contract that exchanges `token` before the call; the zero address skips this step
    /// @param target the contract to call, with an allowance or ether. It must pay the proceeds to
    /// `executorOf(caller)`. The zero address skips the call. A zero target and a zero `amount` withdraw that
    /// executor's `returnToken`
    /// @param reserveOut the contract that exchanges the proceeds for `returnToken`; the zero address skips this step
    /// @param minimum the caller must get at least this much of `returnToken`
    struct Call {
        address token;
        uint256 amount;
        Reserve reserveIn;
        address target;
        bytes data;
        Reserve reserveOut;
        address returnToken;
        uint256 minimum;
    }

    /// @dev A snapshot of the token balance of a user's executor contract, taken before a route runs. Only the increase
    /// over the snapshot counts as proceeds, so that leftover or donated tokens cannot affect the outcome.
    struct Holding {
        Executor executor;
        address token;
        uint256 older;
    }

    /// @notice The caller would receive fewer tokens than the minimum that it specified.
    error ReturnedTooLittle(uint256 returned, uint256 minimum);

    address private immutable _executorCode = address(new Executor());

    /// @notice Swaps the caller's tokens at a 1:1 exchange contract, calls the target contract with the output, and
    /// swaps the proceeds at a second one. Input that the target leaves unspent is swapped back, for a second fee, and
    /// refunded. If the target's input and output are the same token, unspent input counts as proceeds instead.
    /// @return returned the amount of `returnToken` that the caller received
    // slither-disable-next-line reentrancy-balance,unused-return: nonReentrant protects the balance checks.
    function run(Call calldata call) external payable nonReentrant returns (uint256 returned) {
        Executor executor = Executor(payable(executorOf(msg.sender)));
        if (address(executor).code.length == 0) Clones.cloneDeterministic(_executorCode, _salt(msg.sender));
        Holding memory input = _holding(executor, call.token);
        Holding memory spent = _holding(executor, _counterpart(call.reserveIn, call.token));
        Holding memory earned = _holding(executor, _counterpart(call.reserveOut, call.returnToken));
        Holding memory output = _holding(executor, call.returnToken);
        if (call.target == address(0) && call.amount == 0) output.older = 0;

        call.token.collect(address(executor), call.amount);
        _exchange(call.reserveIn, input);
        if (call.target != address(0)) executor.run(IERC20(spent.token), _added(spent), call.target, call.data);
        _exchange(call.reserveOut, earned);
        returned = _payCaller(output);
        require(returned >= call.minimum, ReturnedTooLittle(returned, call.minimum));
        _exchange(call.reserveIn, spent);
        _payCaller(input);
    }

    /// @notice Returns the per-user contract that makes `caller`'s calls and must receive their proceeds. Only `caller`
    /// controls it.
    function executorOf(address caller) public view returns (address) {
        return Clones.predictDeterministicAddress(_executorCode, _salt(caller));
    }

    function _exchange(Reserve reserve, Holding memory holding) private {
        uint256 amount = address(reserve) == address(0) ? 0 : _added(holding);
        if (amount == 0) return;
        bytes memory data = abi.encodeCall(Reserve.exchange, (holding.token, amount, 0, address(holding.executor)));
        // slither-disable-next-line unused-return: the exchange's output is measured as a balance change instead.
        holding.executor.run(IERC20(holding.token), amount, address(reserve), data);
    }

    /// @dev Pays `msg.sender` what its executor contract has gained of one token during the route. Returns the amount
    /// that arrived, which is less for a fee-on-transfer token.
    function _payCaller(Holding memory holding) private returns (uint256) {
        uint256 amount = _added(holding);
        if (amount == 0) return 0;
        uint256 before = holding.token.heldBy(msg.sender);
        holding.executor.pay(holding.token, msg.sender, amount);
        return holding.token == Funds.ETHER ? amount : Math.saturatingSub(holding.token.heldBy(msg.sender), before);
    }

    function _holding(Executor executor, address token) private view returns (Holding memory) {
        return Holding(executor, token, token.heldBy(address(executor)));
    }

    function _added(Holding memory holding) private view returns (uint256) {
        return Math.saturatingSub(holding.token.heldBy(address(holding.executor)), holding.older);
    }

    function _counterpart(Reserve reserve, address token) private view returns (address) {
        return address(reserve) == address(0) ? token : reserve.counterpart(token);
    }

    function _salt(address caller) private pure returns (bytes32) {
        return bytes32(uint256(uint160(caller)));
    }
}

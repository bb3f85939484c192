// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Funds} from "../bridge/Funds.sol";
import {IOrders} from "./IOrders.sol";

/// @title Holds funds for `OrdersV2`, which alone commands it. One clone for each user calls that user's apps, and one
/// for each on-chain order is that order's escrow.
/// @dev All users' permits and allowances name `OrdersV2` as the spender. If it called apps itself, an order could
/// spend any of them.
contract OrderExecutor {
    error NotOrders(address caller);

    bytes32 private constant TRUE = bytes32(uint256(1));

    address private immutable _orders = msg.sender;

    modifier onlyOrders() {
        require(msg.sender == _orders, NotOrders(msg.sender));
        _;
    }

    receive() external payable {}

    /// @notice Calls an app. Offers ether as the call's value, and a token by an allowance for this call.
    function run(address token, uint256 amount, address app, bytes calldata data)
        external
        onlyOrders
        returns (bytes memory result)
    {
        if (token == Funds.ETHER) return Address.functionCallWithValue(app, data, amount);
        // USDT refuses to change an allowance that is not zero, so reset it if the first attempt fails.
        if (amount == 0 || !_tryApprove(token, app, amount)) {
            _resetAllowance(token, app);
            if (amount > 0) _callToken(token, abi.encodeCall(IERC20.approve, (app, amount)));
        }
        result = Address.functionCall(app, data);
        _resetAllowance(token, app);
    }

    /// @notice Makes a call that may fail, and returns its outcome.
    // slither-disable-next-line missing-zero-check: a call of the zero address has no effect.
    function tryCall(address target, bytes calldata data) external onlyOrders returns (bool, bytes memory) {
        return target.call(data);
    }

    function pay(address token, address to, uint256 amount) external onlyOrders {
        if (token == Funds.ETHER) Address.sendValue(payable(to), amount);
        else _callToken(token, abi.encodeCall(IERC20.transfer, (to, amount)));
    }

    function _tryApprove(address token, address app, uint256 amount) private returns (bool) {
        // slither-disable-next-line unused-return: the first word is the whole result.
        (bool succeeded, bytes32 word,) =
            LowLevelCall.callReturn64Bytes(token, abi.encodeCall(IERC20.approve, (app, amount)));
        return succeeded && (LowLevelCall.returnDataSize() == 0 || word == TRUE);
    }

    /// @dev Sets an allowance to zero, but only if it is not, because BNB rejects approving zero.
    function _resetAllowance(address token, address app) private {
        if (IERC20(token).allowance(address(this), app) > 0) {
            _callToken(token, abi.encodeCall(IERC20.approve, (app, 0)));
        }
    }

    /// @dev Calls an ERC-20 function. Accepts an empty result, since tokens such as USDT return nothing.
    function _callToken(address token, bytes memory data) private {
        bytes memory response = Address.functionCall(token, data);
        require(response.length == 0 || bytes32(response) == TRUE, IOrders.TokenRefused(token));
    }
}

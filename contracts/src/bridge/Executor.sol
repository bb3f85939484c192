// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Funds} from "./Funds.sol";

/// @title Holds one user's tokens and calls contracts with them. The token bridge and `Route` clone it per user.
/// @dev The bridge and `Route` can move all users' tokens, so they must never call a user-chosen contract themselves.
/// Unlike OpenZeppelin's similar RelayedCall, this contract can receive ether. The zero address stands for ether.
contract Executor {
    error NotTheCreator(address caller);

    address private immutable _creator = msg.sender;

    modifier onlyCreator() {
        require(msg.sender == _creator, NotTheCreator(msg.sender));
        _;
    }

    receive() external payable {}

    /// @notice Calls a target contract with `amount` of ether, or with a token allowance that lasts for the call.
    function run(IERC20 token, uint256 amount, address target, bytes calldata data)
        external
        onlyCreator
        returns (bytes memory result)
    {
        if (address(token) == address(0) || amount == 0) return Address.functionCallWithValue(target, data, amount);
        SafeERC20.forceApprove(token, target, amount);
        result = Address.functionCall(target, data);
        if (token.allowance(address(this), target) > 0) SafeERC20.forceApprove(token, target, 0);
    }

    function pay(address token, address to, uint256 amount) external onlyCreator {
        Funds.pay(token, to, amount);
    }
}

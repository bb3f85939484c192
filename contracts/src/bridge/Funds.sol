// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title Helpers that handle ERC-20 tokens and ether alike. The zero address stands for ether.
library Funds {
    address internal constant ETHER = address(0);

    /// @notice `msg.value` must equal the amount when paying in ether, and be zero for any other token.
    error WrongValue(uint256 value, uint256 expected);

    function heldBy(address token, address account) internal view returns (uint256) {
        return token == ETHER ? account.balance : IERC20(token).balanceOf(account);
    }

    function pay(address token, address to, uint256 amount) internal {
        if (token == ETHER) Address.sendValue(payable(to), amount);
        else SafeERC20.safeTransfer(IERC20(token), to, amount);
    }

    /// @dev Collects the caller's tokens with `transferFrom`, or the ether in `msg.value`.
    // slither-disable-next-line msg-value-in-nonpayable: only payable functions call this library function.
    function collect(address token, address to, uint256 amount) internal {
        uint256 value = token == ETHER ? amount : 0;
        require(msg.value == value, WrongValue(msg.value, value));
        if (amount == 0) return;
        if (token != ETHER) SafeERC20.safeTransferFrom(IERC20(token), msg.sender, to, amount);
        else if (to != address(this)) Address.sendValue(payable(to), amount);
    }
}

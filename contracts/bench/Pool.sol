// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// Pays for what its owner has taken in. The price rises with each swap.
contract Pool is Ownable {
    error BelowMinimum(uint256 amountOut, uint256 minOut);

    IERC20 public immutable token;
    uint256 public reserveIn = 10_000e18;

    constructor(IERC20 token_) Ownable(msg.sender) {
        token = token_;
    }

    function payOut(uint256 amountIn, uint256 minOut, address to) external onlyOwner returns (uint256 amountOut) {
        reserveIn += amountIn;
        amountOut = token.balanceOf(address(this)) * amountIn / reserveIn;
        require(amountOut >= minOut, BelowMinimum(amountOut, minOut));
        SafeERC20.safeTransfer(token, to, amountOut);
    }
}

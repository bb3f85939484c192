// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Pool} from "./Pool.sol";

/// Takes the user's tokens on one rollup, and has the pool pay on the other.
contract Swap {
    IERC20 public immutable token;
    Pool public immutable pool;

    constructor(IERC20 token_, Pool pool_) {
        (token, pool) = (token_, pool_);
    }

    function swap(uint256 amountIn, uint256 minOut, address to) external returns (uint256) {
        SafeERC20.safeTransferFrom(token, msg.sender, address(this), amountIn);
        return pool.payOut(amountIn, minOut, to);
    }
}

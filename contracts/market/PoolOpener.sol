// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IUniswap} from "./IUniswap.sol";

/// @title Creates a Uniswap v3 pool for the demo tokens gold and silver.
contract PoolOpener {
    /// @dev The pool's fee tier, 0.3 %. `LAST_TICK` is the highest usable tick of that tier.
    uint24 private constant FEE = 3000;
    int24 private constant LAST_TICK = 887_220;

    IUniswap public immutable pool;
    IERC20 private immutable _gold;
    IERC20 private immutable _silver;

    /// @dev Initializes the pool at a price of 1:1.
    constructor(IUniswap factory, IERC20 gold, IERC20 silver) {
        _gold = gold;
        _silver = silver;
        pool = factory.createPool(address(gold), address(silver), FEE);
        pool.initialize(1 << 96);
    }

    /// @notice Permanently adds all its gold and as much silver as full-range liquidity. Call it before the first
    /// trade.
    function fillPool() external {
        pool.mint(address(this), -LAST_TICK, LAST_TICK, uint128(_gold.balanceOf(address(this))), "");
    }

    function uniswapV3MintCallback(uint256 first, uint256 second, bytes calldata) external {
        bool goldIsFirst = address(_gold) < address(_silver);
        _gold.transfer(address(pool), goldIsFirst ? first : second);
        _silver.transfer(address(pool), goldIsFirst ? second : first);
    }
}

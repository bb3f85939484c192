// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Rollups} from "@superblock/sdk/forge/Rollups.sol";
import {Arbitrage, IERC20, ISwapRouter} from "../contracts/Arbitrage.sol";
import {Token} from "../contracts/Token.sol";

/// Trades as Uniswap's router does, but at a price that the test sets.
contract Dealer {
    uint256 percent = 100;

    function pay(uint256 percent_) external {
        percent = percent_;
    }

    function exactInputSingle(ISwapRouter.ExactInputSingleParams calldata sale) external returns (uint256 paid) {
        paid = sale.amountIn * percent / 100;
        IERC20(sale.tokenIn).transferFrom(msg.sender, address(this), sale.amountIn);
        IERC20(sale.tokenOut).transfer(sale.recipient, paid);
    }
}

contract ArbitrageTest is Rollups {
    address constant USER = address(0xA11CE);

    Arbitrage.Market copper;
    Arbitrage.Market silver;
    Arbitrage arbitrage;

    function setUp() public {
        (uint256 a, uint256 b) = addDevnet();
        silver = open(b, "SILVER");
        copper = open(a, "COPPER");
        arbitrage = new Arbitrage(bridge, copper, silver);
    }

    function testKeepsTheDifference() public {
        Dealer(copper.uniswap).pay(110);
        xt(USER, address(arbitrage), abi.encodeCall(arbitrage.run, (100)));

        assert(IERC20(copper.token).balanceOf(USER) == 10);
        on(silver.chainId);
        assert(IERC20(silver.token).balanceOf(silver.uniswap) == 900);
    }

    function testALossUndoesTheSaleOnTheOtherRollup() public {
        Dealer(copper.uniswap).pay(90);
        (bool commits, bytes memory reason) = tryXt(USER, address(arbitrage), 0, abi.encodeCall(arbitrage.run, (100)));

        assert(!commits && bytes4(reason) == Arbitrage.NoProfit.selector);
        on(silver.chainId);
        assert(IERC20(silver.token).balanceOf(silver.uniswap) == 1000);
    }

    function open(uint256 chainId, string memory name) private returns (Arbitrage.Market memory market) {
        on(chainId);
        market = Arbitrage.Market(chainId, address(new Token(name)), address(new Dealer()));
        IERC20(market.token).transfer(market.uniswap, 1000);
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Rollups} from "@superblock/sdk/forge/Rollups.sol";
import {Arbitrage, IERC20, ISwapRouter, ITokenBridge} from "../contracts/Arbitrage.sol";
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
    /// A token at its home, and the dealer there.
    struct Market {
        uint256 chainId;
        address token;
        address dealer;
    }

    address constant USER = address(0xA11CE);

    Market copper;
    Market silver;
    Arbitrage arbitrage;

    function setUp() public {
        (uint256 a, uint256 b) = addDevnet();
        silver = open(b, "SILVER");
        copper = open(a, "COPPER");
        arbitrage = new Arbitrage(bridge, copper.token, ISwapRouter(copper.dealer));
        arbitrage.transferOwnership(USER);
    }

    function testKeepsTheDifference() public {
        Dealer(copper.dealer).pay(110);
        xt(USER, address(arbitrage), run(100));

        assert(IERC20(copper.token).balanceOf(USER) == 10);
        on(silver.chainId);
        assert(IERC20(silver.token).balanceOf(silver.dealer) == 900);
    }

    function testALossUndoesTheSaleOnTheOtherRollup() public {
        Dealer(copper.dealer).pay(90);
        (bool commits, bytes memory reason) = tryXt(USER, address(arbitrage), 0, run(100));

        assert(!commits && bytes4(reason) == Arbitrage.NoProfit.selector);
        on(silver.chainId);
        assert(IERC20(silver.token).balanceOf(silver.dealer) == 1000);
    }

    /// Encodes a run with the route that the recipe builds with the SDK.
    function run(uint256 amount) private view returns (bytes memory) {
        address sold = bridge.wrapperOf(copper.chainId, copper.token);
        address account = bridge.accountOf(copper.chainId, address(arbitrage));
        bytes memory data = abi.encodeCall(
            Dealer.exactInputSingle, ISwapRouter.ExactInputSingleParams(sold, silver.token, 0, account, 0, amount, 0, 0)
        );
        ITokenBridge.Call[] memory calls = new ITokenBridge.Call[](1);
        calls[0] = ITokenBridge.Call({target: silver.dealer, token: sold, amount: amount, amountAt: 0, data: data});
        return abi.encodeCall(arbitrage.run, ITokenBridge.Request({
            chainId: silver.chainId, token: copper.token, amount: amount, calls: calls,
            returnHome: silver.chainId, returnToken: silver.token, minimum: 1, receiver: address(arbitrage)
        }));
    }

    function open(uint256 chainId, string memory name) private returns (Market memory market) {
        on(chainId);
        market = Market(chainId, address(new Token(name)), address(new Dealer()));
        IERC20(market.token).transfer(market.dealer, 1000);
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {IERC3156FlashBorrower, IERC3156FlashLender} from "@openzeppelin/contracts/interfaces/IERC3156.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ITokenBridge} from "@superblock/sdk/contracts/ITokenBridge.sol";
import {ISwapRouter} from "@uniswap/v3-periphery/contracts/interfaces/ISwapRouter.sol";

/// Borrows copper, sells it on another rollup's Uniswap, buys it back on this one's, and repays the loan.
contract Arbitrage is IERC3156FlashBorrower {
    /// A token at its home, and Uniswap's router there.
    struct Market {
        uint256 chainId;
        address token;
        address uniswap;
    }

    error NoProfit(uint256 bought, uint256 owed);
    error NotMyLoan();

    ITokenBridge private immutable bridge;
    Market private copper;
    Market private silver;

    constructor(ITokenBridge bridge_, Market memory copper_, Market memory silver_) {
        (bridge, copper, silver) = (bridge_, copper_, silver_);
    }

    function run(uint256 amount) external returns (uint256 profit) {
        IERC3156FlashLender(copper.token).flashLoan(this, copper.token, amount, "");
        profit = IERC20(copper.token).balanceOf(address(this));
        IERC20(copper.token).transfer(msg.sender, profit);
    }

    function onFlashLoan(address borrower, address, uint256 amount, uint256 fee, bytes calldata)
        external
        returns (bytes32)
    {
        require(msg.sender == copper.token && borrower == address(this), NotMyLoan());
        uint256 bought = buyHere(sellThere(amount));
        require(bought > amount + fee, NoProfit(bought, amount + fee));
        IERC20(copper.token).approve(msg.sender, amount + fee);
        return keccak256("ERC3156FlashBorrower.onFlashLoan");
    }

    function sellThere(uint256 amount) private returns (uint256 paid) {
        address copperThere = bridge.wrapperOf(block.chainid, copper.token);
        address account = bridge.accountOf(block.chainid, address(this));
        bytes memory data =
            abi.encodeCall(ISwapRouter.exactInputSingle, sale(copperThere, silver.token, amount, account));
        ITokenBridge.Call[] memory calls = new ITokenBridge.Call[](1);
        calls[0] =
            ITokenBridge.Call({target: silver.uniswap, token: copperThere, amount: amount, amountAt: 0, data: data});
        IERC20(copper.token).approve(address(bridge), amount);
        (paid,) = bridge.sendAndCall(ITokenBridge.Request({
            chainId: silver.chainId, token: copper.token, amount: amount, calls: calls,
            returnHome: silver.chainId, returnToken: silver.token, minimum: 0, receiver: address(this)
        }));
    }

    function buyHere(uint256 amount) private returns (uint256) {
        address silverHere = bridge.wrapperOf(silver.chainId, silver.token);
        IERC20(silverHere).approve(copper.uniswap, amount);
        return ISwapRouter(copper.uniswap).exactInputSingle(sale(silverHere, copper.token, amount, address(this)));
    }

    /// The other rollup's block may be later than ours, so our own time would be no good as a deadline.
    function sale(address sold, address bought, uint256 amount, address receiver)
        private
        pure
        returns (ISwapRouter.ExactInputSingleParams memory)
    {
        return ISwapRouter.ExactInputSingleParams(sold, bought, 3000, receiver, type(uint40).max, amount, 0, 0);
    }
}

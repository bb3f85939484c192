// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {IERC3156FlashBorrower, IERC3156FlashLender} from "@openzeppelin/contracts/interfaces/IERC3156.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ITokenBridge} from "@superblock/sdk/contracts/ITokenBridge.sol";
import {ISwapRouter} from "@uniswap/v3-periphery/contracts/interfaces/ISwapRouter.sol";

/// Borrows copper, sells it through a route on another rollup, buys it back on this one's Uniswap, and repays the loan.
contract Arbitrage is IERC3156FlashBorrower, Ownable(msg.sender) {
    error NoProfit(uint256 bought, uint256 owed);
    error NotMyLoan();

    ITokenBridge private immutable bridge;
    address private immutable copper;
    ISwapRouter private immutable uniswap;

    constructor(ITokenBridge bridge_, address copper_, ISwapRouter uniswap_) {
        (bridge, copper, uniswap) = (bridge_, copper_, uniswap_);
    }

    /// Only the owner may choose the route, because its calls run in this contract's remote account.
    function run(ITokenBridge.Request calldata sale) external onlyOwner returns (uint256 profit) {
        IERC3156FlashLender(copper).flashLoan(this, copper, sale.amount, abi.encode(sale));
        profit = IERC20(copper).balanceOf(address(this));
        IERC20(copper).transfer(msg.sender, profit);
    }

    function onFlashLoan(address borrower, address, uint256 amount, uint256 fee, bytes calldata data)
        external
        returns (bytes32)
    {
        require(msg.sender == copper && borrower == address(this), NotMyLoan());
        ITokenBridge.Request memory sale = abi.decode(data, (ITokenBridge.Request));
        IERC20(copper).approve(address(bridge), amount);
        (uint256 proceeds,) = bridge.sendAndCall(sale);
        uint256 bought = buyHere(bridge.wrapperOf(sale.returnHome, sale.returnToken), proceeds);
        require(bought > amount + fee, NoProfit(bought, amount + fee));
        IERC20(copper).approve(msg.sender, amount + fee);
        return keccak256("ERC3156FlashBorrower.onFlashLoan");
    }

    function buyHere(address sold, uint256 amount) private returns (uint256) {
        IERC20(sold).approve(address(uniswap), amount);
        return uniswap.exactInputSingle(
            ISwapRouter.ExactInputSingleParams(sold, copper, 3000, address(this), block.timestamp, amount, 0, 0)
        );
    }
}

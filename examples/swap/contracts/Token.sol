// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC20FlashMint} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20FlashMint.sol";
import {ERC20, ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";

/// A standard ERC-20 token with permits and flash loans, and no cross-rollup code. Its deployer gets the supply.
contract Token is ERC20Permit, ERC20FlashMint {
    constructor(string memory name) ERC20(name, name) ERC20Permit(name) {
        _mint(msg.sender, 1_000_000e18);
    }
}

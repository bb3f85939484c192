// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";

/// @title An ERC-20 token with permits and no cross-chain logic. The deployer receives the whole supply.
contract PlainToken is ERC20Permit {
    constructor(uint256 supply, string memory name_) ERC20(name_, name_) ERC20Permit(name_) {
        _mint(msg.sender, supply);
    }
}

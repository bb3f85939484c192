// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.27;

import {ERC20, ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";

/// A token to play with. Its deployer gets the whole supply.
contract Token is ERC20Permit {
    constructor(string memory name) ERC20(name, name) ERC20Permit(name) {
        _mint(msg.sender, 1_000_000e18);
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC20, ERC4626, IERC20} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";

/// An ordinary ERC-4626 vault.
contract Vault is ERC4626 {
    constructor(IERC20 asset) ERC20("Vault share", "SHARE") ERC4626(asset) {}
}

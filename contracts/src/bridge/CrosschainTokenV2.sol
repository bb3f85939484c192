// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ReceiverRule} from "../orders/ReceiverRule.sol";
import {CrosschainToken} from "./CrosschainToken.sol";

/// @title A cross-chain token that applies the network's receiver rule to each transfer from another rollup.
contract CrosschainTokenV2 is CrosschainToken {
    ReceiverRule public immutable receiverRule;

    /// @param orders the network's `OrdersV2` contract, which has the receiver rule
    constructor(
        string memory name_,
        string memory symbol_,
        address adapter_,
        address owner_,
        uint256 supply,
        ReceiverRule orders
    ) CrosschainToken(name_, symbol_, adapter_, owner_, supply) {
        receiverRule = orders;
    }

    // slither-disable-next-line dead-code: OpenZeppelin's base contract calls this hook.
    function _onReceive(address to, uint256 amount) internal override {
        receiverRule.requireReceiver(to, address(this), address(this));
        super._onReceive(to, amount);
    }
}

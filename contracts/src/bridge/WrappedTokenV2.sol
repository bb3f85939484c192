// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ReceiverRule} from "../orders/ReceiverRule.sol";
import {WrappedToken} from "./WrappedToken.sol";

/// @title A wrapped token that refuses transfers to receivers that could never spend it, such as the bridge.
contract WrappedTokenV2 is WrappedToken {
    ReceiverRule public immutable receiverRule;

    constructor(ReceiverRule receiverRule_) {
        receiverRule = receiverRule_;
    }

    /// @dev The bridge has already checked the receiver of a mint.
    function _update(address from, address to, uint256 value) internal override {
        if (from != address(0) && to != address(0)) receiverRule.requireReceiver(to, address(this), address(this));
        super._update(from, to, value);
    }
}

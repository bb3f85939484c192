// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SlotDerivation} from "@openzeppelin/contracts/utils/SlotDerivation.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {ReceiverRule} from "../orders/ReceiverRule.sol";
import {WrappedToken} from "./WrappedToken.sol";

/// @title A wrapped token that refuses receivers that could never spend it, and has temporary allowances (ERC-7674).
/// @dev It cannot inherit OpenZeppelin's `ERC20TemporaryApproval`, because `WrappedToken.name` is not virtual.
contract WrappedTokenV2 is WrappedToken, ReceiverRule {
    using SlotDerivation for bytes32;
    using TransientSlot for *;

    /// @notice The network's `OrdersV2` contract, where other contracts find the receiver rule.
    ReceiverRule public immutable receiverRule;

    constructor(Network memory network_) ReceiverRule(network_) {
        receiverRule = ReceiverRule(network_.orders);
    }

    /// @notice Sets an allowance that ends with the transaction. It adds to the one of `approve`, and is spent first.
    function temporaryApprove(address spender, uint256 value) external returns (bool) {
        _temporaryAllowance(msg.sender, spender).tstore(value);
        return true;
    }

    function allowance(address owner, address spender) public view override returns (uint256) {
        return Math.saturatingAdd(super.allowance(owner, spender), _temporaryAllowance(owner, spender).tload());
    }

    function _spendAllowance(address owner, address spender, uint256 value) internal override {
        TransientSlot.Uint256Slot slot = _temporaryAllowance(owner, spender);
        uint256 temporary = slot.tload();
        if (temporary == 0) return super._spendAllowance(owner, spender, value);
        if (value <= temporary) return slot.tstore(temporary == type(uint256).max ? temporary : temporary - value);
        uint256 total = allowance(owner, spender);
        require(value <= total, ERC20InsufficientAllowance(spender, total, value));
        slot.tstore(0);
        super._spendAllowance(owner, spender, value - temporary);
    }

    /// @dev The bridge has already checked the receiver of a mint.
    function _update(address from, address to, uint256 value) internal override {
        if (from != address(0) && to != address(0)) requireReceiver(to, address(this), address(this));
        super._update(from, to, value);
    }

    function _temporaryAllowance(address owner, address spender) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(0).deriveMapping(owner).deriveMapping(spender).asUint256();
    }
}

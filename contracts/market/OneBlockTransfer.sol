// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";

/// @title Moves tokens with legs that work only in the blocks for which their rollups have voted.
/// @notice The votes fix an xT's messages, and these depend on both blocks' numbers. In another block a leg would send
/// something else, so a rollup cannot make up for a missed block later.
contract OneBlockTransfer {
    ITokenBridge private immutable _bridge;
    IERC20 private immutable _token;
    uint256 private immutable _peerChain;
    OneBlockTransfer private immutable _peer;

    constructor(ICallRouter router, ITokenBridge bridge, IERC20 token, uint256 peerChain, address peer) {
        _bridge = bridge;
        _token = token;
        _peerChain = peerChain;
        _peer = OneBlockTransfer(router.createProxy(peerChain, peer));
    }

    /// @notice Transfers the caller's tokens to the same account on the other rollup. Requires an allowance.
    /// @param amount the base amount, to which the block number is added
    function move(uint256 amount) external {
        amount += block.number;
        _token.transferFrom(msg.sender, address(this), amount);
        _token.approve(address(_bridge), amount);
        _bridge.send(_peerChain, address(_token), amount, msg.sender);
        _peer.blockNumber();
    }

    /// @dev Declared payable only so that it is not a view, which the other rollup could not call here.
    function blockNumber() external payable returns (uint256) {
        return block.number;
    }
}

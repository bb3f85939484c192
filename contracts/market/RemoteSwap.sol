// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {CrosschainToken} from "../src/CrosschainToken.sol";
import {ICallRouter} from "../src/ICallRouter.sol";
import {PoolAgent} from "./PoolAgent.sol";

/// @title Sells gold on another rollup's pool, and brings the silver home. That takes six messages.
contract RemoteSwap {
    CrosschainToken private immutable _gold;
    uint256 private immutable _poolChain;
    address private immutable _agent;
    PoolAgent private immutable _agentProxy;

    constructor(ICallRouter router, CrosschainToken gold, uint256 poolChain, address agent) {
        _gold = gold;
        _poolChain = poolChain;
        _agent = agent;
        _agentProxy = PoolAgent(router.createProxy(poolChain, agent));
    }

    /// @notice Takes the caller's gold by its allowance. The xT aborts if it buys less silver than the minimum.
    function swap(uint256 amount, uint256 minimum, address receiver) external returns (uint256 bought) {
        _gold.crosschainTransferFrom(msg.sender, InteroperableAddress.formatEvmV1(_poolChain, _agent), amount);
        return _agentProxy.sell(amount, minimum, block.chainid, receiver);
    }
}

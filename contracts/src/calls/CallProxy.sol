// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {CallRouter} from "./CallRouter.sol";
import {ICallRouter} from "./ICallRouter.sol";

/// @title A local proxy for an account of another rollup. Each clone stores that account's chain id and address.
/// @dev It declares no functions, so no selector can shadow a function of the remote account.
contract CallProxy {
    /// @dev The gas limit of the trial write that detects a static call. Low, because a failed write consumes all of
    /// it.
    uint256 private constant PROBE_GAS = 5_000;

    CallRouter private immutable _router = CallRouter(msg.sender);

    /// @dev Handles cross-rollup calls in both directions. A call from anyone but the router is forwarded to the remote
    /// account that this proxy represents. A call from the router is an incoming call from that account, and its input
    /// is the local target (20 bytes) followed by the calldata.
    fallback(bytes calldata input) external payable returns (bytes memory) {
        if (msg.sender == address(_router)) return _act(address(bytes20(input)), input[20:]);

        require(msg.value == 0, ICallRouter.ValueNotSupported());
        (uint256 chainId, address account) = abi.decode(Clones.fetchCloneArgs(address(this)), (uint256, address));
        try _router.probeWrite{gas: PROBE_GAS}() {
            return _router.forward(chainId, account, msg.sender, input);
        } catch {
            // The router could not write state, so this is a static call: return the remote view's cached result. A
            // caller cannot force this branch by supplying too little gas, because the branch would run out of gas too.
            return _router.lookUp(abi.encodePacked(uint64(chainId), msg.sender, account, input));
        }
    }

    receive() external payable {
        revert ICallRouter.ValueNotSupported();
    }

    /// @dev Calls a local contract on behalf of the remote account that this proxy represents. As a special case,
    /// targeting the proxy itself recovers ether sent to it before its deployment, and pays it to the address in
    /// `data`.
    function _act(address target, bytes calldata data) private returns (bytes memory result) {
        if (target != address(this)) return Address.functionCall(target, data);
        Address.sendValue(abi.decode(data, (address)), address(this).balance);
    }
}

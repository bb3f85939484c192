// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {CallRouter} from "./CallRouter.sol";
import {ICallRouter} from "./ICallRouter.sol";

/// @title The code behind every proxy. Each clone carries the chain id and the account for which it stands.
/// @dev It has no function of its own, so no selector can hide one of the account's.
contract CallProxy {
    /// @dev Enough for the probe, and little to lose: a write inside a static call burns all the gas that it has.
    uint256 private constant PROBE_GAS = 5_000;

    CallRouter private immutable _router = CallRouter(msg.sender);

    /// @dev The router's input is a target (20 bytes) and its call data. All other input goes to the account.
    fallback(bytes calldata input) external payable returns (bytes memory) {
        if (msg.sender == address(_router)) return _act(address(bytes20(input)), input[20:]);

        require(msg.value == 0, ICallRouter.ValueNotSupported());
        (uint256 chainId, address account) = abi.decode(Clones.fetchCloneArgs(address(this)), (uint256, address));
        try _router.probeWrite{gas: PROBE_GAS}() {
            return _router.forward(chainId, account, msg.sender, input);
        } catch {
            // A caller that starves the probe gets no view: under 80 gas are left then (EIP-150), too few for a call.
            return _router.lookUp(abi.encodePacked(uint64(chainId), msg.sender, account, input));
        }
    }

    receive() external payable {
        revert ICallRouter.ValueNotSupported();
    }

    /// @dev Ether can arrive before the proxy exists. The account gets it by calling its own proxy with a receiver.
    function _act(address target, bytes calldata data) private returns (bytes memory result) {
        if (target != address(this)) return Address.functionCall(target, data);
        Address.sendValue(abi.decode(data, (address)), address(this).balance);
    }
}

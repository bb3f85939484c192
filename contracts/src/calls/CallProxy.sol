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

    /// @dev Forwards a call to the account on another rollup that this proxy represents. If the router calls, the proxy
    /// instead makes a local call for that account: the input is then the target (20 bytes) and its calldata.
    fallback(bytes calldata input) external payable returns (bytes memory) {
        if (msg.sender == address(_router)) return _act(address(bytes20(input)), input[20:]);

        require(msg.value == 0, ICallRouter.ValueNotSupported());
        (uint256 chainId, address account) = abi.decode(Clones.fetchCloneArgs(address(this)), (uint256, address));
        try _router.probeWrite{gas: PROBE_GAS}() {
            return _router.forward(chainId, account, msg.sender, input);
        } catch {
            // The trial write failed, so this is a static call: return the cached result of the remote view function. A
            // caller cannot fake that failure with a low gas limit, because this code would then run out of gas too.
            return _router.lookUp(abi.encodePacked(uint64(chainId), msg.sender, account, input));
        }
    }

    receive() external payable {
        revert ICallRouter.ValueNotSupported();
    }

    /// @dev Calls a local contract on behalf of the other rollup's account that this proxy represents. If the target is
    /// this proxy itself, it instead sends the address in `data` any ether that the proxy's address received before
    /// deployment.
    function _act(address target, bytes calldata data) private returns (bytes memory result) {
        if (target != address(this)) return Address.functionCall(target, data);
        Address.sendValue(abi.decode(data, (address)), address(this).balance);
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";

/// @title Reads from an untrusted token, and finds out what kind it is.
/// @dev A caller cannot make a probe fail by supplying too little gas, because the rest of the transaction would then
/// run out of gas too. A probe's gas limit also bounds the size of its return data.
library TokenProbes {
    using Bytes for bytes;

    /// @dev The gas limit for reading a token's name, symbol or decimals.
    uint256 private constant METADATA_GAS = 100_000;

    /// @dev The gas limit for calling a function that most tokens lack. A fallback function such as WETH's uses it up.
    uint256 private constant PROBE_GAS = 40_000;

    /// @dev Returns an ERC-20 balance. It costs less than Solidity's call, and a swap reads a dozen balances.
    function balanceOf(address token, address account) internal view returns (uint256 amount) {
        assembly ("memory-safe") {
            mstore(0, 0x70a08231) // balanceOf(address)
            mstore(32, shr(96, shl(96, account)))
            if iszero(staticcall(gas(), token, 28, 36, 0, 32)) {
                returndatacopy(mload(64), 0, returndatasize())
                revert(mload(64), returndatasize())
            }
            if lt(returndatasize(), 32) { revert(0, 0) }
            amount := mload(0)
        }
    }

    /// @dev Calls `allowance` to tell an ERC-20 from an ERC-721. An NFT also has `transferFrom` and `balanceOf`, so it
    /// could be deposited but never paid out.
    function isErc20(address token) internal view returns (bool) {
        return _responds(token, gasleft(), abi.encodeCall(IERC20.allowance, (token, token)));
    }

    /// @dev Recognizes the common tokens whose balances change without a transfer, by the function that reports their
    /// shares: those of Aave and Ampleforth, of Lido, and of Origin.
    function isRebasing(address token) internal view returns (bool) {
        return _responds(token, PROBE_GAS, abi.encodeWithSignature("scaledBalanceOf(address)", token))
            || _responds(token, PROBE_GAS, abi.encodeWithSignature("sharesOf(address)", token))
            || _responds(token, PROBE_GAS, abi.encodeWithSignature("rebasingCreditsPerToken()"));
    }

    /// @dev Reads a token's name, symbol or decimals as one word, truncating a string to 32 bytes. ERC-20 makes all
    /// three functions optional, and some old tokens return their name as bytes32.
    function metadata(address token, bytes4 selector, bytes32 otherwise) internal view returns (bytes32) {
        (bool succeeded, bytes memory response) = token.staticcall{gas: METADATA_GAS}(abi.encodePacked(selector));
        if (!succeeded || response.length < 32) return otherwise;
        bool isString = response.length >= 64 && uint256(bytes32(response)) == 32;
        return bytes32(isString ? response.slice(64, 96) : response);
    }

    function _responds(address token, uint256 gas, bytes memory call) private view returns (bool) {
        (bool succeeded, bytes memory response) = token.staticcall{gas: gas}(call);
        return succeeded && response.length >= 32;
    }
}

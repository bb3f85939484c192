// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";

/// @title Finds out what kind of token an untrusted contract is.
/// @dev A caller cannot make a probe fail by supplying too little gas, because the rest of the transaction would then
/// run out of gas too.
library TokenProbes {
    using Bytes for bytes;

    /// @dev The gas limit for reading a token's name, symbol or decimals.
    uint256 private constant METADATA_GAS = 100_000;

    /// @dev The gas limit for calling a function that most tokens lack. A fallback function such as WETH's uses it up.
    uint256 private constant PROBE_GAS = 40_000;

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
        // slither-disable-next-line return-bomb: the gas limit also bounds the size of the return data.
        (bool succeeded, bytes memory response) = token.staticcall{gas: METADATA_GAS}(abi.encodePacked(selector));
        if (!succeeded || response.length < 32) return otherwise;
        bool isString = response.length >= 64 && uint256(bytes32(response)) == 32;
        return bytes32(isString ? response.slice(64, 96) : response);
    }

    function _responds(address token, uint256 gas, bytes memory call) private view returns (bool) {
        // slither-disable-next-line return-bomb: the gas limit also bounds the size of the return data.
        (bool succeeded, bytes memory response) = token.staticcall{gas: gas}(call);
        return succeeded && response.length >= 32;
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.4;

// `quoteRoute` puts this code into a rollup's state for a simulation. It is never deployed.

/// @title Replaces the proxy through which another rollup's bridge calls this rollup's.
contract BridgeProxyStub {
    /// @dev Bounds what a contract that is no token can burn when it is asked for a balance.
    uint256 private constant BALANCE_GAS = 100_000;

    /// @notice Delivers messages to the bridge, and measures how much of each token they add to an account.
    /// @return result the bridge's response to the last message
    function deliver(address bridge, bytes[] memory messages, address account, address[] memory tokens)
        external
        returns (bytes memory result, uint256[] memory gains)
    {
        gains = new uint256[](tokens.length);
        for (uint256 i = 0; i < tokens.length; i++) gains[i] = _balance(tokens[i], account);
        for (uint256 i = 0; i < messages.length; i++) result = _call(bridge, messages[i]);
        for (uint256 i = 0; i < tokens.length; i++) {
            uint256 balance = _balance(tokens[i], account);
            gains[i] = balance > gains[i] ? balance - gains[i] : 0;
        }
    }

    function _call(address target, bytes memory data) private returns (bytes memory) {
        (bool succeeded, bytes memory result) = target.call(data);
        if (succeeded) return result;
        assembly {
            revert(add(result, 32), mload(result))
        }
    }

    function _balance(address token, address account) private view returns (uint256) {
        if (token == address(0)) return account.balance;
        if (token.code.length == 0) return 0;
        (bool succeeded, bytes memory result) =
            token.staticcall{gas: BALANCE_GAS}(abi.encodeWithSignature("balanceOf(address)", account));
        return succeeded && result.length == 32 ? abi.decode(result, (uint256)) : 0;
    }
}

/// @title Replaces the mailbox. It drops messages to other rollups, and has no results from them.
contract MailboxStub {
    function write(uint256, address, uint256, bytes calldata, bytes calldata) external {}

    fallback() external {
        revert("a call needs a result from another rollup, which only quoteXt and quoteOrder can fetch");
    }
}

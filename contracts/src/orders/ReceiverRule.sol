// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ITokenBridge} from "../bridge/ITokenBridge.sol";
import {PERMIT2_ADDRESS} from "./IPermit2.sol";

/// @title Refuses receivers that are known never to spend a token: precompiles, the network's own contracts of every
/// version, wrappers, and the token itself.
/// @dev `OrdersV2`, the bridge and its wrappers inherit it, which saves a call in each transfer. Reserves and
/// cross-chain tokens call it at `OrdersV2`.
abstract contract ReceiverRule {
    /// @notice The addresses of a network's contracts, whether they are deployed or not.
    struct Network {
        address mailbox;
        address router;
        address adapter;
        address orders;
        address bridge;
        address olderOrders;
        address olderBridge;
    }

    /// @dev The highest address of a precompile, that of EIP-7951.
    uint160 private constant LAST_PRECOMPILE = 0x100;

    /// @notice The token bridge of this version, deployed or not.
    address public immutable bridge;

    /// @notice The token bridge of version 1, which only earlier networks have deployed.
    address public immutable olderBridge;

    /// @notice The code hash of the older bridge's wrapped tokens.
    bytes32 public immutable olderWrapperHash;

    bytes32 internal immutable _wrapperHash;
    address internal immutable _proxyImplementation;
    address internal immutable _executorImplementation;
    address internal immutable _olderOrders;
    address private immutable _mailboxAddress;
    address private immutable _router;
    address private immutable _adapter;
    address private immutable _orders;
    address private immutable _wrapperImplementation;
    address private immutable _accountImplementation;
    address private immutable _olderWrapperImplementation;
    address private immutable _olderAccountImplementation;

    constructor(Network memory it) {
        (_mailboxAddress, _router, _adapter) = (it.mailbox, it.router, it.adapter);
        (_orders, bridge, _olderOrders, olderBridge) = (it.orders, it.bridge, it.olderOrders, it.olderBridge);
        (_proxyImplementation, _executorImplementation) = (_child(it.router, 1), _child(it.orders, 1));
        (_wrapperImplementation, _accountImplementation) = (_child(bridge, 1), _child(bridge, 2));
        (_olderWrapperImplementation, _olderAccountImplementation) = (_child(olderBridge, 1), _child(olderBridge, 2));
        _wrapperHash = _cloneHash(_wrapperImplementation);
        olderWrapperHash = _cloneHash(_olderWrapperImplementation);
    }

    /// @notice Reverts if `to` is known never to spend a token.
    /// @param token the token that is paid
    /// @param counterpart another contract of the payment, such as the token's address on another rollup
    function requireReceiver(address to, address token, address counterpart) public view {
        bytes32 code = to.codehash;
        bool isToken = to == token || to == counterpart || code == _wrapperHash || code == olderWrapperHash;
        if (uint160(to) <= LAST_PRECOMPILE || isToken || _isNetworkContract(to)) {
            revert ITokenBridge.ReceiverCannotSpend(to);
        }
    }

    function _network() internal view returns (Network memory) {
        return Network(_mailboxAddress, _router, _adapter, _orders, bridge, _olderOrders, olderBridge);
    }

    function _isNetworkContract(address to) private view returns (bool) {
        return to == _mailboxAddress || to == _router || to == _proxyImplementation || to == _adapter
            || to == PERMIT2_ADDRESS || to == _orders || to == _executorImplementation || to == bridge
            || to == _wrapperImplementation || to == _accountImplementation || to == _olderOrders || to == olderBridge
            || to == _olderWrapperImplementation || to == _olderAccountImplementation;
    }

    /// @dev Returns the address that a contract creates with a nonce from 1 to 127.
    function _child(address creator, uint8 nonce) private pure returns (address) {
        return address(uint160(uint256(keccak256(abi.encodePacked(hex"d694", creator, nonce)))));
    }

    /// @dev Returns the code hash of an implementation's ERC-1167 clones.
    function _cloneHash(address implementation) internal pure returns (bytes32) {
        return keccak256(
            abi.encodePacked(hex"363d3d373d3d3d363d73", implementation, hex"5af43d82803e903d91602b57fd5bf3")
        );
    }
}

// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {PERMIT2_ADDRESS} from "./IPermit2.sol";

/// @title Refuses receivers that are known never to spend a token: precompiles, the network's own contracts of every
/// version, wrappers, and the token itself.
/// @dev `OrdersV2` inherits it, and the other contracts call it there. The rule must know the bridge's address, and the
/// bridge that of `OrdersV2`, so the bridge is deployed from here.
abstract contract ReceiverRule {
    /// @notice The receiver is an address that can never spend tokens, so the payment would lose them.
    error ReceiverCannotSpend(address receiver);

    /// @notice The code is not that of this version's token bridge.
    error NotTheBridgeCode();

    /// @dev The highest address of a precompile, that of EIP-7951.
    uint160 private constant LAST_PRECOMPILE = 0x100;

    /// @notice The token bridge of this version, deployed or not.
    address public immutable bridge;

    /// @notice The token bridge of version 1, which only earlier networks have deployed.
    address public immutable olderBridge;

    /// @notice The code hash of the older bridge's wrapped tokens.
    bytes32 public immutable olderWrapperHash;

    bytes32 private immutable _wrapperHash;
    address private immutable _router;
    address private immutable _proxyImplementation;
    address private immutable _mailboxAddress;
    address private immutable _adapter;
    address private immutable _executorImplementation;
    address private immutable _wrapperImplementation;
    address private immutable _accountImplementation;
    address private immutable _olderOrders;
    address private immutable _olderWrapperImplementation;
    address private immutable _olderAccountImplementation;

    // slither-disable-next-line missing-zero-check: the rule only compares receivers with these addresses.
    constructor(CallRouter router, address adapter, address olderOrders, address olderBridge_, bytes32 bridgeCodeHash) {
        (_router, _mailboxAddress, _adapter) = (address(router), address(router.mailbox()), adapter);
        (_olderOrders, olderBridge) = (olderOrders, olderBridge_);
        bridge = Create2.computeAddress(0, bridgeCodeHash);
        _proxyImplementation = _child(address(router), 1);
        _executorImplementation = _child(address(this), 1);
        (_wrapperImplementation, _accountImplementation) = (_child(bridge, 1), _child(bridge, 2));
        (_olderWrapperImplementation, _olderAccountImplementation) = (_child(olderBridge_, 1), _child(olderBridge_, 2));
        _wrapperHash = _cloneHash(_wrapperImplementation);
        olderWrapperHash = _cloneHash(_olderWrapperImplementation);
    }

    /// @notice Deploys this version's token bridge. Anybody may call this.
    function deployBridge(bytes calldata initCode) external {
        require(Create2.computeAddress(0, keccak256(initCode)) == bridge, NotTheBridgeCode());
        // slither-disable-next-line unused-return: the address was checked above.
        Create2.deploy(0, 0, initCode);
    }

    /// @notice Reverts if `to` is known never to spend a token.
    /// @param token the token that is paid
    /// @param counterpart another contract of the payment, such as the token's address on another rollup
    function requireReceiver(address to, address token, address counterpart) public view {
        bytes32 code = to.codehash;
        bool isToken = to == token || to == counterpart || code == _wrapperHash || code == olderWrapperHash;
        require(uint160(to) > LAST_PRECOMPILE && !isToken && !_isNetworkContract(to), ReceiverCannotSpend(to));
    }

    function _isNetworkContract(address to) private view returns (bool) {
        return to == _mailboxAddress || to == _router || to == _proxyImplementation || to == _adapter
            || to == PERMIT2_ADDRESS || to == address(this) || to == _executorImplementation || to == bridge
            || to == _wrapperImplementation || to == _accountImplementation || to == _olderOrders || to == olderBridge
            || to == _olderWrapperImplementation || to == _olderAccountImplementation;
    }

    /// @dev Returns the address that a contract creates with a nonce from 1 to 127.
    function _child(address creator, uint8 nonce) private pure returns (address) {
        return address(uint160(uint256(keccak256(abi.encodePacked(hex"d694", creator, nonce)))));
    }

    /// @dev Returns the code hash of an implementation's ERC-1167 clones.
    function _cloneHash(address implementation) private pure returns (bytes32) {
        return keccak256(
            abi.encodePacked(hex"363d3d373d3d3d363d73", implementation, hex"5af43d82803e903d91602b57fd5bf3")
        );
    }
}

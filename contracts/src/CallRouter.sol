// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {CallProxy} from "./CallProxy.sol";
import {ICallRouter} from "./ICallRouter.sol";
import {IMailbox} from "./IMailbox.sol";

/// @title Turns the calls of proxies into messages, and messages into calls.
/// @notice It has the same address on every rollup, no owner and no storage.
/// @dev Two routers number the messages between them from 0, in both directions together. The number is the message's
/// session, and the label is empty. The data is one of:
///
///     Call:    0x00, the caller (20 bytes), the target (20 bytes), the call data
///     Return:  0x01, the number of the call (1 byte), the result
contract CallRouter is ICallRouter {
    using Bytes for bytes;
    using TransientSlot for *;

    bytes1 private constant CALL = 0x00;
    bytes1 private constant RETURN = 0x01;
    uint256 private constant CALL_HEAD = 41;
    uint256 private constant RETURN_HEAD = 2;

    IMailbox public immutable mailbox;
    address private immutable _proxyCode = address(new CallProxy());

    constructor(IMailbox mailbox_) {
        mailbox = mailbox_;
    }

    /// @inheritdoc ICallRouter
    function serve(uint256[] calldata callers) external {
        for (uint256 i = 0; i < callers.length; i++) {
            (uint8 number, bytes memory message) = _receive(callers[i]);
            _execute(callers[i], number, message);
        }
    }

    /// @notice Sends a proxy's call, and serves that rollup's callbacks until the result arrives.
    function forward(uint256 chainId, address target, address caller, bytes calldata data)
        external
        returns (bytes memory result)
    {
        require(msg.sender == proxyOf(chainId, target), NotAProxy(msg.sender));
        uint8 call = _send(chainId, abi.encodePacked(CALL, caller, target, data));
        bytes2 answer = bytes2(abi.encodePacked(RETURN, call));
        (uint8 number, bytes memory message) = _receive(chainId);
        while (message.length < RETURN_HEAD || bytes2(message) != answer) {
            _execute(chainId, number, message);
            (number, message) = _receive(chainId);
        }
        return message.slice(RETURN_HEAD);
    }

    /// @notice Fails inside a static call and does nothing otherwise. The EVM has no other way to tell.
    function probeWrite() external {
        _counter(0).tstore(0);
    }

    /// @inheritdoc ICallRouter
    function proxyOf(uint256 chainId, address account) public view returns (address) {
        return Clones.predictDeterministicAddressWithImmutableArgs(_proxyCode, abi.encode(chainId, account), 0);
    }

    /// @inheritdoc ICallRouter
    function createProxy(uint256 chainId, address account) public returns (address proxy) {
        proxy = proxyOf(chainId, account);
        if (proxy.code.length > 0) return proxy;
        require(chainId != 0 && chainId < 1 << 63 && chainId != block.chainid, NotAnotherRollup(chainId));
        Clones.cloneDeterministicWithImmutableArgs(_proxyCode, abi.encode(chainId, account), 0);
        emit ProxyCreated(chainId, account, proxy);
    }

    /// @dev The caller's proxy makes the call. A proxy could pass any caller to `forward`, so it must never be made to
    /// call the router.
    function _execute(uint256 chainId, uint8 number, bytes memory message) private {
        require(message.length >= CALL_HEAD && message[0] == CALL, UnexpectedMessage(chainId, number));
        address caller = address(bytes20(message.slice(1, 21)));
        bytes memory targetAndData = message.slice(21);
        require(address(bytes20(targetAndData)) != address(this), RouterIsNoTarget());
        bytes memory result = Address.functionCall(createProxy(chainId, caller), targetAndData);
        _send(chainId, abi.encodePacked(RETURN, number, result));
    }

    /// @dev Each transaction counts from 0, so the mailbox refuses the numbers of a second one.
    function _send(uint256 chainId, bytes memory message) private returns (uint8 number) {
        number = _nextNumber(chainId);
        try mailbox.write(chainId, address(this), number, "", message) {} catch (bytes memory reason) {
            require(bytes4(reason) != IMailbox.MessageExists.selector, OneTransactionPerRollup(chainId));
            Address.verifyCallResult(false, reason);
        }
    }

    function _receive(uint256 chainId) private returns (uint8 number, bytes memory message) {
        number = _nextNumber(chainId);
        message = mailbox.read(chainId, address(this), number, "");
    }

    function _nextNumber(uint256 chainId) private returns (uint8 number) {
        number = SafeCast.toUint8(_counter(chainId).tload());
        _counter(chainId).tstore(uint256(number) + 1);
    }

    function _counter(uint256 chainId) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(chainId).asUint256();
    }
}

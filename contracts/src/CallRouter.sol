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
/// @dev Two routers number the messages between them from 0, in both directions together. The number is the last byte
/// of the message's session. The other bytes are a hash of the Posts so far, or zero. The label is empty. The data is:
///
///     Call:    0x00, the caller (20 bytes), the target (20 bytes), the call data
///     Return:  0x01, the number of the call (1 byte), the result
///     Post:    0x02, and the rest as in a Call. It gets no Return
contract CallRouter is ICallRouter {
    using Bytes for bytes;
    using TransientSlot for *;

    bytes1 private constant CALL = 0x00;
    bytes1 private constant RETURN = 0x01;
    bytes1 private constant POST = 0x02;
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

    /// @inheritdoc ICallRouter
    function post(uint256 chainId, address target, bytes calldata data) external {
        _send(chainId, abi.encodePacked(POST, msg.sender, target, data));
    }

    /// @notice Sends a call, and serves that rollup's callbacks until the result arrives.
    /// @param caller only the target's proxy may name another caller than itself
    function forward(uint256 chainId, address target, address caller, bytes calldata data)
        external
        returns (bytes memory result)
    {
        require(msg.sender == caller || msg.sender == proxyOf(chainId, target), NotAProxy(msg.sender));
        uint8 call = _send(chainId, abi.encodePacked(CALL, caller, target, data));
        bytes2 answer = bytes2(RETURN) | bytes2(uint16(call));
        (uint8 number, bytes memory message) = _receive(chainId);
        while (message.length < RETURN_HEAD || bytes2(message) != answer) {
            _execute(chainId, number, message);
            (number, message) = _receive(chainId);
        }
        return message.splice(RETURN_HEAD);
    }

    /// @notice Fails inside a static call and does nothing otherwise. The EVM has no other way to tell.
    function probeWrite() external {
        _session(0).tstore(0);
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
        bool isCall = message.length >= CALL_HEAD && (message[0] == CALL || message[0] == POST);
        require(isCall, UnexpectedMessage(chainId, number));
        bool wantsResult = message[0] == CALL;
        address caller = address(bytes20(bytes32(message) << 8));
        bytes memory targetAndData = message.splice(21);
        require(address(bytes20(targetAndData)) != address(this), RouterIsNoTarget());
        bytes memory result = Address.functionCall(createProxy(chainId, caller), targetAndData);
        if (wantsResult) _send(chainId, abi.encodePacked(RETURN, number, result));
    }

    /// @dev Each transaction counts from 0, so the mailbox refuses the numbers of a second one.
    function _send(uint256 chainId, bytes memory message) private returns (uint8 number) {
        try mailbox.write(chainId, address(this), _session(chainId).tload(), "", message) {}
        catch (bytes memory reason) {
            require(bytes4(reason) != IMailbox.MessageExists.selector, OneTransactionPerRollup(chainId));
            Address.verifyCallResult(false, reason);
        }
        return _advance(chainId, block.chainid, message);
    }

    function _receive(uint256 chainId) private returns (uint8 number, bytes memory message) {
        message = mailbox.read(chainId, address(this), _session(chainId).tload(), "");
        number = _advance(chainId, chainId, message);
    }

    /// @dev Nothing waits for a Post. Without its trace in the later sessions, a transaction could use up its number
    /// with a Post of its own, and then serve the next call first.
    function _advance(uint256 chainId, uint256 writer, bytes memory message) private returns (uint8 number) {
        uint256 session = _session(chainId).tload();
        number = uint8(session);
        uint256 posts = bytes1(message) == POST ? uint256(keccak256(abi.encode(session, writer))) : session >> 8;
        _session(chainId).tstore(posts << 8 | SafeCast.toUint8(uint256(number) + 1));
    }

    function _session(uint256 chainId) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(chainId).asUint256();
    }
}

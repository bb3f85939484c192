// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {CallProxy} from "./CallProxy.sol";
import {ICallRouter} from "./ICallRouter.sol";
import {IMailbox} from "../mailbox/IMailbox.sol";
import {Inbox} from "../mailbox/Inbox.sol";

/// @title Turns the calls of proxies into messages, and messages into calls.
/// @notice It has the same address on every rollup, and no owner.
/// @dev See docs/spec/mailbox.md, "The router". These messages have an empty label:
///
///     Call:    0x00, the caller (20 bytes), the target (20 bytes), the call data
///     Return:  0x01, the hash of the Call's session and data (32 bytes), the result
///     Post:    0x02, and the rest as in a Call. It gets no Return
///
/// Their session id summarizes the earlier messages of the two routers, in both directions together: a hash of them
/// (30 bytes), how many Calls are open (1 byte), and how many messages there were (1 byte). The first session is zero.
///
/// A view's response has the label "view", the request's hash as the session, and only the result as its data.
contract CallRouter is ICallRouter {
    using Bytes for bytes;
    using TransientSlot for *;

    bytes1 private constant CALL = 0x00;
    bytes1 private constant RETURN = 0x01;
    bytes1 private constant POST = 0x02;
    uint256 private constant CALL_HEAD = 41;
    uint256 private constant RETURN_HEAD = 33;

    bytes private constant VIEW = "view";
    uint256 private constant QUESTION_HEAD = 48;
    uint256 private constant MAX_QUESTIONS = 8;
    uint256 private constant MAX_ANSWER = 1024;

    /// @dev The maximum calldata of a view, so that `ViewMissing` fits the 1,024 bytes of revert data the queue reads.
    uint256 private constant MAX_VIEW_DATA = 848;

    uint256 private constant VIEW_GAS = 300_000;

    /// @dev Covers the 1/64 of the gas that a call retains (EIP-150), and the cost of the call itself.
    uint256 private constant VIEW_GAS_MARGIN = 10_000;

    IMailbox public immutable mailbox;
    address private immutable _proxyCode = address(new CallProxy());

    /// @dev The mailbox's `position()` after the last `take`. The slot is never zero, so its write cost is constant.
    uint64 private _takenXt = 1;
    uint64 private _takenMessages;

    /// @dev The view results that the last `take` read. Not transient, because `take` is a separate transaction.
    uint64 private _answersSize;
    bytes32[32] private _answers;

    /// @dev True while views run for another rollup. Uses transient slot 0; sessions use chain ids, never 0, as slots.
    bool private transient _isAnswering;

    constructor(IMailbox mailbox_) {
        mailbox = mailbox_;
        Inbox.initialize(_answers);
    }

    /// @inheritdoc ICallRouter
    function serve(uint256[] calldata callers) external {
        for (uint256 i = 0; i < callers.length; i++) {
            (uint256 session, bytes memory message) = _receive(callers[i]);
            _execute(callers[i], session, message);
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
        bytes memory message = abi.encodePacked(CALL, caller, target, data);
        uint256 session = _send(chainId, message);
        bytes32 call = _hashOf(session, message);
        (session, message) = _receive(chainId);
        while (!_isReturnOf(call, message)) {
            _execute(chainId, session, message);
            (session, message) = _receive(chainId);
        }
        return message.splice(RETURN_HEAD);
    }

    /// @inheritdoc ICallRouter
    function answer(uint256 home, bytes[] calldata questions) external {
        require(questions.length <= MAX_QUESTIONS, TooManyViews());
        _isAnswering = true;
        for (uint256 i = 0; i < questions.length; i++) {
            bytes calldata question = questions[i];
            bytes32 key = _keyOf(question);
            // slither-disable-next-line reentrancy-benign: the mailbox never calls back, and views are static.
            mailbox.write(home, address(this), uint256(key), VIEW, _runView(home, question));
            emit ViewAnswered(home, question);
        }
        _isAnswering = false;
    }

    /// @inheritdoc ICallRouter
    function take(bytes[] calldata questions) external {
        require(questions.length <= MAX_QUESTIONS, TooManyViews());
        (uint64 xt, uint64 messages) = mailbox.position();
        require(messages == 0, ViewAfterMessage());
        // slither-disable-next-line uninitialized-local: it starts empty.
        bytes memory packed;
        for (uint256 i = 0; i < questions.length; i++) {
            bytes32 key = _keyOf(questions[i]);
            // slither-disable-next-line reentrancy-benign: the mailbox never calls back.
            bytes memory result = mailbox.read(uint64(bytes8(questions[i])), address(this), uint256(key), VIEW);
            _requireSize(result.length, MAX_ANSWER);
            packed = Inbox.append(packed, key, result);
        }
        Inbox.store(_answers, packed);
        (_takenXt, _takenMessages, _answersSize) = (xt, uint64(questions.length), uint64(packed.length));
    }

    /// @notice Returns the result that `take` has cached for a remote view. A proxy calls it inside a static call.
    function lookUp(bytes calldata question) external view returns (bytes memory) {
        require(!_isAnswering, ViewCrossesAgain());
        (uint64 xt, uint64 messages) = mailbox.position();
        (uint64 taken, uint64 size) = xt == _takenXt ? (_takenMessages, _answersSize) : (0, 0);
        // Cached view results are stale after any other message, which may have changed the remote state.
        require(messages == taken, ViewAfterMessage());
        (bool found, bytes memory result) = Inbox.find(Inbox.load(_answers, size), _keyOf(question));
        require(found, ViewMissing(question));
        return result;
    }

    /// @notice Reverts inside a static call and does nothing otherwise. This is the only way to detect a static call.
    function probeWrite() external {
        _isAnswering = false;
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
        // slither-disable-next-line unused-return: the address is known.
        Clones.cloneDeterministicWithImmutableArgs(_proxyCode, abi.encode(chainId, account), 0);
        emit ProxyCreated(chainId, account, proxy);
    }

    /// @dev Executes an incoming call through the caller's proxy. The router is never a valid target, because a proxy
    /// could pass any caller to `forward`.
    function _execute(uint256 chainId, uint256 session, bytes memory message) private {
        bool isCall = message.length >= CALL_HEAD && (message[0] == CALL || message[0] == POST);
        require(isCall, UnexpectedMessage(chainId, uint8(session)));
        bool wantsResult = message[0] == CALL;
        bytes32 call = _hashOf(session, message);
        address caller = address(bytes20(bytes32(message) << 8));
        bytes memory targetAndData = message.splice(21);
        require(address(bytes20(targetAndData)) != address(this), RouterIsNoTarget());
        bytes memory result = Address.functionCall(createProxy(chainId, caller), targetAndData);
        if (wantsResult) _send(chainId, abi.encodePacked(RETURN, call, result));
    }

    function _hashOf(uint256 session, bytes memory message) private pure returns (bytes32) {
        return keccak256(abi.encodePacked(session, message));
    }

    function _isReturnOf(bytes32 call, bytes memory message) private pure returns (bool) {
        return message.length >= RETURN_HEAD && message[0] == RETURN && bytes32(message.slice(1, RETURN_HEAD)) == call;
    }

    function _runView(uint256 home, bytes calldata question) private returns (bytes memory) {
        require(uint64(bytes8(question)) == block.chainid, InvalidQuestion());
        bytes memory targetAndData = question[28:];
        require(address(bytes20(targetAndData)) != address(this), RouterIsNoTarget());
        address proxy = createProxy(home, address(bytes20(question[8:])));
        // Require the full gas, or the sender could force a view that uses `try` into its `catch` branch.
        require(gasleft() >= VIEW_GAS + VIEW_GAS_MARGIN, TooLittleGasForView());
        // slither-disable-next-line return-bomb: the gas limit also bounds the size of the return data.
        (bool succeeded, bytes memory result) = proxy.staticcall{gas: VIEW_GAS}(targetAndData);
        // slither-disable-next-line unused-return: it returns its argument or reverts.
        Address.verifyCallResult(succeeded, result);
        _requireSize(result.length, MAX_ANSWER);
        return result;
    }

    /// @dev Validates the size of a view request, and returns its hash.
    function _keyOf(bytes calldata question) private pure returns (bytes32) {
        require(question.length >= QUESTION_HEAD, InvalidQuestion());
        _requireSize(question.length - QUESTION_HEAD, MAX_VIEW_DATA);
        return keccak256(question);
    }

    function _requireSize(uint256 size, uint256 limit) private pure {
        require(size <= limit, ViewTooLarge(size, limit));
    }

    /// @dev Writes a message. Session ids restart at 0 in each transaction, so a leg's second transaction is rejected.
    function _send(uint256 chainId, bytes memory message) private returns (uint256 session) {
        try mailbox.write(chainId, address(this), _session(chainId).tload(), "", message) {}
        catch (bytes memory reason) {
            require(bytes4(reason) != IMailbox.MessageExists.selector, OneTransactionPerRollup(chainId));
            // slither-disable-next-line unused-return: this call always reverts.
            Address.verifyCallResult(false, reason);
        }
        return _advance(chainId, block.chainid, message);
    }

    function _receive(uint256 chainId) private returns (uint256 session, bytes memory message) {
        message = mailbox.read(chainId, address(this), _session(chainId).tload(), "");
        session = _advance(chainId, chainId, message);
    }

    /// @dev Advances the session id past this message, and returns the message's own id. A revert rolls the id back, so
    /// with a plain counter a reverting frame could read a message that is meant for a later frame.
    function _advance(uint256 chainId, uint256 writer, bytes memory message) private returns (uint256 session) {
        session = _session(chainId).tload();
        uint256 open = uint8(session >> 8);
        if (bytes1(message) == CALL) open++;
        if (bytes1(message) == RETURN) open = Math.saturatingSub(open, 1);
        // Do not hash the outermost call's result, or a changed swap price would change all later session ids.
        uint256 history = bytes1(message) == RETURN && open == 0
            ? session >> 16
            : uint256(keccak256(abi.encodePacked(session, writer, message)));
        _session(chainId).tstore(history << 16 | open << 8 | SafeCast.toUint8((session & 0xff) + 1));
    }

    function _session(uint256 chainId) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(chainId).asUint256();
    }
}

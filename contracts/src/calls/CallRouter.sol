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

/// @title Carries contract calls between rollups as mailbox messages.
/// @notice It has the same address on every rollup, and no owner.
/// @dev See docs/spec/mailbox.md, "The router". Calls use three kinds of message, all with an empty label:
///
///     Call:    0x00, the caller (20 bytes), the target (20 bytes), the call data
///     Return:  0x01, the hash of the Call's session and data (32 bytes), the result
///     Post:    0x02, and the rest as in a Call. It gets no Return
///
/// A message's session id is derived from all earlier messages between the two routers: their hash (30 bytes), the
/// number of Calls that await a Return (1 byte), and the number of messages (1 byte). The first session id is zero.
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
    uint256 private constant REQUEST_HEAD = 48;
    uint256 private constant MAX_REQUESTS = 8;
    uint256 private constant MAX_VIEW_RESULT = 1024;

    /// @dev The calldata limit of a cross-rollup view call. The `ViewMissing` error repeats the calldata, and the queue
    /// reads only 1,024 bytes of revert data.
    uint256 private constant MAX_VIEW_DATA = 848;

    uint256 private constant VIEW_GAS = 300_000;

    /// @dev The gas that the router needs beyond a view function's gas limit in order to call it. It covers the call's
    /// own cost, and the 1/64 that EIP-150 withholds from the callee.
    uint256 private constant VIEW_GAS_MARGIN = 10_000;

    IMailbox public immutable mailbox;
    address private immutable _proxyCode = address(new CallProxy());

    /// @dev The xT for which the router has cached other rollups' view results, and its mailbox message count then. The
    /// cache is valid only while both are unchanged. Starts at 1, so that the first write costs no extra gas.
    uint64 private _cachedXt = 1;
    uint64 private _cachedMessages;

    /// @dev Caches the results of view calls that other rollups ran for the current xT. The cache is not in transient
    /// storage, because one transaction fills it and later transactions of the leg read it.
    uint64 private _viewResultsSize;
    bytes32[32] private _viewResults;

    /// @dev True while the router runs view calls for another rollup. It occupies transient slot 0, which is free
    /// because the router's other transient slots are chain ids.
    bool private transient _isRunningViews;

    /// @dev True during `serve`. It shares transient slot 0.
    bool private transient _isServing;

    constructor(IMailbox mailbox_) {
        mailbox = mailbox_;
        Inbox.initialize(_viewResults);
    }

    /// @inheritdoc ICallRouter
    // slither-disable-next-line reentrancy-no-eth: the flag is the guard against reentrancy.
    function serve(uint256[] calldata callers) external {
        // `Orders` relies on this to know whose calls run while it checks a minimum.
        require(!_isServing, NestedServe());
        _isServing = true;
        for (uint256 i = 0; i < callers.length; i++) {
            (uint256 session, bytes memory message) = _receive(callers[i]);
            _execute(callers[i], session, message);
        }
        _isServing = false;
    }

    /// @inheritdoc ICallRouter
    function post(uint256 chainId, address target, bytes calldata data) external {
        _send(chainId, abi.encodePacked(POST, msg.sender, target, data));
    }

    /// @notice Calls a contract on another rollup, and executes any calls back from there until the result arrives.
    /// @param caller must be `msg.sender`, unless that is the target's local proxy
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
    function runViews(uint256 home, bytes[] calldata requests) external {
        require(requests.length <= MAX_REQUESTS, TooManyViews());
        _isRunningViews = true;
        for (uint256 i = 0; i < requests.length; i++) {
            bytes calldata request = requests[i];
            bytes32 key = _keyOf(request);
            // slither-disable-next-line reentrancy-benign: the mailbox never calls back, and views are static.
            mailbox.write(home, address(this), uint256(key), VIEW, _runView(home, request));
            emit ViewExecuted(home, request);
        }
        _isRunningViews = false;
    }

    /// @inheritdoc ICallRouter
    function readViewResults(bytes[] calldata requests) external {
        require(requests.length <= MAX_REQUESTS, TooManyViews());
        (uint64 xt, uint64 messages) = mailbox.position();
        require(messages == 0, ViewAfterMessage());
        // slither-disable-next-line uninitialized-local: the byte array is meant to start empty.
        bytes memory packed;
        for (uint256 i = 0; i < requests.length; i++) {
            bytes32 key = _keyOf(requests[i]);
            // slither-disable-next-line reentrancy-benign: the mailbox never calls back.
            bytes memory result = mailbox.read(uint64(bytes8(requests[i])), address(this), uint256(key), VIEW);
            _requireSize(result.length, MAX_VIEW_RESULT);
            packed = Inbox.append(packed, key, result);
        }
        Inbox.store(_viewResults, packed);
        (_cachedXt, _cachedMessages, _viewResultsSize) = (xt, uint64(requests.length), uint64(packed.length));
    }

    /// @notice Returns the cached result of a view function that another rollup ran for the current xT.
    function lookUp(bytes calldata request) external view returns (bytes memory) {
        require(!_isRunningViews, ViewCrossesAgain());
        (uint64 xt, uint64 messages) = mailbox.position();
        (uint64 cached, uint64 size) = xt == _cachedXt ? (_cachedMessages, _viewResultsSize) : (0, 0);
        // Refuse cached results of another rollup's views once the xT has read or written a further mailbox message,
        // because that message may have changed the other rollup's state.
        require(messages == cached, ViewAfterMessage());
        (bool found, bytes memory result) = Inbox.find(Inbox.load(_viewResults, size), _keyOf(request));
        require(found, ViewMissing(request));
        return result;
    }

    /// @notice Lets a proxy detect that it is inside a static call: this function writes state, so it reverts there.
    /// Otherwise it has no effect.
    function probeWrite() external {
        _isRunningViews = false;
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
        // slither-disable-next-line unused-return: the clone's address was already computed above.
        Clones.cloneDeterministicWithImmutableArgs(_proxyCode, abi.encode(chainId, account), 0);
        emit ProxyCreated(chainId, account, proxy);
    }

    /// @dev Executes a call from another rollup, through the local proxy that represents its caller. The call must not
    /// target the router, which trusts proxies to name the caller and so would allow impersonation.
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

    function _runView(uint256 home, bytes calldata request) private returns (bytes memory) {
        require(uint64(bytes8(request)) == block.chainid, InvalidViewRequest());
        bytes memory targetAndData = request[28:];
        require(address(bytes20(targetAndData)) != address(this), RouterIsNoTarget());
        address proxy = createProxy(home, address(bytes20(request[8:])));
        // Make sure that the view function gets its full gas limit. With less gas, a call inside its `try` block could
        // fail, which would let the transaction's sender manipulate the result.
        require(gasleft() >= VIEW_GAS + VIEW_GAS_MARGIN, TooLittleGasForView());
        // slither-disable-next-line return-bomb: the gas limit also bounds the size of the return data.
        (bool succeeded, bytes memory result) = proxy.staticcall{gas: VIEW_GAS}(targetAndData);
        // slither-disable-next-line unused-return: `verifyCallResult` only returns its argument or reverts.
        Address.verifyCallResult(succeeded, result);
        _requireSize(result.length, MAX_VIEW_RESULT);
        return result;
    }

    /// @dev Checks the size of a request to run a view function on another rollup, and returns its hash.
    function _keyOf(bytes calldata request) private pure returns (bytes32) {
        require(request.length >= REQUEST_HEAD, InvalidViewRequest());
        _requireSize(request.length - REQUEST_HEAD, MAX_VIEW_DATA);
        return keccak256(request);
    }

    function _requireSize(uint256 size, uint256 limit) private pure {
        require(size <= limit, ViewTooLarge(size, limit));
    }

    /// @dev Writes a mailbox message to another rollup's router. Message ids restart at 0 in each transaction, so if a
    /// second transaction of the leg calls the same rollup, the mailbox rejects its message as a duplicate.
    function _send(uint256 chainId, bytes memory message) private returns (uint256 session) {
        try mailbox.write(chainId, address(this), _session(chainId).tload(), "", message) {}
        catch (bytes memory reason) {
            require(bytes4(reason) != IMailbox.MessageExists.selector, OneTransactionPerRollup(chainId));
            // slither-disable-next-line unused-return: this call only rethrows the mailbox's error.
            Address.verifyCallResult(false, reason);
        }
        return _advance(chainId, block.chainid, message);
    }

    function _receive(uint256 chainId) private returns (uint256 session, bytes memory message) {
        message = mailbox.read(chainId, address(this), _session(chainId).tload(), "");
        session = _advance(chainId, chainId, message);
    }

    /// @dev Returns the session id for a message between two routers, and hashes the message into the next id. A
    /// counter would not do: a revert rolls it back, so two different calls could get the same id and read each other's
    /// messages.
    function _advance(uint256 chainId, uint256 writer, bytes memory message) private returns (uint256 session) {
        session = _session(chainId).tload();
        uint256 open = uint8(session >> 8);
        if (bytes1(message) == CALL) open++;
        if (bytes1(message) == RETURN) open = Math.saturatingSub(open, 1);
        // Do not hash a top-level call's return value into the next session id. A result that varies between
        // simulations, such as a swap's price, then leaves the ids of later messages unchanged.
        uint256 history = bytes1(message) == RETURN && open == 0
            ? session >> 16
            : uint256(keccak256(abi.encodePacked(session, writer, message)));
        _session(chainId).tstore(history << 16 | open << 8 | SafeCast.toUint8((session & 0xff) + 1));
    }

    function _session(uint256 chainId) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(chainId).asUint256();
    }
}

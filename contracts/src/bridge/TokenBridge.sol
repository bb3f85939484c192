// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {HourlyLimit} from "./HourlyLimit.sol";
import {ITokenBridge} from "./ITokenBridge.sol";
import {Mailbox} from "../mailbox/Mailbox.sol";
import {PERMIT2_ADDRESS} from "../orders/IPermit2.sol";
import {Orders} from "../orders/Orders.sol";
import {RemoteAccount} from "./RemoteAccount.sol";
import {WrappedToken} from "./WrappedToken.sol";

/// @title Locks tokens on their home rollup, and mints their wrappers on other rollups.
/// @notice It has the same address on every rollup, and no owner. It tracks balances per peer, so a hostile
/// rollup can take no more than was sent to it, and can mint only the wrappers of its own tokens.
/// @dev A message costs about 300 gas a byte, so the two most common calls between bridges use the packed arguments
/// below. An *asset* names a token in 21 bytes: a flag that is 1 if the called rollup is the token's home and 0 if the
/// calling one is, followed by the token's address on its home rollup.
/// `RemoteAccount` describes how the calls are packed.
///
///     receiveTokens:  source (8 bytes), asset, amount (32), receiver (20)
///     receiveCall:    source (8 bytes), asset, amount (32), sender (20), asset to bring back, the calls
///     its result:     amount brought back (32), amount unspent (32), the last call's result
contract TokenBridge is ITokenBridge, ReentrancyGuardTransient {
    using Bytes for bytes;
    using HourlyLimit for HourlyLimit.Allowance;
    using TransientSlot for *;

    struct Origin {
        uint64 home;
        address token;
    }

    /// @dev The bridge's accounting of one token for one peer rollup. `isIntroduced` is set when a transfer tells the
    /// peer to deploy the token's wrapper, and is cleared when all tokens have returned. Locked tokens do not imply it,
    /// because a donation locks tokens without a transfer.
    struct Book {
        uint232 locked;
        bool isListed;
        bool isIntroduced;
        bool hasAllowance;
        HourlyLimit.Allowance hourly;
    }

    /// @notice A token's bridged balance and limits for one peer rollup. A limit of 2^208 - 1 means unlimited.
    /// @param token its address on this rollup
    /// @param homeToken its address on its home rollup, which differs for a wrapped token
    /// @param amount what is locked for the peer, or a wrapped token's supply
    /// @param raisedAt the Unix time from which `raisedLimit` applies; both are zero if no increase is scheduled
    struct BookReport {
        address token;
        address homeToken;
        uint256 amount;
        uint256 limit;
        uint256 raisedLimit;
        uint256 raisedAt;
    }

    /// @notice The timelock, in seconds, for raising an hourly limit, so that a stolen admin key cannot lift it at
    /// once.
    uint48 public constant RAISE_DELAY = 2 days;

    address private constant ETHER = address(0);

    /// @dev The gas limit for reading a token's name, symbol or decimals. A caller cannot make that read fail by
    /// supplying too little gas, because the rest of the transaction would then run out of gas too.
    uint256 private constant METADATA_GAS = 100_000;

    /// @dev The highest address of a precompile, that of EIP-7951.
    uint160 private constant LAST_PRECOMPILE = 0x100;

    CallRouter public immutable router;
    Orders public immutable orders;
    address private immutable _mailbox;
    address private immutable _adapter;
    address private immutable _wrapperCode = address(new WrappedToken());
    address private immutable _accountCode = address(new RemoteAccount());

    /// @inheritdoc ITokenBridge
    mapping(address wrapper => Origin) public originOf;

    mapping(uint256 peer => mapping(address token => Book)) private _books;
    mapping(uint256 peer => address[]) private _listed;

    /// @param adapter the network's ERC-7786 adapter, which is named only so that nobody sends tokens to it
    // slither-disable-next-line missing-zero-check: the bridge only compares receivers with the adapter.
    constructor(Orders orders_, address adapter) {
        (orders, router, _adapter) = (orders_, orders_.router(), adapter);
        _mailbox = address(router.mailbox());
    }

    /// @dev Accepts plain ether transfers only while the bridge collects funds from a user's account.
    receive() external payable {
        require(_reentrancyGuardEntered(), WrongValue(msg.value, 0));
    }

    /// @inheritdoc ITokenBridge
    function send(uint256 chainId, address token, uint256 amount, address to) external payable returns (uint256 sent) {
        Origin memory origin = _originOf(token);
        sent = _takeFromCaller(chainId, origin, amount);
        router.post(chainId, address(this), _message(this.receiveTokens.selector, _asset(chainId, origin), sent, to));
    }

    /// @inheritdoc ITokenBridge
    // slither-disable-next-line reentrancy-balance,reentrancy-no-eth: nested calls book their own amounts.
    function sendAndCall(Request calldata request) external payable returns (uint256 returned, bytes memory result) {
        require(request.receiver != address(0), ReceiverCannotSpend(request.receiver));
        Origin memory input = _originOf(request.token);
        Origin memory output = Origin(SafeCast.toUint64(request.returnHome), request.returnToken);
        bytes memory response = _callPeer(request, input, output);
        (uint256 brought, uint256 unspent) = abi.decode(response, (uint256, uint256));
        returned = _give(request.chainId, output, request.receiver, brought);
        require(returned >= request.minimum, ReturnedTooLittle(returned, request.minimum));
        _give(request.chainId, input, msg.sender, unspent);
        result = response.slice(64);
    }

    /// @inheritdoc ITokenBridge
    function introduce(uint256 chainId, address token) public {
        (bytes32 name, bytes32 symbol, uint8 decimals) = ("Ether", "ETH", 18);
        if (token != ETHER) {
            _requireHomeToken(token);
            name = _metadata(token, IERC20Metadata.name.selector, "");
            symbol = _metadata(token, IERC20Metadata.symbol.selector, "");
            decimals = uint8(uint256(_metadata(token, IERC20Metadata.decimals.selector, bytes32(uint256(18)))));
        }
        bytes memory message = abi.encodeCall(this.createWrapper, (_here(), token, name, symbol, decimals));
        router.post(chainId, address(this), message);
    }

    /// @inheritdoc ITokenBridge
    function fill(uint256 chainId, address token, uint256 amount) external payable returns (uint256 filled) {
        if (token != ETHER) _requireHomeToken(token);
        _requireValue(token, amount);
        filled = _lock(chainId, token, msg.sender, amount);
        emit DeficitFilled(chainId, token, msg.sender, filled);
    }

    /// @notice Limits the net amount of a token that may be bridged in from a rollup per hour. An increase takes effect
    /// after `RAISE_DELAY`, any other change immediately. Each call cancels a pending increase.
    /// @param token its address on this rollup
    /// @param limit 2^208 - 1 or more removes the limit, and zero blocks all inflows
    function setHourlyLimit(uint256 chainId, address token, uint256 limit) external {
        require(msg.sender == Mailbox(_mailbox).admin(), NotAdmin(msg.sender));
        Book storage book = _books[chainId][token];
        if (_isLimited(book) && limit > book.hourly.limit()) {
            uint48 effectiveAt = uint48(block.timestamp) + RAISE_DELAY;
            book.hourly.raiseLimit(limit, effectiveAt);
            emit HourlyLimitScheduled(chainId, token, limit, effectiveAt);
        } else {
            book.hasAllowance = true;
            book.hourly.setLimit(limit);
            emit HourlyLimitSet(chainId, token, limit);
        }
    }

    /// @notice Deploys a wrapped token, at the request of the bridge on the token's home rollup. A repeated request
    /// updates the name, symbol and decimals only while the wrapper's supply is 0.
    function createWrapper(uint64 home, address token, bytes32 name, bytes32 symbol, uint8 decimals) external {
        _requireBridgeOf(home);
        address wrapper = wrapperOf(home, token);
        if (wrapper.code.length == 0) {
            // slither-disable-next-line unused-return: the clone's address was already computed above.
            Clones.cloneDeterministic(_wrapperCode, _salt(home, token));
            originOf[wrapper] = Origin(home, token);
            _listed[home].push(wrapper);
            emit WrapperCreated(home, token, wrapper);
        }
        if (IERC20(wrapper).totalSupply() == 0) WrappedToken(wrapper).describe(name, symbol, decimals);
    }

    /// @notice Mints or releases incoming tokens. Called by `send` on another rollup's bridge.
    function receiveTokens() external {
        (uint64 source, Origin memory origin, uint256 amount, address to) = _readMessage();
        _give(source, origin, to, amount);
    }

    /// @notice Mints or releases bridged tokens and has the sender's account make its calls. Called by
    /// `sendAndCall` on another rollup's bridge.
    function receiveCall() external {
        (uint64 source, Origin memory input, uint256 amount, address sender) = _readMessage();
        address account = accountOf(source, sender);
        // slither-disable-next-line unused-return: the clone's address was already computed above.
        if (account.code.length == 0) Clones.cloneDeterministic(_accountCode, _salt(source, sender));
        // Forbid reentrant use of the sender's account, which holds its tokens during the calls. If the sender is an
        // app with many users, one user's nested request could otherwise take another user's tokens.
        TransientSlot.BooleanSlot isBusy = bytes32(bytes20(account)).asBoolean();
        require(!isBusy.tload(), ReentrancyGuardReentrantCall());
        isBusy.tstore(true);
        bytes memory response = _runCalls(source, input, amount, account);
        isBusy.tstore(false);
        assembly ("memory-safe") {
            return(add(response, 32), mload(response))
        }
    }

    /// @inheritdoc ITokenBridge
    function wrapperOf(uint256 home, address token) public view returns (address) {
        return Clones.predictDeterministicAddress(_wrapperCode, _salt(home, token));
    }

    /// @inheritdoc ITokenBridge
    function accountOf(uint256 chainId, address owner) public view returns (address) {
        return Clones.predictDeterministicAddress(_accountCode, _salt(chainId, owner));
    }

    /// @notice Returns how much of a local token is locked to back its wrapped token on the given rollup.
    function locked(uint256 chainId, address token) external view returns (uint256) {
        return _books[chainId][token].locked;
    }

    /// @notice Returns how much of a token may still be bridged in from the given rollup under its hourly limit.
    function available(uint256 chainId, address token) external view returns (uint256) {
        Book storage book = _books[chainId][token];
        return _isLimited(book) ? book.hourly.available() : type(uint256).max;
    }

    /// @notice Returns a token's bridged balance and hourly limits for one rollup. Calls no third-party token code.
    function bookOf(uint256 chainId, address token) public view returns (BookReport memory report) {
        Book storage book = _books[chainId][token];
        Origin memory origin = _originOf(token);
        (report.token, report.homeToken) = (token, origin.token);
        report.amount = origin.token != token && origin.home == chainId ? IERC20(token).totalSupply() : book.locked;
        report.limit = book.hasAllowance ? book.hourly.limit() : HourlyLimit.HIGHEST;
        if (book.hasAllowance && book.hourly.raisedAt > block.timestamp) {
            (report.raisedLimit, report.raisedAt) = (book.hourly.raised, book.hourly.raisedAt);
        }
    }

    /// @notice Lists the bridged balances and hourly limits of all tokens ever locked for the given rollup, and of that
    /// rollup's wrapped tokens here. The oldest entry has index 0. A page with fewer than `count` entries is the last.
    function books(uint256 chainId, uint256 first, uint256 count) external view returns (BookReport[] memory page) {
        address[] storage tokens = _listed[chainId];
        page = new BookReport[](Math.min(count, Math.saturatingSub(tokens.length, first)));
        for (uint256 i = 0; i < page.length; i++) page[i] = bookOf(chainId, tokens[first + i]);
    }

    function _isLimited(Book storage book) private view returns (bool) {
        return book.hasAllowance && book.hourly.limit() != HourlyLimit.HIGHEST;
    }

    function _requireHomeToken(address token) private view {
        // Call `allowance` to tell an ERC-20 from an ERC-721. An NFT also has `transferFrom` and `balanceOf`, so the
        // bridge could lock it but never release it.
        (bool isErc20, bytes memory response) = token.staticcall(abi.encodeCall(IERC20.allowance, (token, token)));
        require(isErc20 && response.length >= 32 && originOf[token].home == 0, NotAToken(token));
    }

    function _requireValue(address token, uint256 amount) private view {
        uint256 value = token == ETHER ? amount : 0;
        require(msg.value == value, WrongValue(msg.value, value));
    }

    function _callPeer(Request calldata request, Origin memory input, Origin memory output)
        private
        returns (bytes memory)
    {
        uint256 peer = request.chainId;
        // An order's executor calls nothing but its token and the call that its user has signed. So if it calls this
        // function, that user has signed this very request. An app that an order calls is a sender of its own.
        address sender = msg.sender.code.length == 0 ? msg.sender : orders.ownerOf(msg.sender);
        uint256 sent = _takeFromCaller(peer, input, request.amount);
        bytes memory message = _message(this.receiveCall.selector, _asset(peer, input), sent, sender);
        message = abi.encodePacked(message, _asset(peer, output), _pack(request.calls));
        return router.forward(peer, address(this), address(this), message);
    }

    /// @dev Encodes a list of calls as `RemoteAccount` describes it.
    function _pack(Call[] calldata calls) private pure returns (bytes memory packed) {
        for (uint256 i = 0; i < calls.length; i++) {
            Call calldata call = calls[i];
            uint16 length = SafeCast.toUint16(call.data.length);
            require(call.amountAt == 0 || uint256(call.amountAt) + 32 <= length, AmountOutsideData(i));
            uint8 mode = call.amount == 0 ? 0 : call.amount == type(uint256).max ? 1 : 2;
            bytes memory head = abi.encodePacked(call.target, call.token, call.amountAt, mode, length);
            // slither-disable-next-line encode-packed-collision: the head holds the lengths of what follows.
            packed = bytes.concat(packed, head, mode == 2 ? abi.encode(call.amount) : bytes(""), call.data);
        }
    }

    /// @dev Runs the calls of a `sendAndCall` from the sender's account, and bridges the proceeds and unspent tokens
    /// back. Tokens that the account held before stay there, so that savings or donations cannot affect the outcome.
    // slither-disable-next-line reentrancy-no-eth: `receiveCall` lets only one request use an account at a time.
    function _runCalls(uint64 source, Origin memory input, uint256 amount, address account)
        private
        returns (bytes memory)
    {
        Origin memory output = _readAsset(source, msg.data[85:106]);
        uint256 oldInput = _held(input, account);
        uint256 oldOutput = msg.data.length == 106 ? 0 : _held(output, account);
        _give(source, input, account, amount);
        bytes memory result = RemoteAccount(payable(account)).run(_local(input), oldInput, msg.data[106:]);
        uint256 brought = _takeAbove(oldOutput, source, output, account);
        return abi.encodePacked(brought, _takeAbove(oldInput, source, input, account), result);
    }

    function _takeFromCaller(uint256 peer, Origin memory origin, uint256 amount) private returns (uint256) {
        _requireValue(_local(origin), amount);
        return _take(peer, origin, msg.sender, amount);
    }

    function _takeAbove(uint256 kept, uint256 peer, Origin memory origin, address account) private returns (uint256) {
        return _take(peer, origin, account, Math.saturatingSub(_held(origin, account), kept));
    }

    /// @dev Returns an account's token balance, or zero if the wrapped token is not deployed yet.
    function _held(Origin memory origin, address account) private view returns (uint256) {
        address token = _local(origin);
        return origin.home != _here() && token.code.length == 0 ? 0 : _balance(token, account);
    }

    /// @dev Burns or locks outgoing tokens, and returns the amount that the destination rollup may mint or release.
    function _take(uint256 peer, Origin memory origin, address from, uint256 amount) private returns (uint256) {
        // slither-disable-next-line incorrect-equality: the comparison only skips a transfer of zero tokens.
        if (amount == 0) return 0;
        address token = _local(origin);
        Book storage book = _books[peer][token];
        if (origin.home == _here()) {
            // Before a token's first transfer, have the destination rollup deploy its wrapper. `introduce` also reverts
            // if the token is itself a wrapper, which must never be locked.
            if (!book.isIntroduced) {
                // slither-disable-next-line reentrancy-no-eth: the next call reaches untrusted code only read-only.
                introduce(peer, token);
                book.isIntroduced = true;
            }
            amount = _lock(peer, token, from, amount);
        } else {
            WrappedToken(token).burn(from, amount);
        }
        if (_isLimited(book)) book.hourly.giveBack(amount);
        emit TokensSent(peer, token, from, amount);
        return amount;
    }

    /// @dev Mints or releases incoming tokens, and returns the amount that the receiver got.
    function _give(uint256 peer, Origin memory origin, address to, uint256 amount) private returns (uint256) {
        // slither-disable-next-line incorrect-equality: the comparison only skips a transfer of zero tokens.
        if (amount == 0) return 0;
        require(_canSpend(to, origin), ReceiverCannotSpend(to));
        address token = _local(origin);
        Book storage book = _books[peer][token];
        if (_isLimited(book) && !book.hourly.tryTake(amount)) {
            revert HourlyLimitExceeded(peer, amount, book.hourly.available());
        }
        emit TokensReceived(peer, token, to, amount);
        if (origin.home == _here()) {
            require(amount <= book.locked, MoreThanLocked(peer, amount, book.locked));
            book.locked -= uint232(amount);
            // slither-disable-next-line incorrect-equality: a plain transfer cannot change this internal counter.
            if (book.locked == 0) book.isIntroduced = false;
            if (token != ETHER) return _release(token, to, amount);
            Address.sendValue(payable(to), amount);
        } else {
            require(token.code.length > 0, NoWrapper(origin.home, origin.token));
            WrappedToken(token).mint(to, amount);
        }
        return amount;
    }

    /// @dev Returns false for the addresses that are known never to spend a token: precompiles, the network's own
    /// contracts, wrappers, and the token's own addresses on both rollups.
    function _canSpend(address to, Origin memory origin) private view returns (bool) {
        return uint160(to) > LAST_PRECOMPILE && to != origin.token && to != wrapperOf(origin.home, origin.token)
            && to != address(this) && to != address(router) && to != _mailbox && to != address(orders) && to != _adapter
            && to != PERMIT2_ADDRESS && to != _wrapperCode && to != _accountCode && originOf[to].home == 0;
    }

    function _lock(uint256 peer, address token, address from, uint256 amount) private returns (uint256 arrived) {
        // slither-disable-next-line reentrancy-benign: the transfer is nonReentrant, and yields the amount to record.
        arrived = _pull(token, from, amount);
        Book storage book = _books[peer][token];
        book.locked += SafeCast.toUint232(arrived);
        if (!book.isListed) {
            book.isListed = true;
            _listed[peer].push(token);
        }
    }

    /// @dev Moves tokens into the bridge, and returns by how much its balance grew. Reentrancy is forbidden, because a
    /// nested deposit would be counted twice.
    function _pull(address token, address from, uint256 amount) private nonReentrant returns (uint256) {
        uint256 before = _balance(token, address(this)) - msg.value;
        uint256 theirs = _balance(token, from);
        // slither-disable-next-line reentrancy-balance: this function is nonReentrant.
        if (from != msg.sender) RemoteAccount(payable(from)).pay(token, address(this), amount);
        else if (token != ETHER) SafeERC20.safeTransferFrom(IERC20(token), from, address(this), amount);
        // Reject a token that charges a fee on top of the amount: the bridge could never release it.
        require(_balance(token, from) + amount >= theirs, TokenTookMore(token));
        return Math.min(amount, _balance(token, address(this)) - before);
    }

    function _release(address token, address to, uint256 amount) private nonReentrant returns (uint256) {
        (uint256 ours, uint256 theirs) = (_balance(token, address(this)), _balance(token, to));
        SafeERC20.safeTransfer(IERC20(token), to, amount);
        require(_balance(token, address(this)) + amount >= ours, TokenTookMore(token));
        return _balance(token, to) - theirs;
    }

    function _message(bytes4 selector, bytes21 asset, uint256 amount, address account)
        private
        view
        returns (bytes memory)
    {
        return abi.encodePacked(selector, _here(), asset, amount, account);
    }

    function _readMessage() private view returns (uint64 source, Origin memory, uint256 amount, address account) {
        source = uint64(bytes8(msg.data[4:12]));
        _requireBridgeOf(source);
        amount = uint256(bytes32(msg.data[33:65]));
        return (source, _readAsset(source, msg.data[12:33]), amount, address(bytes20(msg.data[65:85])));
    }

    function _asset(uint256 peer, Origin memory origin) private view returns (bytes21) {
        require(origin.home == peer || origin.home == _here(), WrapperGoesOnlyHome(origin.token, origin.home));
        return bytes21(abi.encodePacked(origin.home == peer, origin.token));
    }

    /// @dev Decodes the token in a bridge message. The encoding allows only the sending rollup or this one as the
    /// token's home, so that a hostile rollup cannot mint wrappers of a third rollup's token.
    function _readAsset(uint64 source, bytes calldata asset) private view returns (Origin memory) {
        return Origin(asset[0] == 0 ? source : _here(), address(bytes20(asset[1:])));
    }

    function _requireBridgeOf(uint256 chainId) private view {
        require(msg.sender == router.proxyOf(chainId, address(this)), NotTheBridgeOf(chainId, msg.sender));
    }

    function _originOf(address token) private view returns (Origin memory origin) {
        origin = originOf[token];
        if (origin.home == 0) return Origin(_here(), token);
    }

    function _local(Origin memory origin) private view returns (address) {
        return origin.home == _here() ? origin.token : wrapperOf(origin.home, origin.token);
    }

    /// @dev Reads a token's name, symbol or decimals as one word, truncating a string to 32 bytes. ERC-20 makes all
    /// three functions optional, and some old tokens return their name as bytes32.
    function _metadata(address token, bytes4 selector, bytes32 otherwise) private view returns (bytes32) {
        // slither-disable-next-line return-bomb: the gas limit also bounds the size of the return data.
        (bool succeeded, bytes memory response) = token.staticcall{gas: METADATA_GAS}(abi.encodePacked(selector));
        if (!succeeded || response.length < 32) return otherwise;
        bool isString = response.length >= 64 && uint256(bytes32(response)) == 32;
        return bytes32(isString ? response.slice(64, 96) : response);
    }

    function _balance(address token, address account) private view returns (uint256) {
        return token == ETHER ? account.balance : IERC20(token).balanceOf(account);
    }

    function _here() private view returns (uint64) {
        return uint64(block.chainid);
    }

    function _salt(uint256 chainId, address account) private pure returns (bytes32) {
        return keccak256(abi.encode(chainId, account));
    }
}

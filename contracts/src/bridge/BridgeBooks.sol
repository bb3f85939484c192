// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Mailbox} from "../mailbox/Mailbox.sol";
import {Funds} from "./Funds.sol";
import {HourlyLimit} from "./HourlyLimit.sol";
import {ITokenBridge} from "./ITokenBridge.sol";
import {ITokenBridgeV2} from "./ITokenBridgeV2.sol";

/// @title The token bridge's record of each token and peer rollup: its wrapper, what is locked, and its hourly limit.
/// @notice A token crosses only once the admin has chosen its limit, for this token or by a default. A token adopts the
/// default when it is first locked or its wrapper is created, so a later change of the default cannot lift its limit or
/// trap its deposits.
abstract contract BridgeBooks is ITokenBridgeV2 {
    using HourlyLimit for HourlyLimit.Allowance;

    struct Origin {
        uint64 home;
        address token;
    }

    enum Choice {
        None,
        Unlimited,
        Limited
    }

    /// @dev Whether a token was ever locked for a peer, and whether also for another one.
    enum Listing {
        None,
        Alone,
        Shared
    }

    /// @dev What is locked of a token for all peers together. While a token has only its first peer, that peer's book
    /// is the total, and `amount` is unused. This saves a storage write in each transfer.
    struct Total {
        bool isListed;
        uint64 firstPeer;
        uint256 amount;
    }

    /// @dev The bridge's accounting of one token for one peer rollup. `isIntroduced` is set when a transfer tells the
    /// peer to deploy the token's wrapper, and is cleared when all tokens have returned. Locked tokens do not imply it,
    /// because a donation locks tokens without a transfer.
    struct Book {
        uint232 locked;
        Listing listing;
        bool isIntroduced;
        Choice choice;
        HourlyLimit.Allowance hourly;
    }

    /// @notice A token's bridged balance and limits for one peer rollup. A limit of 2^208 - 1 means unlimited, and
    /// a limit that is not chosen is zero.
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

    Mailbox private immutable _mailbox;
    address internal immutable _wrapperCode;

    /// @notice The hourly limit that ether and each rollup's wrapped ether start with. Zero means not chosen.
    uint208 public etherLimit;

    /// @notice Whether tokens start without an hourly limit. `etherLimit` takes precedence.
    bool public unlimitedByDefault;

    /// @inheritdoc ITokenBridge
    mapping(address wrapper => Origin) public originOf;

    mapping(uint256 peer => mapping(address token => Book)) internal _books;
    mapping(uint256 peer => address[]) internal _listed;
    mapping(address token => Total) private _totals;

    modifier onlyAdmin() {
        require(msg.sender == _mailbox.admin(), NotAdmin(msg.sender));
        _;
    }

    constructor(Mailbox mailbox, address wrapperCode) {
        (_mailbox, _wrapperCode) = (mailbox, wrapperCode);
    }

    /// @notice Limits the net amount of a token that may be bridged in from a rollup per hour. An increase takes effect
    /// after `RAISE_DELAY`, the first choice and any other change immediately. Each call cancels a pending increase.
    /// @param token its address on this rollup
    /// @param limit 2^208 - 1 or more removes the limit, and zero blocks all inflows
    function setHourlyLimit(uint256 chainId, address token, uint256 limit) external onlyAdmin {
        Book storage book = _books[chainId][token];
        if (_isLimited(book) && limit > book.hourly.limit()) {
            uint48 effectiveAt = uint48(block.timestamp) + RAISE_DELAY;
            book.hourly.raiseLimit(limit, effectiveAt);
            emit HourlyLimitScheduled(chainId, token, limit, effectiveAt);
        } else {
            _choose(book, limit);
            emit HourlyLimitSet(chainId, token, limit);
        }
    }

    /// @notice Chooses the hourly limit that ether and each rollup's wrapped ether start with, for each peer rollup.
    /// @param limit 2^208 - 1 or more means no limit, and zero withdraws the choice
    function setEtherLimit(uint256 limit) external onlyAdmin {
        etherLimit = uint208(Math.min(limit, HourlyLimit.HIGHEST));
        emit EtherLimitSet(etherLimit);
    }

    /// @notice Chooses whether tokens start without an hourly limit.
    function setUnlimitedByDefault(bool unlimited) external onlyAdmin {
        unlimitedByDefault = unlimited;
        emit UnlimitedByDefaultSet(unlimited);
    }

    /// @inheritdoc ITokenBridgeV2
    function hasLimit(uint256 chainId, address token) external view returns (bool) {
        return _books[chainId][token].choice != Choice.None || _defaultLimit(chainId, token) != 0;
    }

    /// @inheritdoc ITokenBridge
    function wrapperOf(uint256 home, address token) public view returns (address) {
        return Clones.predictDeterministicAddress(_wrapperCode, _salt(home, token));
    }

    /// @notice Returns how much of a local token is locked to back its wrapped token on the given rollup.
    function locked(uint256 chainId, address token) external view returns (uint256) {
        return _books[chainId][token].locked;
    }

    /// @notice Returns how much of a token may still be bridged in from the given rollup under its hourly limit.
    function available(uint256 chainId, address token) external view returns (uint256) {
        Book storage book = _books[chainId][token];
        if (_isLimited(book)) return book.hourly.available();
        uint256 limit = _limit(book, chainId, token);
        return limit == HourlyLimit.HIGHEST ? type(uint256).max : limit;
    }

    /// @notice Returns a token's bridged balance and hourly limits for one rollup. Calls no third-party token code.
    function bookOf(uint256 chainId, address token) public view returns (BookReport memory report) {
        Book storage book = _books[chainId][token];
        Origin memory origin = _originOf(token);
        (report.token, report.homeToken) = (token, origin.token);
        report.amount = origin.token != token && origin.home == chainId ? IERC20(token).totalSupply() : book.locked;
        report.limit = _limit(book, chainId, token);
        if (book.hourly.raisedAt > block.timestamp) {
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

    /// @dev Returns a token's book for a transfer. Reverts if its limit is not chosen.
    function _openBook(uint256 peer, address token) internal returns (Book storage book) {
        book = _books[peer][token];
        require(book.choice != Choice.None || _adoptDefault(peer, book, token), LimitNotChosen(peer, token));
    }

    /// @dev Gives a token the default limit if it has no limit yet, and returns whether it did.
    function _adoptDefault(uint256 peer, Book storage book, address token) internal returns (bool) {
        uint256 limit = book.choice == Choice.None ? _defaultLimit(peer, token) : 0;
        if (limit == 0) return false;
        _choose(book, limit);
        emit HourlyLimitSet(peer, token, limit);
        return true;
    }

    /// @dev Lists a token before it is first locked for a peer.
    function _list(uint256 peer, Book storage book, address token) internal {
        _listed[peer].push(token);
        Total storage total = _totals[token];
        if (!total.isListed) {
            (total.isListed, total.firstPeer, book.listing) = (true, SafeCast.toUint64(peer), Listing.Alone);
            return;
        }
        Book storage first = _books[total.firstPeer][token];
        if (first.listing == Listing.Alone) (first.listing, total.amount) = (Listing.Shared, first.locked);
        book.listing = Listing.Shared;
    }

    function _addLocked(Book storage book, address token, uint256 amount) internal {
        book.locked += SafeCast.toUint232(amount);
        if (_hasTotal(book, token)) _totals[token].amount += amount;
    }

    function _subtractLocked(Book storage book, address token, uint256 amount) internal {
        book.locked -= uint232(amount);
        // slither-disable-next-line incorrect-equality: a plain transfer cannot change this internal counter.
        if (book.locked == 0) book.isIntroduced = false;
        if (_hasTotal(book, token)) _totals[token].amount -= amount;
    }

    /// @dev Returns what is locked of a listed ERC-20 token for all peers together.
    function _totalLocked(Book storage book, address token) internal view returns (uint256) {
        return _hasTotal(book, token) ? _totals[token].amount : book.locked;
    }

    function _isLimited(Book storage book) internal view returns (bool) {
        return book.choice == Choice.Limited && book.hourly.limit() != HourlyLimit.HIGHEST;
    }

    function _originOf(address token) internal view returns (Origin memory origin) {
        origin = originOf[token];
        if (origin.home == 0) return Origin(_here(), token);
    }

    function _here() internal view returns (uint64) {
        return uint64(block.chainid);
    }

    function _salt(uint256 chainId, address account) internal pure returns (bytes32) {
        return keccak256(abi.encode(chainId, account));
    }

    /// @dev Ether needs no total, because the bridge's balance of it cannot shrink.
    function _hasTotal(Book storage book, address token) private view returns (bool) {
        return token != Funds.ETHER && book.listing == Listing.Shared;
    }

    function _choose(Book storage book, uint256 limit) private {
        bool isUnlimited = limit >= HourlyLimit.HIGHEST;
        // An unlimited token never reads its allowance, but a scheduled increase must not outlive the change.
        if (!isUnlimited || book.choice == Choice.Limited) book.hourly.setLimit(limit);
        book.choice = isUnlimited ? Choice.Unlimited : Choice.Limited;
    }

    function _limit(Book storage book, uint256 peer, address token) private view returns (uint256) {
        if (book.choice == Choice.None) return _defaultLimit(peer, token);
        return book.choice == Choice.Limited ? book.hourly.limit() : HourlyLimit.HIGHEST;
    }

    /// @dev Returns the limit that a token would start with, or zero if the admin has chosen none.
    function _defaultLimit(uint256 peer, address token) private view returns (uint256) {
        bool isEther = token == Funds.ETHER || token == wrapperOf(peer, Funds.ETHER);
        if (isEther && etherLimit != 0) return etherLimit;
        return unlimitedByDefault ? HourlyLimit.HIGHEST : 0;
    }
}

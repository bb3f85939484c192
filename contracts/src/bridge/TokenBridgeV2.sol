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
import {Mailbox} from "../mailbox/Mailbox.sol";
import {BridgeDeployer} from "../orders/BridgeDeployer.sol";
import {ITaxListener} from "../orders/ITaxListener.sol";
import {OrderExecution} from "../orders/OrderExecution.sol";
import {ReceiverRule} from "../orders/ReceiverRule.sol";
import {BridgeBooks} from "./BridgeBooks.sol";
import {Funds} from "./Funds.sol";
import {HourlyLimit} from "./HourlyLimit.sol";
import {ITokenBridge} from "./ITokenBridge.sol";
import {RemoteAccountV2} from "./RemoteAccountV2.sol";
import {TokenProbes} from "./TokenProbes.sol";
import {WrappedToken} from "./WrappedToken.sol";
import {WrappedTokenV2} from "./WrappedTokenV2.sol";

/// @title Locks tokens on their home rollup, and mints their wrappers on other rollups.
/// @notice It has the same address on every rollup, and no owner. It tracks balances per peer, so a hostile
/// rollup can take no more than was sent to it, and can mint only the wrappers of its own tokens.
/// @dev A message costs about 300 gas a byte, so the two most common calls between bridges use the packed arguments
/// below. An *asset* names a token in 21 bytes: a flag that is 1 if the called rollup is the token's home and 0 if the
/// calling one is, followed by the token's address on its home rollup.
/// `RemoteAccountV2` describes how the calls are packed.
///
///     receiveTokens:  source (8 bytes), asset, amount (32), receiver (20)
///     receiveCall:    source (8 bytes), asset, amount (32), sender (20), asset to bring back, the calls
///     its result:     amount brought back (32), amount unspent (32), the last call's result
contract TokenBridgeV2 is BridgeBooks, ITaxListener, ReceiverRule, ReentrancyGuardTransient {
    using Bytes for bytes;
    using Funds for address;
    using HourlyLimit for HourlyLimit.Allowance;
    using TokenProbes for address;
    using TransientSlot for *;

    /// @dev A token as both bridges know it, and its address on this rollup, which is derived only once.
    struct Asset {
        uint64 home;
        address token;
        address local;
    }

    address private constant ETHER = Funds.ETHER;

    CallRouter public immutable router;
    OrderExecution public immutable orders = OrderExecution(msg.sender);
    address private immutable _accountCode;
    bytes32 private immutable _executorHash;

    /// @dev The running order's input token if it was taxed, what the order offers, and what is left of that.
    address private transient _taxedToken;
    uint256 private transient _offered;
    uint256 private transient _afterTax;

    /// @dev `OrdersV2` deploys this contract, and expects the wrapper's implementation to be its first creation.
    constructor()
        BridgeBooks(
            Mailbox(BridgeDeployer(msg.sender).network().mailbox),
            address(new WrappedTokenV2(BridgeDeployer(msg.sender).network()))
        )
        ReceiverRule(BridgeDeployer(msg.sender).network())
    {
        router = orders.router();
        _accountCode = address(new RemoteAccountV2(_wrapperHash));
        _executorHash = _cloneHash(_executorImplementation);
    }

    /// @dev Accepts plain ether transfers only while the bridge collects funds from a user's account.
    receive() external payable {
        require(_reentrancyGuardEntered(), WrongValue(msg.value, 0));
    }

    /// @inheritdoc ITokenBridge
    function send(uint256 chainId, address token, uint256 amount, address to) external payable returns (uint256 sent) {
        Asset memory asset = _assetOf(chainId, token);
        sent = _takeFromCaller(chainId, asset, amount);
        bytes memory message =
            abi.encodePacked(this.receiveTokens.selector, _here(), _packAsset(chainId, asset), sent, to);
        router.post(chainId, address(this), message);
    }

    /// @inheritdoc ITokenBridge
    // slither-disable-next-line reentrancy-no-eth: nested calls book their own amounts.
    function sendAndCall(Request calldata request) external payable returns (uint256 returned, bytes memory result) {
        require(request.receiver != address(0), ReceiverCannotSpend(request.receiver));
        Asset memory input = _assetOf(request.chainId, request.token);
        Asset memory output = _assetFrom(SafeCast.toUint64(request.returnHome), request.returnToken);
        bytes memory response = _callPeer(request, input, output);
        (uint256 brought, uint256 unspent) = abi.decode(response, (uint256, uint256));
        returned = _give(request.chainId, output, request.receiver, brought);
        require(returned >= request.minimum, ReturnedTooLittle(returned, request.minimum));
        _give(request.chainId, input, msg.sender, unspent);
        result = response.splice(64);
    }

    /// @inheritdoc ITokenBridge
    function introduce(uint256 chainId, address token) public {
        (bytes32 name, bytes32 symbol, uint8 decimals) = ("Ether", "ETH", 18);
        if (token != ETHER) {
            _requireHomeToken(token);
            name = token.metadata(IERC20Metadata.name.selector, "");
            symbol = token.metadata(IERC20Metadata.symbol.selector, "");
            decimals = uint8(uint256(token.metadata(IERC20Metadata.decimals.selector, bytes32(uint256(18)))));
        }
        bytes memory message = abi.encodeCall(this.createWrapper, (_here(), token, name, symbol, decimals));
        router.post(chainId, address(this), message);
    }

    /// @inheritdoc ITokenBridge
    /// @dev If the bridge holds less of the token than it has locked, the amount first makes up for that, and only the
    /// rest is `filled`.
    // slither-disable-next-line reentrancy-no-eth: the transfer is nonReentrant.
    function fill(uint256 chainId, address token, uint256 amount) external payable returns (uint256 filled) {
        if (token != ETHER) _requireHomeToken(token);
        _requireValue(token, amount);
        Book storage book = _books[chainId][token];
        _adoptDefault(chainId, book, token);
        if (book.listing == Listing.None) _list(chainId, book, token);
        uint256 missing =
            token == ETHER ? 0 : Math.saturatingSub(_totalLocked(book, token), token.heldBy(address(this)));
        filled = Math.saturatingSub(_pull(token, msg.sender, amount, 0), missing);
        _addLocked(book, token, filled);
        emit DeficitFilled(chainId, token, msg.sender, filled);
    }

    /// @inheritdoc ITaxListener
    // slither-disable-next-line missing-zero-check: the zero address ends the note.
    function noteTax(address token, uint256 offered, uint256 tax) external {
        require(msg.sender == address(orders), NotOrders(msg.sender));
        (_taxedToken, _offered, _afterTax) = (token, offered, Math.saturatingSub(offered, tax));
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
            // A reserve may hold value against the wrapper from now on, so its limit needs the timelock.
            _adoptDefault(home, _books[home][wrapper], wrapper);
            emit WrapperCreated(home, token, wrapper);
        }
        if (IERC20(wrapper).totalSupply() == 0) WrappedToken(wrapper).describe(name, symbol, decimals);
    }

    /// @notice Mints or releases incoming tokens. Called by `send` on another rollup's bridge.
    function receiveTokens() external {
        (uint64 source, Asset memory asset, uint256 amount, address to) = _readMessage();
        _give(source, asset, to, amount);
    }

    /// @notice Mints or releases bridged tokens and has the sender's account make its calls. Called by
    /// `sendAndCall` on another rollup's bridge.
    function receiveCall() external {
        (uint64 source, Asset memory input, uint256 amount, address sender) = _readMessage();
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
    function accountOf(uint256 chainId, address owner) public view returns (address) {
        return Clones.predictDeterministicAddress(_accountCode, _salt(chainId, owner));
    }

    /// @dev Checks that a token is at home on this rollup, and that a wrapper can represent it.
    function _requireHomeToken(address token) private view {
        require(token.isErc20() && originOf[token].home == 0, NotAToken(token));
        require(token.codehash != olderWrapperHash, OlderWrapper(token, olderBridge));
        require(!token.isRebasing(), RebasingToken(token));
    }

    function _requireValue(address token, uint256 amount) private view {
        uint256 value = token == ETHER ? amount : 0;
        require(msg.value == value, WrongValue(msg.value, value));
    }

    function _callPeer(Request calldata request, Asset memory input, Asset memory output)
        private
        returns (bytes memory)
    {
        uint256 peer = request.chainId;
        address sender = _ownerOfCaller();
        uint256 sent = _takeFromCaller(peer, input, request.amount);
        (bytes21 asset, bytes21 back) = (_packAsset(peer, input), _packAsset(peer, output));
        bytes memory calls = _pack(request.calls);
        bytes memory message = abi.encodePacked(this.receiveCall.selector, _here(), asset, sent, sender, back, calls);
        return router.forward(peer, address(this), address(this), message);
    }

    /// @dev Returns whose remote account the caller uses. An order's executor calls nothing but its token and the call
    /// that its user has authorized. So if it calls the bridge, that user has authorized this very request. An app that
    /// an order calls is a sender of its own.
    function _ownerOfCaller() private view returns (address) {
        if (msg.sender.code.length == 0) return msg.sender;
        if (_isExecutor(msg.sender)) return orders.ownerOf(msg.sender);
        bool isOlderOrder =
            _olderOrders.code.length > 0 && OrderExecution(_olderOrders).ownerOf(msg.sender) != msg.sender;
        require(!isOlderOrder, BridgeOfAnotherVersion(address(this)));
        return msg.sender;
    }

    function _isExecutor(address account) private view returns (bool) {
        return account.codehash == _executorHash;
    }

    /// @dev Encodes a list of calls as `RemoteAccountV2` describes it.
    function _pack(Call[] calldata calls) private pure returns (bytes memory packed) {
        for (uint256 i = 0; i < calls.length; i++) {
            Call calldata call = calls[i];
            (bytes calldata data, uint16 amountAt) = (call.data, call.amountAt);
            uint16 length = SafeCast.toUint16(data.length);
            require(amountAt == 0 || uint256(amountAt) + 32 <= length, AmountOutsideData(i));
            uint8 mode = call.amount == 0 ? 0 : call.amount == type(uint256).max ? 1 : 2;
            bytes memory head = abi.encodePacked(call.target, call.token, amountAt, mode, length);
            if (mode == 2) head = bytes.concat(head, bytes32(call.amount));
            packed = bytes.concat(packed, head, data);
        }
    }

    /// @dev Runs the calls of a `sendAndCall` from the sender's account, and bridges the proceeds and unspent tokens
    /// back. Tokens that the account held before stay there, so that savings or donations cannot affect the outcome.
    // slither-disable-next-line reentrancy-no-eth: `receiveCall` lets only one request use an account at a time.
    function _runCalls(uint64 source, Asset memory input, uint256 amount, address account)
        private
        returns (bytes memory)
    {
        Asset memory output = _readAsset(source, bytes21(msg.data[85:106]));
        uint256 oldInput = _held(input, account);
        uint256 oldOutput = msg.data.length == 106 ? 0 : _held(output, account);
        _give(source, input, account, amount);
        bytes memory result = RemoteAccountV2(payable(account)).run(input.local, oldInput, msg.data[106:]);
        uint256 brought = _takeAbove(oldOutput, source, output, account);
        return abi.encodePacked(brought, _takeAbove(oldInput, source, input, account), result);
    }

    function _takeFromCaller(uint256 peer, Asset memory asset, uint256 amount) private returns (uint256) {
        _requireValue(asset.local, amount);
        return _take(peer, asset, msg.sender, amount);
    }

    function _takeAbove(uint256 kept, uint256 peer, Asset memory asset, address account) private returns (uint256) {
        return _take(peer, asset, account, Math.saturatingSub(_held(asset, account), kept));
    }

    /// @dev Returns an account's token balance, or zero if the wrapped token is not deployed yet.
    function _held(Asset memory asset, address account) private view returns (uint256) {
        address token = asset.local;
        if (token == ETHER) return account.balance;
        return asset.home != _here() && token.code.length == 0 ? 0 : token.balanceOf(account);
    }

    /// @dev Burns or locks outgoing tokens, and returns the amount that the destination rollup may mint or release.
    function _take(uint256 peer, Asset memory asset, address from, uint256 amount) private returns (uint256) {
        // slither-disable-next-line incorrect-equality: the comparison only skips a transfer of zero tokens.
        if (amount == 0) return 0;
        address token = asset.local;
        Book storage book = _openBook(peer, token);
        if (asset.home == _here()) {
            // Before a token's first transfer, have the destination rollup deploy its wrapper. `introduce` also reverts
            // if the token is itself a wrapper, which must never be locked.
            if (!book.isIntroduced) {
                // slither-disable-next-line reentrancy-no-eth: the next call reaches untrusted code only read-only.
                introduce(peer, token);
                book.isIntroduced = true;
            }
            amount = _lock(peer, book, token, from, amount);
        } else {
            WrappedToken(token).burn(from, amount);
        }
        if (_isLimited(book)) book.hourly.giveBack(amount);
        emit TokensSent(peer, token, from, amount);
        return amount;
    }

    /// @dev Mints or releases incoming tokens, and returns the amount that the receiver got.
    function _give(uint256 peer, Asset memory asset, address to, uint256 amount) private returns (uint256) {
        // slither-disable-next-line incorrect-equality: the comparison only skips a transfer of zero tokens.
        if (amount == 0) return 0;
        address token = asset.local;
        requireReceiver(to, asset.token, asset.home == _here() ? wrapperOf(asset.home, token) : token);
        Book storage book = _openBook(peer, token);
        if (_isLimited(book) && !book.hourly.tryTake(amount)) {
            revert HourlyLimitExceeded(peer, amount, book.hourly.available());
        }
        emit TokensReceived(peer, token, to, amount);
        if (asset.home == _here()) {
            require(amount <= book.locked, MoreThanLocked(peer, amount, book.locked));
            uint256 total = _totalLocked(book, token);
            _subtractLocked(book, token, amount);
            if (token != ETHER) return _release(token, to, amount, total);
            Address.sendValue(payable(to), amount);
        } else {
            require(token.code.length > 0, NoWrapper(asset.home, asset.token));
            WrappedToken(token).mint(to, amount);
        }
        return amount;
    }

    function _lock(uint256 peer, Book storage book, address token, address from, uint256 amount)
        private
        returns (uint256 arrived)
    {
        if (book.listing == Listing.None) _list(peer, book, token);
        bool isTaxed = token == _taxedToken && token != ETHER && _isExecutor(from);
        if (isTaxed && amount <= _offered) amount = Math.min(amount, _afterTax);
        // slither-disable-next-line reentrancy-no-eth: the transfer is nonReentrant, and yields the amount to record.
        arrived = _pull(token, from, amount, _totalLocked(book, token));
        _addLocked(book, token, arrived);
    }

    /// @dev Moves tokens into the bridge, and returns by how much its balance grew. Reentrancy is forbidden, because a
    /// nested deposit would be counted twice.
    /// @param total what the bridge must already hold of an ERC-20 token
    function _pull(address token, address from, uint256 amount, uint256 total) private nonReentrant returns (uint256) {
        if (token == ETHER) {
            if (from != msg.sender) RemoteAccountV2(payable(from)).pay(ETHER, address(this), amount);
            return amount;
        }
        (uint256 ours, uint256 theirs) = (token.balanceOf(address(this)), token.balanceOf(from));
        require(ours >= total, TokenShortfall(token, ours, total));
        if (from != msg.sender) RemoteAccountV2(payable(from)).pay(token, address(this), amount);
        else SafeERC20.safeTransferFrom(IERC20(token), msg.sender, address(this), amount);
        // Reject a token that charges a fee on top of the amount: the bridge could never release it.
        require(token.balanceOf(from) + amount >= theirs, TokenTookMore(token));
        return Math.min(amount, token.balanceOf(address(this)) - ours);
    }

    /// @dev Pays out a locked token, and returns the amount that the receiver got. If the bridge's balance has shrunk
    /// below what is locked, every holder bears the same share of the loss.
    /// @param total what was locked for all peers before this payment
    function _release(address token, address to, uint256 amount, uint256 total) private nonReentrant returns (uint256) {
        (uint256 ours, uint256 theirs) = (token.balanceOf(address(this)), token.balanceOf(to));
        if (ours < total) amount = Math.mulDiv(amount, ours, total);
        SafeERC20.safeTransfer(IERC20(token), to, amount);
        require(token.balanceOf(address(this)) + amount >= ours, TokenTookMore(token));
        return token.balanceOf(to) - theirs;
    }

    function _readMessage() private view returns (uint64 source, Asset memory, uint256 amount, address account) {
        source = uint64(bytes8(msg.data[4:12]));
        _requireBridgeOf(source);
        amount = uint256(bytes32(msg.data[33:65]));
        return (source, _readAsset(source, bytes21(msg.data[12:33])), amount, address(bytes20(msg.data[65:85])));
    }

    function _packAsset(uint256 peer, Asset memory asset) private view returns (bytes21) {
        require(asset.home == peer || asset.home == _here(), WrapperGoesOnlyHome(asset.token, asset.home));
        return bytes21(uint168(asset.home == peer ? 1 << 160 : 0) | uint160(asset.token));
    }

    /// @dev Decodes the token in a bridge message. The encoding allows only the sending rollup or this one as the
    /// token's home, so that a hostile rollup cannot mint wrappers of a third rollup's token.
    function _readAsset(uint64 source, bytes21 packed) private view returns (Asset memory) {
        return _assetFrom(packed[0] == 0 ? source : _here(), address(uint160(uint168(packed))));
    }

    function _requireBridgeOf(uint256 chainId) private view {
        // This is the router's `proxyOf`, without the cost of a call.
        bytes memory arguments = abi.encode(chainId, address(this));
        address proxy =
            Clones.predictDeterministicAddressWithImmutableArgs(_proxyImplementation, arguments, 0, address(router));
        require(msg.sender == proxy, NotTheBridgeOf(chainId, msg.sender));
    }

    /// @dev Identifies a token of this rollup that goes to a peer. A token that was ever locked is no wrapper, which
    /// saves reading its origin.
    function _assetOf(uint256 peer, address local) private view returns (Asset memory) {
        if (_books[peer][local].listing != Listing.None) return Asset(_here(), local, local);
        Origin memory origin = _originOf(local);
        return Asset(origin.home, origin.token, local);
    }

    function _assetFrom(uint64 home, address token) private view returns (Asset memory) {
        return Asset(home, token, home == _here() ? token : wrapperOf(home, token));
    }
}

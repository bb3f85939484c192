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
import {OrderExecution} from "../orders/OrderExecution.sol";
import {BridgeBooks} from "./BridgeBooks.sol";
import {Funds} from "./Funds.sol";
import {HourlyLimit} from "./HourlyLimit.sol";
import {ITokenBridge} from "./ITokenBridge.sol";
import {RemoteAccount} from "./RemoteAccount.sol";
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
/// `RemoteAccount` describes how the calls are packed.
///
///     receiveTokens:  source (8 bytes), asset, amount (32), receiver (20)
///     receiveCall:    source (8 bytes), asset, amount (32), sender (20), asset to bring back, the calls
///     its result:     amount brought back (32), amount unspent (32), the last call's result
contract TokenBridgeV2 is BridgeBooks, ReentrancyGuardTransient {
    using Bytes for bytes;
    using Funds for address;
    using HourlyLimit for HourlyLimit.Allowance;
    using TokenProbes for address;
    using TransientSlot for *;

    address private constant ETHER = Funds.ETHER;

    CallRouter public immutable router;
    OrderExecution public immutable orders = OrderExecution(msg.sender);
    address private immutable _accountCode;

    /// @dev The amount of an ERC-20 token that is locked for all peers together.
    mapping(address token => uint256) private _totalLocked;

    /// @dev `OrdersV2` deploys this contract, and expects the wrapper's implementation to be its first creation.
    constructor()
        BridgeBooks(
            Mailbox(address(OrderExecution(msg.sender).router().mailbox())),
            address(new WrappedTokenV2(OrderExecution(msg.sender)))
        )
    {
        router = orders.router();
        _accountCode = address(new RemoteAccountV2());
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
            name = token.metadata(IERC20Metadata.name.selector, "");
            symbol = token.metadata(IERC20Metadata.symbol.selector, "");
            decimals = uint8(uint256(token.metadata(IERC20Metadata.decimals.selector, bytes32(uint256(18)))));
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
    function accountOf(uint256 chainId, address owner) public view returns (address) {
        return Clones.predictDeterministicAddress(_accountCode, _salt(chainId, owner));
    }

    /// @dev Checks that a token is at home on this rollup, and that a wrapper can represent it.
    function _requireHomeToken(address token) private view {
        require(token.isErc20() && originOf[token].home == 0, NotAToken(token));
        require(token.codehash != orders.olderWrapperHash(), OlderWrapper(token, orders.olderBridge()));
        require(!token.isRebasing(), RebasingToken(token));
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
        // An order's executor calls nothing but its token and the call that its user has authorized. So if it calls
        // this function, that user has authorized this very request. An app that an order calls is a sender of its own.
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
        return origin.home != _here() && token.code.length == 0 ? 0 : token.heldBy(account);
    }

    /// @dev Burns or locks outgoing tokens, and returns the amount that the destination rollup may mint or release.
    function _take(uint256 peer, Origin memory origin, address from, uint256 amount) private returns (uint256) {
        // slither-disable-next-line incorrect-equality: the comparison only skips a transfer of zero tokens.
        if (amount == 0) return 0;
        address token = _local(origin);
        Book storage book = _openBook(peer, token);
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
        orders.requireReceiver(to, origin.token, wrapperOf(origin.home, origin.token));
        address token = _local(origin);
        Book storage book = _openBook(peer, token);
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
    // slither-disable-next-line reentrancy-balance,reentrancy-no-eth: this function is nonReentrant.
    function _pull(address token, address from, uint256 amount) private nonReentrant returns (uint256 arrived) {
        if (token == ETHER) {
            if (from != msg.sender) RemoteAccount(payable(from)).pay(ETHER, address(this), amount);
            return amount;
        }
        (uint256 ours, uint256 theirs) = (token.heldBy(address(this)), token.heldBy(from));
        require(ours >= _totalLocked[token], TokenShortfall(token, ours, _totalLocked[token]));
        if (theirs < amount && _wasTaxed(token, from, amount)) amount = theirs;
        if (from != msg.sender) RemoteAccount(payable(from)).pay(token, address(this), amount);
        else SafeERC20.safeTransferFrom(IERC20(token), msg.sender, address(this), amount);
        // Reject a token that charges a fee on top of the amount: the bridge could never release it.
        require(token.heldBy(from) + amount >= theirs, TokenTookMore(token));
        arrived = Math.min(amount, token.heldBy(address(this)) - ours);
        _totalLocked[token] += arrived;
    }

    /// @dev Returns whether an account is the executor of an order that offers the whole amount. If it holds less, the
    /// token has taken a fee on the way there.
    function _wasTaxed(address token, address from, uint256 amount) private view returns (bool) {
        return orders.isExecuting(from) && IERC20(token).allowance(from, address(this)) >= amount;
    }

    /// @dev Pays out a locked token, and returns the amount that the receiver got. If the bridge's balance has shrunk
    /// below what is locked, every holder bears the same share of the loss.
    // slither-disable-next-line reentrancy-balance: this function is nonReentrant.
    function _release(address token, address to, uint256 amount) private nonReentrant returns (uint256) {
        (uint256 ours, uint256 theirs) = (token.heldBy(address(this)), token.heldBy(to));
        uint256 total = _totalLocked[token];
        _totalLocked[token] = total - amount;
        if (ours < total) amount = Math.mulDiv(amount, ours, total);
        SafeERC20.safeTransfer(IERC20(token), to, amount);
        require(token.heldBy(address(this)) + amount >= ours, TokenTookMore(token));
        return token.heldBy(to) - theirs;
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

    function _local(Origin memory origin) private view returns (address) {
        return origin.home == _here() ? origin.token : wrapperOf(origin.home, origin.token);
    }
}

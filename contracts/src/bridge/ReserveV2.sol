// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {ReceiverRule} from "../orders/ReceiverRule.sol";
import {Funds} from "./Funds.sol";
import {WrappedTokenV2} from "./WrappedTokenV2.sol";

/// @title Exchanges one wrapped token of the bridge and one local token 1:1, in both directions, less a fee.
/// @notice Anybody may deploy one, and fund it with transfers. Its terms never change, and only its funder can
/// withdraw. The zero address stands for ether, and amounts are in a token's smallest unit. Rebasing tokens are not
/// supported. See docs/apps/liquidity.md.
contract ReserveV2 is ReentrancyGuardTransient {
    using Funds for address;

    /// @notice A 1:1 exchange needs a liquidity provider, two different tokens, and a fee below 100 %.
    error BadTerms();

    /// @notice The token address has no code. A wrapped token exists only after its first transfer or `introduce`.
    error NotAToken(address token);

    /// @notice The first token is not a wrapped token of version 2 of the bridge.
    error NotAWrapper(address token);

    /// @notice The two tokens of a 1:1 exchange must have the same number of decimals.
    error DecimalsDiffer(uint8 ofWrapper, uint8 ofLocal);

    /// @notice The token is not one of the two that this contract exchanges.
    error NotInReserve(address reserve, address token);

    /// @notice This exchange contract holds less of the token than it would have to pay out.
    error TooLittleStock(address reserve, address token, uint256 needed, uint256 stock);

    /// @notice The token exchange would pay the receiver less than the caller's minimum.
    error ReturnedTooLittle(uint256 returned, uint256 minimum);

    /// @notice The receiver is an address that can never spend tokens, so the payment would lose them.
    error ReceiverCannotSpend(address receiver);

    /// @notice The token debited this contract more than the transferred amount. Such tokens are not supported.
    error TokenTookMore(address token);

    error NotTheFunder(address caller);

    /// @notice A user exchanged tokens: this contract received the amount `taken` of one token, and paid the amount
    /// `paid` of the other, `paidToken`. The difference is the fee.
    event Exchanged(address indexed paidToken, address indexed to, uint256 taken, uint256 paid);

    event Withdrawn(address indexed token, address indexed to, uint256 amount);

    uint256 private constant MILLION = 1_000_000;

    address public immutable wrapper;
    address public immutable local;

    /// @notice The exchange fee in millionths of the input, so 500 is 0.05 %. It is rounded up.
    uint256 public immutable fee;

    address public immutable funder;
    ReceiverRule private immutable _receiverRule;

    constructor(address wrapper_, address local_, uint256 fee_, address funder_) {
        require(wrapper_ != local_ && fee_ < MILLION && funder_ != address(0), BadTerms());
        (uint8 ofWrapper, uint8 ofLocal) = (_decimals(wrapper_), local_ == Funds.ETHER ? 18 : _decimals(local_));
        require(ofWrapper == ofLocal, DecimalsDiffer(ofWrapper, ofLocal));
        (wrapper, local, fee, funder) = (wrapper_, local_, fee_, funder_);
        _receiverRule = _receiverRuleOf(wrapper_);
    }

    receive() external payable {
        require(local == Funds.ETHER, NotInReserve(address(this), Funds.ETHER));
    }

    /// @notice Exchanges one token, paid by allowance or as `msg.value`, for the other. Uses the amount actually
    /// received.
    /// @param minimum `to` must get at least this much of the other token
    /// @return received the amount that `to` received
    function exchange(address token, uint256 amount, uint256 minimum, address to)
        external
        payable
        nonReentrant
        returns (uint256 received)
    {
        address paidToken = counterpart(token);
        uint256 before = token.heldBy(address(this)) - (token == Funds.ETHER ? msg.value : 0);
        token.collect(address(this), amount);
        uint256 taken = Math.min(amount, token.heldBy(address(this)) - before);
        uint256 paid = quote(token, taken);
        emit Exchanged(paidToken, to, taken, paid);
        received = _pay(paidToken, to, paid);
        require(received >= minimum, ReturnedTooLittle(received, minimum));
    }

    /// @notice Lets the liquidity provider withdraw any tokens, including those sent here by mistake.
    /// @param tokens the tokens to withdraw. To empty this contract, list both traded tokens in one call, so that no
    /// swap can run in between. A token whose transfer fails reverts the whole call
    /// @param amount the most to withdraw of each token; a smaller balance is withdrawn in full
    function withdraw(address[] calldata tokens, uint256 amount, address to) external nonReentrant {
        require(msg.sender == funder, NotTheFunder(msg.sender));
        _requireReceiver(to);
        for (uint256 i = 0; i < tokens.length; i++) {
            uint256 paid = Math.min(amount, tokens[i].heldBy(address(this)));
            if (paid == 0) continue;
            emit Withdrawn(tokens[i], to, paid);
            tokens[i].pay(to, paid);
        }
    }

    /// @notice Quotes a token exchange's output after the fee. Reverts if this contract holds too little to pay it.
    function quote(address token, uint256 amount) public view returns (uint256 paid) {
        address paidToken = counterpart(token);
        paid = Math.mulDiv(amount, MILLION - fee, MILLION);
        uint256 held = paidToken.heldBy(address(this));
        require(paid <= held, TooLittleStock(address(this), paidToken, paid, held));
    }

    /// @notice Given one of the two tokens that this contract exchanges, returns the other.
    function counterpart(address token) public view returns (address) {
        require(token == wrapper || token == local, NotInReserve(address(this), token));
        return token == wrapper ? local : wrapper;
    }

    /// @notice Returns this exchange's balance of both tokens. Only its liquidity provider can reduce their sum.
    function stock() external view returns (uint256 ofWrapper, uint256 ofLocal) {
        return (wrapper.heldBy(address(this)), local.heldBy(address(this)));
    }

    /// @dev Transfers tokens, and returns by how much the receiver's balance grew. For ether it returns the full
    /// amount, because the receiver may forward ether during the transfer.
    function _pay(address token, address to, uint256 amount) private returns (uint256 received) {
        _requireReceiver(to);
        if (amount == 0) return 0;
        (uint256 ours, uint256 theirs) = (token.heldBy(address(this)), token.heldBy(to));
        token.pay(to, amount);
        require(token.heldBy(address(this)) + amount >= ours, TokenTookMore(token));
        return token == Funds.ETHER ? amount : Math.saturatingSub(token.heldBy(to), theirs);
    }

    function _requireReceiver(address to) private view {
        require(to != address(this), ReceiverCannotSpend(to));
        _receiverRule.requireReceiver(to, wrapper, local);
    }

    function _receiverRuleOf(address token) private view returns (ReceiverRule) {
        try WrappedTokenV2(token).receiverRule() returns (ReceiverRule rule) {
            return rule;
        } catch {
            revert NotAWrapper(token);
        }
    }

    function _decimals(address token) private view returns (uint8) {
        require(token.code.length > 0, NotAToken(token));
        return IERC20Metadata(token).decimals();
    }
}

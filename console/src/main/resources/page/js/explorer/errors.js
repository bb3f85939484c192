// Turns revert data into readable messages. Any contract can revert with any of these errors.

import { abi } from '../../lib/contracts.js';
import { getSelector, parseItem } from '../../lib/ox.js';
import { count, reasonText, short } from '../text.js';
import { decode, isHex, isIdentifier, selectorIn, valuesOf } from './abi.js';
import { ETHER } from './tokens.js';

const PANICS = new Map([
  [0x01n, 'An assertion in the contract failed.'],
  [0x11n, 'An arithmetic operation overflowed or underflowed.'],
  [0x12n, 'The contract divided by zero.'],
  [0x21n, 'A value is out of range for its enum.'],
  [0x22n, 'A byte array in storage is incorrectly encoded.'],
  [0x31n, 'The contract called pop() on an empty array.'],
  [0x32n, 'An array index is out of bounds.'],
  [0x41n, 'The contract allocated too much memory.'],
  [0x51n, 'The contract called an uninitialized function variable.'],
]);

// Message templates by error name. `{name}` is replaced with the error's argument of that name.
export const WORDS = {
  Error: 'The contract reverted: “{reason}”',
  Panic: 'The contract panicked with code {code}.',

  // Errors of Orders and Permit2.
  ReceivedTooLittle: 'The receiver would receive {received}, but the order requires at least {atLeast}.',
  NotTheOrigin: 'The rollup that checks an order’s minimum serves only calls from rollup {origin}, not from {caller}.',
  NoProceedsForFee:
    'To pay its fee from the proceeds, an order must receive a token on its own rollup and must not spend that token.',
  NoAccountAccess: 'The contract {user} has not allowed its orders to use its accounts on other rollups.',
  FeeAboveAmount: 'The fee of {fee} exceeds the {amount} from which it is paid.',
  TokenRefused: 'The token {token} rejected a transfer or an approval.',
  NotAPermit: 'The order’s approval is not the user’s permit for Permit2.',
  NoSignedEther: 'A signed order cannot spend ether. Open the order with a transaction instead.',
  OrderExists: 'The order {orderId} has been opened before. Choose another nonce.',
  OrderNotOpen: 'The order {orderId} was never opened, or has been filled or refunded.',
  InvalidFillDeadline: 'An order’s deadline must be within the next seven days, but it is {fillDeadline}.',
  FillDeadlinePassed: 'The order’s deadline, {fillDeadline}, has passed, so it can only be refunded.',
  RefundTooEarly: 'The order can be refunded only after its deadline, {fillDeadline}.',
  BridgeOfAnotherVersion: 'An order can call “sendAndCall” only on the bridge of its own version, not on {bridge}.',
  NotTheUser: 'The caller {caller} is not the order’s user.',
  NotOrders: 'The caller {caller} is not the Orders contract.',
  NotTheBridgeCode: 'The code is not that of this version’s token bridge.',
  InvalidNonce: 'The signature’s nonce has already been used or cancelled.',
  InvalidSigner: 'The user has not signed this order.',
  InvalidSignature: 'The signature is not valid.',
  InvalidSignatureLength: 'The signature has the wrong length.',
  InvalidContractSignature: 'The user’s wallet contract rejects the signature.',
  InvalidAmount: 'The signature permits only {maxAmount}.',
  SignatureExpired: 'The signature has expired.',

  // Errors of the router and the adapter.
  ViewMissing: 'A contract reads a view of another rollup that the xT has not fetched.',
  ViewAfterMessage:
    'A cross-rollup view works only before the xT’s first message. Declare the function without “view”.',
  ViewCrossesAgain: 'A cross-rollup view cannot make another cross-rollup view call.',
  ViewTooLarge: 'A view’s calldata or result is {size} bytes long, but the limit is {limit}.',
  TooManyViews: 'An xT can fetch at most eight views for a rollup.',
  InvalidViewRequest: 'A view request is truncated, or is meant for another rollup.',
  TooLittleGasForView: 'The gas limit of the transaction that serves the views is too low.',
  ValueNotSupported: 'A call to another rollup cannot send ETH. Use the token bridge instead.',
  OneTransactionPerRollup: 'Two transactions of one leg call rollup {chainId}. Make all calls in one transaction.',
  NotAnotherRollup: 'A proxy must represent an account on another rollup, but {chainId} is not another rollup.',
  RouterIsNoTarget: 'The router of another rollup cannot be called.',
  NestedServe: 'A call from another rollup must not call the router’s “serve”.',
  NotAProxy: 'The caller {caller} is not a proxy, so it cannot forward a call.',
  UnexpectedMessage: 'Message {number} from rollup {chainId} is neither a call nor the expected response.',
  NotTheAdapterOf: 'The caller {caller} is not the adapter of rollup {chainId}.',
  NotAccepted: 'The recipient {recipient} did not accept the message.',
  UnsupportedAttribute: 'The adapter does not support the attribute {selector}.',

  // Errors of the token bridge.
  ReturnedTooLittle: 'The call would return {returned}, but its minimum is {minimum}.',
  AmountOutsideData: 'The offset of the amount in call {index} is outside its calldata.',
  NotTheBridge: 'The caller {caller} is not the bridge.',
  WrapperGoesOnlyHome: 'The token {token} can be bridged only to its home rollup, {home}.',
  MoreThanLocked: 'Rollup {chainId} requests {amount}, but only {locked} was sent to it.',
  WrongValue: 'The call’s value is {value} wei, but it must be {expected}.',
  ReceiverCannotSpend: 'Tokens for {receiver} would be lost.',
  NotAToken: 'The address {token} is not a token, or was not issued on this rollup.',
  TokenTookMore: 'The token {token} charges a fee on top of the amount, which the bridge, reserves and escrows do not support.',
  NoWrapper: 'The token {token} has no wrapper here. Call the bridge’s “introduce” on rollup {home}.',
  LimitNotChosen: 'This rollup’s admin has not chosen an hourly limit for {token} with rollup {chainId}, so it cannot cross.',
  RebasingToken: 'The balances of {token} change without transfers, so it cannot be bridged.',
  TokenShortfall: 'The bridge holds only {held} of the {locked} that it has locked of {token}, so it accepts no deposits.',
  OlderWrapper: 'The token {token} is a wrapper of the older bridge {bridge}. Send it home through that bridge.',
  NotTheBridgeOf: 'The caller {caller} is not the bridge of rollup {chainId}.',

  // Errors of reserve contracts.
  TooLittleStock:
    'The reserve {reserve} has insufficient liquidity: it needs {needed} units of {token}, but has only {stock}.',
  NotInReserve: 'The reserve {reserve} does not exchange {token}.',
  NotAWrapper: 'The token {token} is not a wrapper of this reserve’s version of the bridge.',
  NotTheFunder: 'The caller {caller} is not the reserve’s funder, so it cannot withdraw.',
  BadTerms: 'A reserve needs a funder, two different tokens, and a fee below 100%.',
  DecimalsDiffer: 'The wrapper has {ofWrapper} decimals, but the local token has {ofLocal}.',

  // Errors of the cross-chain token.
  NoPeer: 'The token has no peer on rollup {chainId}.',
  HourlyLimitExceeded:
    'The token’s hourly limit currently allows only {available} from rollup {chainId}, not {amount}.',
  MintLimitExceeded:
    'Transfers from rollup {chainId} would mint {netMinted} in total, but the token’s limit is {limit}.',
  InvalidReceiver: 'The receiver’s address is missing, or could never spend the tokens.',

  // Errors of the mailbox.
  MessageNotFound:
    'The contract {receiver} waits for a message that {sender} on rollup {chainMessageSender} did not send.',
  MessageAlreadyRead: 'The xT reads the same message twice.',
  MessageExists: 'The xT writes the same message twice.',
  InvalidRecipientChain: 'A message must be sent to another rollup, but {chainId} is not another rollup.',
  NotCoordinator: 'The caller {caller} is not the rollup’s coordinator.',
  NoGasPrice: 'A call without a gas price, such as a deposit from L1, cannot open the mailbox.',
  PartnersOutOfOrder: 'The coordinator must name each of an xT’s partners once, in ascending order.',
  NotAdmin: 'The caller {caller} is not the rollup’s admin.',
  NotPendingAdmin: 'The caller is not the pending admin.',
  AlreadyActive: 'The mailbox already has the admin {admin}.',
  NotPermitted: 'The network’s owner has not permitted {caller} to activate the mailbox.',
  CoordinatorNotPermitted: 'The network’s owner has not permitted {coordinator} as the coordinator.',
  XtRunning: 'The mailbox’s roots cannot be reset while an xT runs.',
  WrongBlock: 'The delivery was made for block {named}, but ran in block {current}.',
  DeliveryTooLarge: 'The messages total {size} bytes, which exceeds the mailbox’s capacity.',
  NotStored: 'The rollup could not store a large message.',

  // Errors of OpenZeppelin contracts.
  ERC20InsufficientBalance: 'The account {sender} has {balance} of the token, but needs {needed}.',
  ERC20InsufficientAllowance: 'The spender {spender} has an allowance of {allowance}, but needs {needed}.',
  ERC20InvalidSender: 'The address {sender} is not a valid sender.',
  ERC20InvalidReceiver: 'The address {receiver} is not a valid receiver.',
  ERC20InvalidApprover: 'The account {approver} cannot grant an allowance.',
  ERC20InvalidSpender: 'The account {spender} is not a valid spender.',
  ERC2612ExpiredSignature: 'The token’s permit has expired.',
  ERC2612InvalidSigner: 'The owner {owner} has not signed the token’s permit.',
  SafeERC20FailedOperation: 'The token {token} rejected a transfer or an approval.',
  ERC721NonexistentToken: 'The token {tokenId} does not exist.',
  ERC721IncorrectOwner: 'The token {tokenId} belongs to {owner}, not to {sender}.',
  ERC721InsufficientApproval: 'The account {operator} is not approved to transfer the token {tokenId}.',
  ERC721InvalidReceiver: 'The address {receiver} is not a valid receiver.',
  ERC1155InsufficientBalance: 'The account {sender} has {balance} of the token {tokenId}, but needs {needed}.',
  ERC1155MissingApprovalForAll: 'The account {operator} is not approved to transfer the tokens of {owner}.',
  ERC1155InvalidReceiver: 'The address {receiver} is not a valid receiver.',
  OwnableUnauthorizedAccount: 'The caller {account} is not the contract’s owner.',
  OwnableInvalidOwner: 'The account {owner} cannot be the owner.',
  AccessControlUnauthorizedAccount: 'The account {account} lacks the role {neededRole}.',
  EnforcedPause: 'The contract is paused.',
  ExpectedPause: 'The contract is not paused.',
  ReentrancyGuardReentrantCall: 'The contract rejected a reentrant call.',
  AddressEmptyCode: 'There is no contract at {target}.',
  FailedCall: 'A call reverted without a reason.',
  FailedDeployment: 'A contract could not be created.',
  Create2EmptyBytecode: 'A contract cannot be created without code.',
  CloneArgumentsTooLong: 'The arguments of a clone are too long.',
  InsufficientBalance: 'The balance is {balance}, but {needed} is needed.',
  InvalidAccountNonce: 'The next nonce of {account} is {currentNonce}.',
  ECDSAInvalidSignature: 'The signature is not valid.',
  ECDSAInvalidSignatureLength: 'The signature has the wrong length.',
  ECDSAInvalidSignatureS: 'The signature is not in its canonical form.',
  SafeCastOverflowedUintDowncast: 'The number {value} does not fit into {bits} bits.',
  SafeCastOverflowedUintToInt: 'The number {value} is too large for a signed number.',
  InvalidShortString: 'A stored string is incorrectly encoded.',
  StringTooLong: 'A string is longer than 31 bytes.',
  CrosschainFungibleEmptyAddress: 'The receiver’s address is empty.',
  ERC7786RecipientUnauthorizedGateway: 'The recipient does not trust the sender, or its gateway {gateway}.',
  InteroperableAddressParsingError: 'An address is not in the ERC-7930 format.',
  InteroperableAddressEmptyReferenceAndAddress: 'An ERC-7930 address names neither a chain nor an account.',
  LinkAlreadyRegistered: 'The contract already has a peer on that chain.',
};

// Declared by hand: no artifact contains Solidity's built-in errors or these two Permit2 errors.
const OF_SOLIDITY = [parseItem('error Error(string reason)'), parseItem('error Panic(uint256 code)')];
const OF_PERMIT2 = [parseItem('error InvalidNonce()'), parseItem('error SignatureExpired(uint256 deadline)')];

/** The errors that have a message template, by selector. */
export const ERRORS = new Map([...OF_SOLIDITY, ...OF_PERMIT2, ...abi]
  .filter(({ type, name }) => type === 'error' && Object.hasOwn(WORDS, name))
  .map((error) => [getSelector(error), { ...error, words: WORDS[error.name] }]));

/** Returns a readable message (`words`) for revert data, plus the error's `name` and `fields` if it is known. */
export function explainRevert(data) {
  if (!isHex(data) || data.length < 10) {
    return { words: 'The contract reverted without a reason, or ran out of gas.', fields: [] };
  }
  const selector = data.slice(0, 10).toLowerCase();
  const error = ERRORS.get(selector);
  const fields = error && decode(error.inputs, data.slice(10));
  if (!fields) {
    const words = `The contract failed with the error ${selector}. Decode its data with the app’s ABI.`;
    return { words, fields: [] };
  }
  const panic = error.name === 'Panic' ? PANICS.get(valuesOf(fields).code) : undefined;
  const fill = (_, name) => inSentence(fields.find((field) => field.name === name));
  return { name: error.name, fields, words: panic ?? error.words.replace(/\{(\w+)\}/g, fill) };
}

/** Says whether a transaction has reverted without a reason. */
export function isBareRevert({ cause, transaction, revertData, detail = '' } = {}) {
  if (cause !== 'EXECUTION_FAILED' || !transaction) return false;
  return revertData ? explainRevert(revertData).name === 'FailedCall' : /^(execution reverted)?(;|$)/.test(detail);
}

/** Lists the incoming cross-rollup calls of a leg that has reverted without a reason. */
export const servedCalls = ({ servedCalls: calls = [] }) =>
  calls.map(({ selector, to }) => ({ selector: selectorIn(selector), to }));

/** Explains why an xT was aborted or requeued. Prefers decoded revert data to the rollup's error message. */
export const explainReason = (reason) => (reason?.revertData
  ? `It failed on rollup ${reason.chains[0]}. ${explainRevert(reason.revertData).words}`
  : reasonText(reason));

function inSentence({ name, type, value }) {
  if (type === 'string' || (isIdentifier(name) && typeof value === 'bigint')) return String(value);
  if (name === 'fillDeadline') return new Date(Number(value) * 1000).toISOString().replace('T', ' ').replace('.000Z', ' UTC');
  if (name === 'token' && value === ETHER) return 'ether';
  return typeof value === 'bigint' ? count(value) : short(value);
}

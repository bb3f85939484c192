export { type SuperblockActions, superblockActions } from './actions.js';
export { type Binding, type XtTransaction, bindingHash } from './binding.js';
export {
  BadResponseError, InvalidInputError, NonceUsedError, type Reason, RequestFailedError, type Revert, UnsafeAloneError,
  WaitTimeoutError, WalletError, XtBrokenError, XtFailedError,
} from './errors.js';
export type {
  CommittedXt, LegResult, WaitOptions, WatchXtParameters, XtLog, XtProgress, XtState, XtStatus,
} from './follow.js';
export {
  adapterAbi, bridgeAbi, crosschainTokenAbi, mailboxAbi, ordersAbi, reserveAbi, routerAbi,
} from './generated.js';
export type { TimeoutOptions } from './http.js';
export {
  type Addresses, type Network, defineRollup, devnet, devnetEtherReserve, devnetGold, explorerUrl, getAddresses,
  reserveBytecode,
} from './network.js';
export type { Schemas, paths as Paths } from './openapi.js';
export type { CommittedOrder, OrderParameters, OrderQuote, SentOrder, SignedOrder } from './order.js';
export type { Route, RouteCall, RouteContext, RouteParameters, RouteStep } from './route.js';
export type { CallOptions, PrepareXtParameters, PreparedXt, QuoteOptions, SignedXt, XtQuote } from './xt.js';

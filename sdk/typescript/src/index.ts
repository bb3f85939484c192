export { type SuperblockActions, superblockActions } from './actions.js';
export { type AmountRules, type ParsedAmount, parseAmount } from './amount.js';
export { type Binding, type XtTransaction, bindingHash } from './binding.js';
export {
  BadResponseError, InvalidInputError, NoReserveError, NonceUsedError, OrderNotOpenedError, OrderRefundedError,
  OrderRefusedError, OrderStuckError, type Reason, RequestFailedError, type Revert, UnsafeAloneError, VersionError,
  WaitTimeoutError, WalletError, XtBrokenError, XtFailedError,
} from './errors.js';
export type { OpenOrderReference } from './escrow.js';
export type { CommittedOrder } from './executed.js';
export type {
  CommittedXt, LegResult, WaitOptions, WatchXtParameters, XtLog, XtProgress, XtState, XtStatus,
} from './follow.js';
export {
  adapterAbi, bridgeAbi, crosschainTokenAbi, mailboxAbi, ordersAbi, reserveAbi, routerAbi,
} from './generated.js';
export type { GetOrdersParameters, GetXtsParameters, Page, PageOptions } from './history.js';
export type { TimeoutOptions } from './http.js';
export type { MigrateParameters } from './migrate.js';
export {
  type Addresses, type Network, type Version, defineRollup, devnet, devnetEtherReserve, devnetGold, explorerUrl,
  getAddresses, getReserveBytecode, reserveBytecode,
} from './network.js';
export type { OpenOptions, OpenOrder, RefundOptions } from './open.js';
export type { Schemas, paths as Paths } from './openapi.js';
export type { SentOrder, SignedOrder } from './order.js';
export type { OrderStorage, PendingOrder } from './pending.js';
export type { OrderQuote } from './quote.js';
export type { Route, RouteCall, RouteContext, RouteParameters, RouteQuote } from './route.js';
export type { RouteStep } from './steps.js';
export type { OrderParameters } from './terms.js';
export type { CallOptions, PrepareXtParameters, PreparedXt, QuoteOptions, SignedXt, XtQuote } from './xt.js';

// Finds the transfers of ERC-721 and ERC-1155 tokens in logs. A log speaks only for the collection that emitted it.

import { decodeParameters, getSignatureHash, parseItem, parseParameters } from '../../lib/ox.js';
import { decode, isHex, valuesOf } from './abi.js';

/** @typedef {{ address: string, topics: string[], data: string }} Log */
/** @typedef {{ log: Log, from: string, to: string, id: bigint, amount: bigint }} NftTransfer */

const PARTIES = 'address indexed from, address indexed to';
const ERC721 = parseItem(`event Transfer(${PARTIES}, uint256 indexed id)`);
const SINGLE = parseItem(`event TransferSingle(address indexed operator, ${PARTIES}, uint256 id, uint256 amount)`);
const BATCH = parseItem(`event TransferBatch(address indexed operator, ${PARTIES}, uint256[] ids, uint256[] amounts)`);
const EVENTS = new Map([ERC721, SINGLE, BATCH].map((event) => [getSignatureHash(event), event]));
const LISTS = parseParameters('uint256[], uint256[]');

/**
 * Returns a log's transfers; none for any other log, including an ERC-20's `Transfer`.
 * @param {Log} log
 * @returns {NftTransfer[]}
 */
export function nftTransfersIn(log) {
  const event = [...log.topics, log.data].every(isHex) ? EVENTS.get(log.topics[0]) : undefined;
  const fields = event && decode(event.inputs, log.data.slice(2), log.topics.slice(1));
  if (!fields) return [];
  const { from, to, id, amount = 1n } = valuesOf(fields);
  const moved = event === BATCH ? batchIn(log.data) : [{ id, amount }];
  return moved.filter((each) => each.amount > 0n).map((each) => ({ log, from, to, ...each }));
}

/** @param {string} data */
function batchIn(data) {
  try {
    const [ids, amounts] = /** @type {bigint[][]} */ (decodeParameters(LISTS, data));
    return ids.length === amounts.length ? ids.map((id, index) => ({ id, amount: amounts[index] })) : [];
  } catch {
    return [];
  }
}

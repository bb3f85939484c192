-- Stores the copies from :first to :last. One xT in 50 is aborted. Blank lines separate the parts that run in parallel.
INSERT INTO xt_queue_service.event OVERRIDING SYSTEM VALUE
SELECT s * 16 + ordinal, s, began - bench.age(s), name, status, attempts,
  CASE WHEN slot IS NOT NULL THEN bench.slot(s) END, CASE WHEN sequence IS NOT NULL THEN bench.sequence(s) END,
  CASE WHEN superblock IS NOT NULL THEN bench.slot(s) END, l1_transaction, reason, results
FROM bench.fill, generate_series(:first, :last) s JOIN bench.event ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.xt (seq, id, binding, request, chains, signers, owners, caller, rank, queued_at, expires_at,
  status, attempts, slot, sequence, superblock, l1_transaction, reason, gas_limits, stake, covered, ended_at)
OVERRIDING SYSTEM VALUE
SELECT s, bench.hash(s, 'id'), bench.hash(s, 'binding'), request, chains, ARRAY[bench.signer(s)],
  ARRAY[bench.signer(s)], '', rank, began - bench.age(s), began - bench.age(s), status, attempts,
  CASE WHEN slot IS NOT NULL THEN bench.slot(s) END, CASE WHEN sequence IS NOT NULL THEN bench.sequence(s) END,
  CASE WHEN superblock IS NOT NULL THEN bench.slot(s) END, l1_transaction, reason, gas_limits, stake, covered,
  began - bench.age(s)
FROM bench.fill, generate_series(:first, :last) s JOIN bench.xt ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.xt_account
SELECT s, chain, account, role FROM generate_series(:first, :last) s JOIN bench.xt_account ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.xt_transaction
SELECT s, chain, index, bench.hash(s, int8send(chain + index)), bench.signer(s), recipient, selector, value
FROM generate_series(:first, :last) s JOIN bench.xt_transaction ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.xt_nonce
SELECT chain, bench.signer(s), s, s, tip, fee_cap, gas_cost
FROM generate_series(:first, :last) s JOIN bench.xt_nonce ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.leg_result
SELECT s, chain, bench.slot(s), bench.sequence(s), run, gas_used, result
FROM generate_series(:first, :last) s JOIN bench.leg_result ON is_aborted = (s % 50 = 0);

INSERT INTO xt_queue_service.xt_chain
SELECT chain, s, mailbox FROM generate_series(:first, :last) s JOIN bench.xt_chain ON is_aborted = (s % 50 = 0);
INSERT INTO xt_queue_service.xt_signer SELECT bench.signer(s), s FROM generate_series(:first, :last) s;
INSERT INTO xt_queue_service.inclusion
SELECT bench.slot(s), bench.sequence(s), chain, 1000000 + s / 8, bench.hash(s / 8, 'block')
FROM generate_series(:first, :last) s, bench.xt_chain WHERE s % 4 = 0 AND NOT is_aborted ON CONFLICT DO NOTHING;
INSERT INTO xt_queue_service.superblock
SELECT bench.hash(s, 'superblock'), bench.slot(s), false, began - bench.age(s)
FROM bench.fill, generate_series(:first, :last) s WHERE s % 96 = 0 ON CONFLICT DO NOTHING;

-- Two made-up rollups get a block for each second, because the real ones have no room below their heads.
INSERT INTO block_store_service.block
SELECT chain, s / 8, bench.hash(s, int8send(chain)), bench.hash(s - 8, int8send(chain)), bench.slot(s),
  began - bench.age(s), state_root, transactions_root, receipts_root, transactions, size, included_xts, checked_by,
  message, verdict, began - bench.age(s)
FROM bench.fill, bench.block, generate_series(:first, :last) s, generate_series(70001, 70002) chain WHERE s % 8 = 0
ON CONFLICT DO NOTHING;
INSERT INTO block_store_service.settled
SELECT chain, bench.slot(s), s / 8, began - bench.age(s)
FROM bench.fill, generate_series(:first, :last) s, generate_series(70001, 70002) chain WHERE s % 96 = 0;
INSERT INTO block_store_service.event OVERRIDING SYSTEM VALUE
SELECT s + (chain - 70001) * 3 + step, began - bench.age(s), (ARRAY['ACCEPTED', 'INCLUDED', 'FINALIZED'])[step], chain,
  bench.slot(s), s / 8, bench.hash(s, int8send(chain))
FROM bench.fill, generate_series(:first, :last) s, generate_series(70001, 70002) chain, generate_series(1, 3) step
WHERE s % 8 = 0;

-- The relayer has sent a third of the xTs. Half are orders, and half are sponsored transactions.
INSERT INTO relayer_service.relay (id, kind, chain, account, nonce, version, caller, status, open, aborts, cost,
  received_at, give_up_at, xt, changed_at, request, signed_xt)
SELECT bench.hash(s, 'relay'), CASE WHEN s % 2 = 0 THEN 'ORDER' ELSE 'SPONSORED' END, chains[1], bench.signer(s + 1), s, 3,
  CASE WHEN s % 2 = 1 AND bench.age(s) < '1 hour' THEN '10.0.0.' || s % 250 ELSE '' END,
  CASE WHEN s % 2 = 0 THEN 'COMMITTED' ELSE 'ENDED' END, false, 0, json_build_object(chains[1], 1000, chains[2], 1000),
  began - bench.age(s), began - bench.age(s) + '1 hour', bench.hash(s, 'id'), began - bench.age(s), '', ''
FROM bench.fill, bench.xt, generate_series(:first, :last) s
WHERE NOT is_aborted AND s % 3 = 0 ON CONFLICT DO NOTHING;

-- These superblocks have negative slots and numbers, below the real ones. The API cannot return them.
INSERT INTO superblock_service.superblock (slot, number, hash, parent_hash, blocks_root, xts_hash, roll_backs, status,
  rebuild, bundles, l1_transaction, l1_block_number, l1_block_hash, closed_at, queued_at, included_at, finalized_at)
SELECT (s - bench.top()) / 96 - 1, (s - bench.top()) / 96 - 1, hash, hash, hash, hash, 0, 'FINALIZED', false, 24, hash,
  1, hash, at, at, at, at
FROM bench.fill, generate_series(:first, :last) s,
  LATERAL (SELECT bench.hash(s, 'superblock') AS hash, began - bench.age(s) AS at) copy
WHERE s % 96 = 0 ON CONFLICT DO NOTHING;
INSERT INTO superblock_service.superblock_block
SELECT (s - bench.top()) / 96 - 1, chain, s / 8, bench.hash(s, int8send(chain))
FROM generate_series(:first, :last) s, generate_series(70001, 70002) chain WHERE s % 96 = 0 ON CONFLICT DO NOTHING;
INSERT INTO superblock_service.superblock_xt
SELECT (s - bench.top()) / 96 - 1, (bench.top() - s) % 96, bench.hash(s, 'id') FROM generate_series(:first, :last) s
ON CONFLICT DO NOTHING;

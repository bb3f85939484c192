"""Does with web3.py what its users do. WalletsIT describes the arguments."""

import asyncio
import sys
from urllib.parse import urljoin

import requests
from web3 import Account, AsyncWeb3, Web3, WebSocketProvider

key, bytecode, *urls = sys.argv[1:]
account = Account.from_key(key)
a, b = (Web3(Web3.HTTPProvider(url)) for url in urls)
payment = {"to": account.address, "value": 1}


def sign(w3, call, fee=5 * 10**9, skip=0):
    return account.sign_transaction(call | {
        "chainId": w3.eth.chain_id,
        "gas": w3.eth.estimate_gas(call | {"from": account.address}),
        "nonce": w3.eth.get_transaction_count(account.address, "pending") + skip,
        "maxFeePerGas": fee,
        "maxPriorityFeePerGas": fee,
    })


def send(call, **options):
    return a.eth.send_raw_transaction(sign(a, call, **options).raw_transaction)


def mined(w3, transaction):
    receipt = w3.eth.wait_for_transaction_receipt(transaction)
    assert receipt.status == 1
    return receipt


async def call_and_watch(contract):
    async with AsyncWeb3(WebSocketProvider(urls[0].replace("http", "ws"))) as socket:
        subscription = await socket.eth.subscribe("logs", {"address": contract})
        send({"to": contract, "data": "0xcafe"})
        async for message in socket.socket.process_subscriptions():
            assert await socket.eth.unsubscribe(subscription)
            return message["result"]


assert a.is_connected()
blocks = a.eth.filter("latest")
deployment = mined(a, send({"data": bytecode}))
contract = deployment.contractAddress
assert len(a.eth.get_proof(contract, [0]).storageProof) == 1

log = asyncio.run(call_and_watch(contract))
assert deployment.blockHash in blocks.get_new_entries()
logs = a.eth.get_logs({"address": contract, "fromBlock": deployment.blockNumber})
assert [each.transactionHash for each in logs] == [log["transactionHash"]]

# The gap before its nonce keeps the slow transaction waiting until it is replaced.
send(payment, skip=1)
fast = send(payment, skip=1, fee=10**10)
send(payment)
mined(a, fast)

prepared = requests.post(urljoin(urls[0], "/api/v1/xts/prepare"), timeout=60, json={"legs": [
    {"chainId": w3.eth.chain_id, "calls": [payment | {"from": account.address}]} for w3 in (a, b)
]}).json()
assert prepared.get("wouldCommit"), prepared
legs = [(w3, account.sign_transaction(leg["transactions"][0])) for w3, leg in zip((a, b), prepared["legs"])]
a.manager.request_blocking("eth_sendXTransaction", [{"transactions": [
    {"chainId": w3.eth.chain_id, "rawTransactions": [leg.raw_transaction.to_0x_hex()]} for w3, leg in legs
]}])
for w3, leg in legs:
    mined(w3, leg.hash)

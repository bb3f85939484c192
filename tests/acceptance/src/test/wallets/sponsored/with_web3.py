"""Crosses with web3.py. WalletScript describes the environment."""

from os import environ

from web3 import Web3
from web3.exceptions import ContractLogicError
from web3.middleware import SignAndSendRawMiddlewareBuilder

ME, BRIDGE, GOLD, SILVER = (Web3.to_checksum_address(environ[name]) for name in ("ME", "BRIDGE", "GOLD", "SILVER"))
w3, ordinary = (Web3(Web3.HTTPProvider(environ[name])) for name in ("WALLET_RPC", "RPC"))
w3.middleware_onion.inject(SignAndSendRawMiddlewareBuilder.build(environ["KEY"]), layer=0)
w3.eth.default_account = ME


def function(address, name, inputs=(), outputs=(), client=w3):
    inputs, outputs = ([{"name": "", "type": each} for each in types] for types in (inputs, outputs))
    abi = [{"type": "function", "name": name, "inputs": inputs, "outputs": outputs}]
    return client.eth.contract(address, abi=abi).functions[name]


def mined(transaction, of_type):
    receipt = w3.eth.wait_for_transaction_receipt(transaction, timeout=90, poll_latency=0.2)
    assert (receipt.status, receipt.type) == (1, of_type), receipt


def reverts(call, reason):
    try:
        result = call()
    except ContractLogicError as error:
        assert reason in error.message, error
    else:
        raise AssertionError(f"it returned {result}")


move = function(BRIDGE, "send", ["uint256", "address", "uint256", "address"])(88888, GOLD, 10**18, ME)

# An approval and a move, sent together. No node could estimate the move yet.
function(GOLD, "approve", ["address", "uint256"])(BRIDGE, 2 * 10**18).transact()
mined(move.transact({"gas": 1_000_000}), 2)
mined(move.transact({"gasPrice": w3.eth.gas_price}), 0)

assert function(SILVER, "symbol", outputs=["string"])().call() == "SILVER"
too_much = function(SILVER, "transfer", ["address", "uint256"])(ME, 1)
reverts(too_much.call, environ["FAR_REVERT"])
reverts(too_much.estimate_gas, environ["FAR_REVERT"])
reverts(function(SILVER, "symbol", client=ordinary)().call, environ["CLOSED"])

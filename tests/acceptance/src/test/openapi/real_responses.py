"""Holds the responses and events of a real xT against the OpenAPI document. Random requests get mostly refusals.

Arguments: the console's address, a signed xT that will commit, and one that will abort.
"""

import faulthandler
import json
import sys

import jsonschema_rs
import requests
import schemathesis

# Comments keep a stream alive for ever, so this shows which event has not come.
faulthandler.dump_traceback_later(200, exit=True)

url, commits, aborts = sys.argv[1], json.loads(sys.argv[2]), json.loads(sys.argv[3])
api = schemathesis.openapi.from_url(f"{url}/api/v1/openapi.json")
document = api.raw_schema
known = {"chainId": 77777, "chain": 77777, "block": "latest", "from": 0}
asked = set()


def required(path, method, location):
    item = document["paths"][path]
    return {
        each["name"]: each["schema"]["enum"][0] if "enum" in each["schema"] else known[each["name"]]
        for each in item.get("parameters", []) + item[method].get("parameters", [])
        if each["required"] and each["in"] == location
    }


def ask(path, method="get", status=200, **body):
    asked.add((path, method))
    case = api[path][method].Case(
        path_parameters=required(path, method, "path"),
        query=required(path, method, "query"),
        media_type="application/json" if body else None,
        **body,
    )
    response = case.call(timeout=60)
    assert response.status_code == status, f"{method} {path}: {response.status_code} {response.text}"
    case.validate_response(response)
    return response


def follow(path):
    """Opens the stream at once, and checks each event when the caller takes it."""
    asked.add((path, "get"))
    response = requests.get(url + path.format(**required(path, "get", "path")), stream=True, timeout=60)
    response.raise_for_status()
    content = document["paths"][path]["get"]["responses"]["200"]["content"]
    data = content[response.headers["Content-Type"].split(";")[0]]["schema"]["properties"]["data"]
    schema = {**data["contentSchema"], "components": document["components"]}
    validator = jsonschema_rs.validator_for(schema, validate_formats=True)

    def checked(line):
        event = json.loads(line.removeprefix(b"data:"))
        validator.validate(event)
        return event

    return (checked(line) for line in response.iter_lines(chunk_size=None) if line.startswith(b"data:"))


def run(xt, until):
    ask("/api/v1/xts/simulate", "post", body=xt)
    known["xtId"] = ask("/api/v1/xts", "post", 202, body=xt).json()["xtId"]
    last = next(each for each in follow("/api/v1/xts/{xtId}/events") if each["final"] or each["status"] == until)
    assert last["status"] == until, last
    ask("/api/v1/xts/{xtId}/calls")
    return ask("/api/v1/xts/{xtId}").json()


streams = [follow(path) for path in document["paths"] if path.endswith("/events") and "Id}/events" not in path]
try:
    ask("/api/v1/admission/pause", "post")
finally:
    ask("/api/v1/admission/resume", "post")
run(aborts, "ABORTED")
report = run(commits, "PUBLISHED")
for stream in streams:
    next(stream)

known.update(slot=report["slot"], signer=report["signers"][0], ids=report["xtId"])
payment = {"from": known["signer"], "to": known["signer"], "value": "1"}
legs = [{"chainId": chain, "calls": [payment]} for chain in report["chains"]]
assert ask("/api/v1/xts/prepare", "post", body={"legs": legs}).json()["wouldCommit"]
# This network does not trace. CallTraceIT has one that does.
ask("/api/v1/xts/trace", "post", 403, body={"legs": legs})
ask("/api/v1/xts/{xtId}/trace", status=403)
ask("/api/v1/xts/{xtId}", "delete", 409)
ask("/api/v1/slot-log/records", "post")
ask("/rpc/{chainId}", "post", 204, body={"jsonrpc": "2.0", "method": "eth_chainId"})
# Only an OP Stack rollup has a mode.
ask("/services/{service}/api/v1/sequencer/mode", status=404)

# A gateway forgets old commitments, and may get the newest before its list.
commitment = next(
    each
    for each in reversed(ask("/api/v1/chains/{chainId}/commitments").json()["items"])
    if requests.get(f"{url}/api/v1/chains/77777/txlists/{each['rawTxListHash']}", timeout=60).ok
)
for resource, field in ("commitments", "hash"), ("txlists", "rawTxListHash"):
    known["hash"] = commitment[field]
    ask("/api/v1/chains/{chainId}/" + resource + "/{hash}")

ask("/api/v1/relayer/transactions/{hash}", status=404)
known["orderId"] = known["hash"]
ask("/api/v1/orders/{orderId}", status=404)
follow("/api/v1/orders/{orderId}/events")
known["user"] = known["signer"]

known["id"] = str(report["superblock"])
for path, item in document["paths"].items():
    if "get" in item and (path, "get") not in asked:
        ask(path)
print(f"{len(asked)} operations have responded as the document says")

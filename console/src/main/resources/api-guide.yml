# OpenApiController adds the services' operations to this document.
document:
  openapi: 3.1.0
  info:
    title: Superblock
    version: v1
    description: |
      A cross-rollup transaction (xT) runs on all of its rollups or on none. An app sends one in either of two ways:

      - **With its own key:** prepare the calls, sign the transactions of the response, submit them, and follow the xT.
      - **With a user's wallet:** read the relayer's terms, have the user sign an order, relay it, and follow its xT.

      A refusal is a problem document (RFC 9457) whose `type` is `urn:superblock:problem:<name>`. If the network asks
      for an API key, send it as `Authorization: Bearer <key>`. The examples show the shapes: their addresses are made
      up, and their calls and signatures are cut short.

      A query parameter that an operation does not list is refused with `invalid-parameter`.
  tags:
    - {name: &xts "Apps: xTs", description: "Send an xT with your own key, and follow any xT."}
    - {name: &orders "Apps: orders", description: "A user signs one message or sends one transaction, and a relayer does the rest."}
    - {name: &rollups "Apps: rollups", description: "Find the rollups, and read their state."}
  security: [{}, {apiKey: []}]
  components:
    securitySchemes:
      apiKey: {type: http, scheme: bearer}

# An app needs these operations, so they come first. All others are for operators.
apps:
  xts.prepare:
    tag: *xts
    request: &calls
      serveFrom: &user "0x00000000000000000000000000000000000000bb"
      legs:
        - chainId: 77777
          calls: [{from: *user, to: &app "0x00000000000000000000000000000000000000aa", data: "0xcafe"}]
  xts.simulate:
    tag: *xts
    request: &signed
      transactions:
        - {chainId: 77777, rawTransactions: ["0x02f8c983012fd1"]}
        - {chainId: 88888, rawTransactions: ["0x02f8c983015b38"]}
    response:
      xtId: &xt "0x5c1f7d0a3e9b48c26f15a8d4b7e0932c6a4f81d5e3b7092c8d6f4a1b5e7c3d90"
      wouldCommit: true
      votes: [{chainId: 77777, commits: true}, {chainId: 88888, commits: true}]
      unsafeAlone: []
  xts.submit: {tag: *xts, request: *signed, response: {xtId: *xt, status: QUEUED}}
  xts.xt: {tag: *xts}
  xts.eventsOf: {tag: *xts}
  xts.xts: {tag: *xts}
  xts.statuses: {tag: *xts}
  xts.calls: {tag: *xts}
  xts.traceCalls: {tag: *xts, request: *calls}
  xts.traceXt: {tag: *xts}
  xts.nonces: {tag: *xts}
  xts.cancelAsSigner: {tag: *xts, request: {signature: &signature "0x6b3a1b"}}
  relayer.transaction: {tag: *xts}
  relayer.terms:
    tag: *orders
    response:
      address: &relayer "0x00000000000000000000000000000000000000cc"
      orders: &spender "0x00000000000000000000000000000000000000dd"
      spenders: [*spender]
      senders: [*relayer]
      chains: [77777, 88888]
      fees: [{chainId: 77777, token: &token "0x00000000000000000000000000000000000000ee", perEther: "3000000000"}]
      otherTokensFree: false
  relayer.quote:
    tag: *orders
    request: {chainId: 77777, user: *user, spender: *spender, token: *token, amount: "1000", app: *app, data: "0xcafe"}
    response: {fee: "10", leastFee: "8", returnData: "0x"}
  relayer.relay:
    tag: *orders
    request:
      chainId: 77777
      user: *user
      spender: *spender
      permit: {permitted: {token: *token, amount: "1010"}, nonce: "7", deadline: "1800000000"}
      order:
        app: *app
        data: "0xcafe"
        receiver: *user
        receiveChainId: 88888
        receiveToken: "0x00000000000000000000000000000000000000ff"
        receiveAtLeast: "1900"
        relayer: *relayer
        fee: "10"
      signature: *signature
    response: {xtId: *xt}
  relayer.orders: {tag: *orders}
  relayer.order: {tag: *orders}
  relayer.orderEvents: {tag: *orders}
  slots.rollups: {tag: *rollups}
  console.reserves: {tag: *rollups}
  sequencer.call:
    tag: *rollups
    request: {jsonrpc: "2.0", id: 1, method: eth_chainId, params: []}
    response: {jsonrpc: "2.0", id: 1, result: "0x12fd1"}

package network.superblock.preconfirmation.api;

import network.superblock.libp2p.reqresp.RequestProtocol;

/** The gossip topics and request protocols for one chain's preconfirmations. */
public record ChainProtocols(
    String commitmentTopic,
    String txListTopic,
    RequestProtocol head,
    RequestProtocol commitments,
    RequestProtocol txList) {}

package network.superblock.preconfirmation.api;

import network.superblock.libp2p.reqresp.RequestProtocol;

/** The names under which a chain's preconfirmations travel. */
public record ChainProtocols(
    String commitmentTopic,
    String txListTopic,
    RequestProtocol head,
    RequestProtocol commitments,
    RequestProtocol txList) {}

package network.superblock.protocol.message;

/** Whatever one part of the network tells another: the value of one record of a topic. */
public sealed interface ProtocolMessage
    permits BlockRequest,
        BlockVerdict,
        CandidateBlock,
        CircBatch,
        L2Block,
        PreconfirmationRecord,
        SequencerClaim,
        SettlementEvent,
        SlotRecord,
        SuperblockStatus,
        Vote,
        VoteWithdrawn,
        XtOffer,
        XtRequest,
        XtWithdrawal {}

package network.superblock.protocol.message;

/** A message between two parts of the network. Each Kafka record holds one. */
public sealed interface ProtocolMessage
    permits BlockRequest,
        BlockVerdict,
        CandidateBlock,
        FinalityReport,
        L2Block,
        PreCommitResponse,
        PreconfirmationRecord,
        RewindReport,
        SequencerClaim,
        SettlementEvent,
        SlotRecord,
        SuperblockStatus,
        Vote,
        VoteWithdrawn,
        XtOffer,
        XtRequest,
        XtCancellation {}

------------------------------ MODULE OpRollup ------------------------------
(* One OP Stack rollup: holding, rewinds, restoring, broken xTs and          *)
(* finality, as docs/spec has them. Its partners always vote 1 and include   *)
(* their legs, and every instance runs another xT. ContinuousBlocks covers   *)
(* vote numbers and liars, and SuspendedPairs covers settlement. Here a new  *)
(* process always waits for the log; OpRestarts covers the note. Only the    *)
(* leader ends a hold; Termination covers the partner.                       *)
(*                                                                           *)
(* Time is left out: the time to restore may end at any moment. A block's    *)
(* hash is the chain that ends with it.                                      *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  MaxXts, MaxBlocks, MaxRewinds, MaxCrashes,
  MaxBypasses,   \* blocks that op-node makes without the sequencer
  MaxFinal,      \* the highest block that the rollup finalizes
  MaxExpiries,   \* how often max-restore runs out
  Fragile,       \* xTs whose leg succeeds only at the block number of its vote
  Fault          \* the rule that is left out, or "none"

VARIABLES
  \* The publisher.
  decision,    \* of each xT that has started: "none", "0" or "1"
  vote,        \* on the running xT: "none", "sent" or "accepted"
  parentOf,    \* of each xT: the parent of its candidate block
  broken,
  accepted,    \* the chain of accepted blocks
  floor,       \* how many of them count as finalized

  \* op-node and the client.
  chain,
  abandoned,   \* the chain before the last rewind, which op-node may derive again
  final,       \* how many blocks the rollup has finalized

  \* The sequencer.
  mode,        \* "free", "voted", "holding" or "down"
  known,       \* how many decisions it has read
  legs,        \* the committed xTs whose legs it has
  givenUp,     \* the xTs that it has reported as broken
  sent,        \* the chain that its records describe
  topic,       \* its records that block-store-service has not read

  excused,     \* xTs that may break, by the limits that the protocol admits
  rewinds, crashes, bypasses, expiries

log    == <<decision, vote, parentOf>>
store  == <<broken, accepted, floor>>
node   == <<chain, abandoned, final>>
memory == <<known, legs, givenUp>>
outbox == <<sent, topic>>
counts == <<rewinds, crashes, bypasses, expiries>>
vars   == <<log, store, node, mode, memory, outbox, excused, counts>>

-----------------------------------------------------------------------------
Xts == 1..MaxXts
Last == Len(decision)
IsRunning == Last > 0 /\ decision[Last] = "none"
Committed == {x \in 1..Last : decision[x] = "1"}
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
UpTo(s, n) == SubSeq(s, 1, n)
Common(s, t) == Max({n \in 0..Min({Len(s), Len(t)}) : UpTo(s, n) = UpTo(t, n)})
Held(blocks) == UNION {blocks[k].top : k \in DOMAIN blocks}

(* A block's mempool section invalidates a leg if it mines the leg alone, or *)
(* changes what the leg has read. The fork keeps blocks of equal content     *)
(* apart.                                                                    *)
Block(top, breaks) == [top |-> top, breaks |-> breaks, fork |-> rewinds]

IsRepeatable(x) ==
  /\ \A k \in DOMAIN chain : x \notin chain[k].breaks
  /\ x \in Fragile => Len(chain) = Len(parentOf[x])

(* Both sides derive their lists from what the blocks hold.                  *)
Owed == (legs \ givenUp) \ Held(chain)
Outstanding == (Committed \ broken) \ Held(accepted)
Lost == {x \in Outstanding : parentOf[x] # accepted}

IsUp == mode # "down"

Init ==
  /\ decision = <<>> /\ vote = "none" /\ parentOf = [x \in Xts |-> <<>>]
  /\ broken = {} /\ accepted = <<>> /\ floor = 0
  /\ chain = <<>> /\ abandoned = <<>> /\ final = 0
  /\ mode = "free" /\ known = 0 /\ legs = {} /\ givenUp = {} /\ sent = <<>> /\ topic = <<>>
  /\ excused = {} /\ rewinds = 0 /\ crashes = 0 /\ bypasses = 0 /\ expiries = 0

-----------------------------------------------------------------------------
(* The publisher                                                             *)

Start ==
  /\ Last < MaxXts /\ ~IsRunning /\ Lost = {}
  /\ decision' = Append(decision, "none") /\ vote' = "none"
  /\ UNCHANGED <<parentOf, store, node, mode, memory, outbox, excused, counts>>

AcceptCandidate ==
  /\ IsRunning /\ vote = "sent" /\ parentOf[Last] = accepted
  /\ vote' = "accepted"
  /\ UNCHANGED <<decision, parentOf, store, node, mode, memory, outbox, excused, counts>>

(* The leader may not have read a withdrawal or a rewind yet.                *)
Commit ==
  /\ IsRunning /\ vote = "accepted"
  /\ decision' = [decision EXCEPT ![Last] = "1"] /\ vote' = "none"
  /\ UNCHANGED <<parentOf, store, node, mode, memory, outbox, excused, counts>>

(* VoteReleased has the same effect on the rollup.                           *)
Abort ==
  /\ IsRunning /\ vote # "none"
  /\ decision' = [decision EXCEPT ![Last] = "0"] /\ vote' = "none"
  /\ parentOf' = [parentOf EXCEPT ![Last] = <<>>]
  /\ UNCHANGED <<store, node, mode, memory, outbox, excused, counts>>

(* Rule 4: the top is a beginning of what is outstanding, in the order of    *)
(* the log.                                                                  *)
MayHold(top) ==
  LET counted == IF Fault = "a block with a broken xT is rejected" THEN top ELSE top \ broken
  IN /\ counted \subseteq Outstanding
     /\ \A x \in counted, y \in Outstanding \ counted : x < y
     /\ Fault = "a block must hold what was committed on its parent" => Outstanding \ Lost \subseteq top

(* An honest report may lie below the floor: op-node has since returned to   *)
(* the old chain and finalized a part of it. The rest must still go.         *)
Kept(common) ==
  IF common >= floor THEN UpTo(accepted, Min({common, Len(accepted)}))
  ELSE IF Fault = "a report below the floor drops nothing" THEN accepted ELSE UpTo(accepted, floor)

Validate ==
  /\ topic # <<>>
  /\ LET record == Head(topic)
     IN /\ accepted' = CASE record.type = "rewind" -> Kept(record.common)
                         [] record.type = "block" /\ record.parent = accepted /\ MayHold(record.block.top)
                              -> Append(accepted, record.block)
                         [] OTHER -> accepted
        /\ broken' = IF record.type = "broken" THEN broken \cup {record.xt} ELSE broken
  /\ topic' = Tail(topic)
  /\ UNCHANGED <<log, floor, node, mode, memory, sent, excused, counts>>

(* The rollup's node may be ahead of the sequencer's records.                *)
ReadFinalized ==
  /\ floor' = IF Fault = "finality goes by block number" THEN Min({final, Len(accepted)})
              ELSE Common(accepted, UpTo(chain, final))
  /\ floor' > floor
  /\ UNCHANGED <<log, broken, accepted, node, mode, memory, outbox, excused, counts>>

-----------------------------------------------------------------------------
(* The sequencer                                                             *)

Vote ==
  /\ IsRunning /\ vote = "none" /\ mode = "free" /\ known = Last - 1 /\ sent = chain
  /\ \A x \in Owed : parentOf[x] = chain
  /\ vote' = "sent" /\ parentOf' = [parentOf EXCEPT ![Last] = chain] /\ mode' = "voted"
  /\ UNCHANGED <<decision, store, node, memory, outbox, excused, counts>>

(* op-node asks for the block before the response has come.                  *)
Hold ==
  /\ mode = "voted" /\ mode' = "holding"
  /\ UNCHANGED <<log, store, node, memory, outbox, excused, counts>>

ReadDecided ==
  /\ IsUp /\ known < Last /\ decision[known + 1] # "none"
  /\ known' = known + 1 /\ mode' = "free"
  /\ LET isDropped == Fault = "a decision for an earlier parent is ignored" /\ parentOf[known'] # chain
     IN legs' = IF known' \in Committed /\ ~isDropped THEN legs \cup {known'} ELSE legs
  /\ UNCHANGED <<log, store, node, givenUp, outbox, excused, counts>>

(* The sequencer follows op-node's head, whoever has made it.                *)
Report ==
  /\ IsUp /\ sent # chain
  /\ LET common == Common(sent, chain)
     IN IF common < Len(sent)
        THEN /\ sent' = UpTo(sent, common)
             /\ topic' = Append(topic, [type |-> "rewind", common |-> common])
        ELSE /\ sent' = UpTo(chain, common + 1)
             /\ topic' = Append(topic, [type |-> "block", parent |-> sent, block |-> chain[common + 1]])
  /\ UNCHANGED <<log, store, node, mode, memory, excused, counts>>

GiveUp ==
  /\ IsUp /\ sent = chain
  /\ \E x \in Owed :
       /\ ~IsRepeatable(x)
       /\ LET all == IF Fault = "one unrepeatable xT breaks those behind it"
                     THEN {y \in Owed : y >= x} ELSE {x}
          IN /\ givenUp' = givenUp \cup all
             /\ topic' = topic \o SelectSeq([y \in Xts |-> [type |-> "broken", xt |-> y]],
                                            LAMBDA record : record.xt \in all)
  /\ UNCHANGED <<log, store, node, mode, known, legs, sent, excused, counts>>

(* The sequencer gives up an xT that has lost the block of its vote.         *)
EndOfRestore ==
  /\ IsUp /\ sent = chain /\ expiries < MaxExpiries /\ expiries' = expiries + 1
  /\ \E x \in Owed :
       /\ parentOf[x] # chain
       /\ givenUp' = givenUp \cup {x} /\ excused' = excused \cup {x}
       /\ topic' = Append(topic, [type |-> "broken", xt |-> x])
  /\ UNCHANGED <<log, store, node, mode, known, legs, sent, rewinds, crashes, bypasses>>

(* Lost xTs may need several blocks. A draft always fits, as it did at the vote. *)
Tops ==
  {top \in SUBSET Owed :
     /\ Fault # "xTs are restored in any order" => \A x \in top, y \in Owed \ top : x < y
     /\ (\A x \in Owed : parentOf[x] = chain) => top = Owed}

(* The legs that the mempool section may invalidate.                         *)
Exposed(top) ==
  IF Fault = "the mempool is let in while legs are lost" THEN Owed \ top ELSE {}

MakeBlock ==
  /\ Len(chain) < MaxBlocks /\ sent = chain
  /\ \/ mode = "free"
     \/ mode = "voted" /\ Fault = "the block is not held"
  /\ \E top \in Tops :
       /\ \A x \in top : IsRepeatable(x)
       /\ chain' = Append(chain, Block(top, Exposed(top)))
  /\ UNCHANGED <<log, store, abandoned, final, mode, memory, outbox, excused, counts>>

Crash ==
  /\ IsUp /\ crashes < MaxCrashes
  /\ mode' = "down" /\ crashes' = crashes + 1 /\ known' = 0 /\ legs' = {} /\ givenUp' = {}
  /\ UNCHANGED <<log, store, node, outbox, excused, rewinds, bypasses, expiries>>

(* The topics say what is owed, what was sent, and whether a vote is open.   *)
Recover ==
  /\ mode = "down"
  /\ known' = IF IsRunning THEN Last - 1 ELSE Last
  /\ mode' = IF IsRunning /\ vote # "none" THEN "voted" ELSE "free"
  /\ legs' = Committed \ Held(IF Fault = "legs are kept only until they are accepted"
                              THEN accepted ELSE UpTo(accepted, floor))
  /\ givenUp' = broken \cup {topic[k].xt : k \in {k \in DOMAIN topic : topic[k].type = "broken"}}
  /\ sent' = IF Fault = "a restart does not look for a rewind" /\ Common(sent, chain) < Len(sent)
             THEN chain ELSE sent
  /\ UNCHANGED <<log, store, node, topic, excused, counts>>

-----------------------------------------------------------------------------
(* op-node                                                                   *)

(* The xTs that the rollup has voted on, and that the chain does not hold.   *)
AtStake == (Committed \cup (IF IsRunning /\ vote # "none" THEN {Last} ELSE {})) \ Held(chain)

(* The operator has pointed op-node at the client.                           *)
Bypass ==
  /\ bypasses < MaxBypasses /\ Len(chain) < MaxBlocks /\ bypasses' = bypasses + 1
  /\ \E breaks \in {{}, AtStake} :
       /\ chain' = Append(chain, Block({}, breaks))
       /\ excused' = excused \cup breaks
  /\ UNCHANGED <<log, store, abandoned, final, mode, memory, outbox, rewinds, crashes, expiries>>

Rewind ==
  /\ rewinds < MaxRewinds
  /\ \E common \in final..(Len(chain) - 1) : chain' = UpTo(chain, common)
  /\ abandoned' = chain /\ rewinds' = rewinds + 1
  /\ UNCHANGED <<log, store, final, mode, memory, outbox, excused, crashes, bypasses, expiries>>

(* The batcher had posted the abandoned blocks, so they come back from L1.   *)
DeriveAgain ==
  /\ abandoned # <<>> /\ Common(chain, abandoned) >= final
  /\ chain' = abandoned /\ abandoned' = <<>>
  /\ UNCHANGED <<log, store, final, mode, memory, outbox, excused, counts>>

Finalize ==
  /\ final < Min({Len(chain), MaxFinal}) /\ final' = final + 1
  /\ UNCHANGED <<log, store, chain, abandoned, mode, memory, outbox, excused, counts>>

Next ==
  \/ Start \/ AcceptCandidate \/ Commit \/ Abort \/ Validate \/ ReadFinalized
  \/ Vote \/ Hold \/ ReadDecided \/ EndOfRestore \/ Report \/ GiveUp
  \/ MakeBlock \/ Crash \/ Recover
  \/ Bypass \/ Rewind \/ DeriveAgain \/ Finalize
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The publisher follows whatever chain op-node makes.                       *)
FollowsOpNode == topic = <<>> /\ sent = chain => accepted = chain

(* The chain holds only committed xTs, each once, in the order of the log.   *)
(* It passes over an xT only if that one is broken.                          *)
EachXtOnce ==
  /\ Held(chain) \subseteq Committed
  /\ \A j, k \in DOMAIN chain : j < k => \A x \in chain[j].top, y \in chain[k].top : x < y
  /\ IsUp => \A x \in Held(chain), y \in Owed : x < y

(* A committed xT is in the chain, or broken, or the sequencer will restore  *)
(* it.                                                                       *)
NothingForgotten ==
  IsUp => {x \in Committed : x <= known} \subseteq Held(chain) \cup givenUp \cup Owed

NoNeedlessBreak == broken \subseteq Fragile \cup excused

(* While every block waits for its response, each xT gets the block of its   *)
(* vote.                                                                     *)
HoldingBreaksNothing ==
  rewinds + bypasses = 0 =>
    \A x \in Committed : Len(chain) > Len(parentOf[x]) => x \in chain[Len(parentOf[x]) + 1].top

(* An xT is FINALIZED only in a block that op-node can no longer replace.    *)
FinalStays == floor <= Common(accepted, UpTo(chain, final))
=============================================================================

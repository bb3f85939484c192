-------------------------- MODULE ContinuousBlocks --------------------------
(* Votes, decisions, blocks, verdicts, crashes, the seal and the settlement  *)
(* cut, as docs/spec has them. An action bears the number of its row there:  *)
(* P rows are the publisher's, Q rows the sequencer's.                       *)
(*                                                                           *)
(* Time is left out: a timer, a cutover, a due block or the end of a         *)
(* rollup's timeout may come at any moment. So are the EVM, the mempool      *)
(* section of a block, and settlement rollbacks (P10), which move no block.  *)
(*                                                                           *)
(* Instances are numbered in the order of the log. An xT that runs again is  *)
(* another instance with the same participants. Records of a leader that     *)
(* lost its role are dropped by every reader, so they are no steps here.     *)
(* An instance runs a bundle, which commits as a whole like one large xT.    *)
(* The module Bundles follows the single xTs. The publisher is honest here;  *)
(* the module DishonestPublisher has one that is not.                        *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Rollups,
  Participants,   \* a sequence: the rollups that take part in each instance
  Liars,          \* rollups whose sequencer sends whatever it likes
  MaxSlot,
  MaxBlocks,      \* of one rollup; more only if they hold an xT
  MaxVotes,       \* of one rollup in one instance
  MaxVersion,     \* 2: messages may come out differently when an xT runs again
  MaxCrashes, MaxRejections, MaxAbsent,
  Fault,          \* the rule that is left out, to see what it is good for; "none"
  a, b, c

VARIABLES
  \* The slot topic, with its records applied.
  started,     \* how many instances have started
  decision,    \* of each instance: "none", "0" or "1"
  slotOf,      \* of each instance
  basis,       \* basis[i][r]: the vote of r on which "1" rests
  slot, closed,
  settled,     \* how many blocks of each rollup are settled
  released,    \* per rollup: VoteReleased records that it has not read

  \* The vote topic. It matters for the running instance alone.
  unread,      \* per rollup: votes and withdrawals that the leader has not read
  current,     \* per rollup: the vote that counts
  withdrawn,   \* per rollup: the highest number that was withdrawn
  late,        \* per rollup: a vote that was on its way when the sequencer crashed
  version,     \* per rollup: version of the messages that it has sent

  \* The block store.
  accepted,    \* per rollup: its accepted blocks, each as the set of instances in its top

  \* The rollup.
  chain,       \* the blocks of its execution client
  sent,        \* how many of them were sent
  refused,     \* the first one that is not accepted: is it rejected?
  known,       \* the last own instance whose decision the sequencer has read
  number,      \* of its last vote
  mode,        \* "free", "voted", "asked" (withdrawn, no response yet) or "down"

  crashes, rejections,
  absent       \* the rollups that no longer hold up their partners

log    == <<started, decision, slotOf, basis, slot, closed, settled>>
votes  == <<unread, current, withdrawn, late, version>>
store  == <<accepted>>
blocks == <<chain, sent, refused>>
seq    == <<known, number, mode>>
counts == <<crashes, rejections, absent>>
vars   == <<log, released, votes, store, blocks, seq, counts>>

-----------------------------------------------------------------------------
Instances == DOMAIN Participants
Honest == Rollups \ Liars
Own(r) == {i \in Instances : r \in Participants[i]}
Committed == {i \in Instances : decision[i] = "1"}
Running(i) == i <= started /\ decision[i] = "none"
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y
Range(s) == {s[k] : k \in DOMAIN s}
UpTo(s, n) == SubSeq(s, 1, n)
Held(blocksOf, n) == UNION {blocksOf[k] : k \in 1..n}
All(blocksOf) == UNION Range(blocksOf)

Nothing == [type |-> "none", number |-> 0, parent |-> 0, sends |-> 0, reads |-> 0, verdict |-> "none"]
VoteOn(k, parent, sends, reads, verdict) ==
  [type |-> "vote", number |-> k, parent |-> parent, sends |-> sends, reads |-> reads, verdict |-> verdict]
Withdrawal(k) == [Nothing EXCEPT !.type = "withdrawal", !.number = k]

(* Decided 1 up to slot s, and in no accepted block of r among the first n.  *)
Outstanding(r, s, n) == {i \in Own(r) \cap Committed : slotOf[i] <= s} \ Held(accepted[r], n)

(* What the next accepted block of r must hold, whole and in order.          *)
Due(r) == {i \in Own(r) \cap Committed : basis[i][r].parent = Len(accepted[r])}

Init ==
  /\ started = 0
  /\ decision = [i \in Instances |-> "none"]
  /\ slotOf = [i \in Instances |-> 0]
  /\ basis = [i \in Instances |-> [r \in Rollups |-> Nothing]]
  /\ slot = 1 /\ closed = 0
  /\ settled = [r \in Rollups |-> 0]
  /\ released = [r \in Rollups |-> <<>>]
  /\ unread = [r \in Rollups |-> <<>>]
  /\ current = [r \in Rollups |-> Nothing]
  /\ withdrawn = [r \in Rollups |-> 0]
  /\ late = [r \in Rollups |-> Nothing]
  /\ version = [r \in Rollups |-> 1]
  /\ accepted = [r \in Rollups |-> <<>>]
  /\ chain = [r \in Rollups |-> <<>>]
  /\ sent = [r \in Rollups |-> 0]
  /\ refused = [r \in Rollups |-> FALSE]
  /\ known = [r \in Rollups |-> 0]
  /\ number = [r \in Rollups |-> 0]
  /\ mode = [r \in Rollups |-> "free"]
  /\ crashes = 0 /\ rejections = 0 /\ absent = {}

-----------------------------------------------------------------------------
(* The publisher                                                             *)

P2_StartSC ==
  /\ started < Len(Participants)
  /\ \A r \in Participants[started + 1] :
       /\ \A i \in Own(r) : ~Running(i)
       /\ \/ Outstanding(r, slot - 1, Len(accepted[r])) = {}
          \/ Fault = "xTs start while a sealed slot is outstanding"
  /\ started' = started + 1
  /\ slotOf' = [slotOf EXCEPT ![started + 1] = slot]
  /\ UNCHANGED <<decision, basis, slot, closed, settled, released, votes, store, blocks, seq, counts>>

(* Votes name their instance, so nobody looks at them after its decision.    *)
Forget(S) ==
  /\ unread' = [r \in Rollups |-> IF r \in S THEN <<>> ELSE unread[r]]
  /\ current' = [r \in Rollups |-> IF r \in S THEN Nothing ELSE current[r]]
  /\ withdrawn' = [r \in Rollups |-> IF r \in S THEN 0 ELSE withdrawn[r]]
  /\ late' = [r \in Rollups |-> IF r \in S THEN Nothing ELSE late[r]]
  /\ version' = [r \in Rollups |-> IF r \in S THEN 1 ELSE version[r]]

Unnumbered == Fault = "votes have no number"

Counts(r, v) == Unnumbered \/ v.number > withdrawn[r]

(* A vote reaches the leader. If nothing is unread before it, it is read at  *)
(* once: to read it later is the same as to decide later.                    *)
Arrive(r, v) ==
  IF unread[r] = <<>>
  THEN /\ current' = IF Counts(r, v) THEN [current EXCEPT ![r] = v] ELSE current
       /\ UNCHANGED unread
  ELSE /\ unread' = [unread EXCEPT ![r] = Append(@, v)]
       /\ UNCHANGED current

(* P3 and P4: the leader reads the next vote or withdrawal. Its response to  *)
(* a withdrawal is VoteReleased.                                             *)
P4_ReadVote(r) ==
  /\ unread[r] # <<>>
  /\ unread' = [unread EXCEPT ![r] = Tail(@)]
  /\ LET v == Head(unread[r])
     IN IF v.type = "vote"
        THEN /\ current' = IF Counts(r, v) THEN [current EXCEPT ![r] = v] ELSE current
             /\ UNCHANGED <<withdrawn, released>>
        ELSE /\ current' = IF Unnumbered \/ v.number >= current[r].number
                           THEN [current EXCEPT ![r] = Nothing] ELSE current
             /\ withdrawn' = [withdrawn EXCEPT ![r] = Max({@, v.number})]
             /\ released' = [released EXCEPT ![r] = Append(@, <<CHOOSE i \in Own(r) : Running(i), v.number>>)]
  /\ UNCHANGED <<log, late, version, store, blocks, seq, counts>>

(* Whether the candidate block of a vote was accepted. That of an honest     *)
(* sequencer is validated as soon as its parent is accepted: to validate it  *)
(* later is the same as to decide later.                                     *)
IsAccepted(r, v) ==
  \/ r \notin Liars /\ v.parent = Len(accepted[r])
  \/ v.verdict = "accepted"
  \/ v.verdict = "invented" /\ Fault = "no second client executes a block"

Agree(i, votesOf) ==
  \A r, s \in Participants[i] : r # s => votesOf[r].reads = votesOf[s].sends

P3_Commit(i) ==
  /\ Running(i)
  /\ \A r \in Participants[i] :
       /\ current[r].type = "vote"
       /\ IsAccepted(r, current[r]) \/ Fault = "decisions do not wait for verdicts"
  /\ Agree(i, current) \/ Fault = "digests are not compared"
  /\ decision' = [decision EXCEPT ![i] = "1"]
  /\ basis' = [basis EXCEPT ![i] = [r \in Rollups |->
                 IF r \in Participants[i] THEN [current[r] EXCEPT !.number = 0] ELSE Nothing]]
  /\ Forget(Participants[i])
  /\ UNCHANGED <<started, slotOf, slot, closed, settled, released, store, blocks, seq, counts>>

(* P3 with a vote against it, digests that differ or a rejected candidate    *)
(* block; P5, the timer.                                                     *)
P5_Abort(i) ==
  /\ Running(i)
  /\ decision' = [decision EXCEPT ![i] = "0"]
  /\ Forget(Participants[i])
  /\ UNCHANGED <<started, slotOf, basis, slot, closed, settled, released, store, blocks, seq, counts>>

AbortAll ==
  /\ decision' = [i \in Instances |-> IF Running(i) THEN "0" ELSE decision[i]]
  /\ Forget(UNION {Participants[i] : i \in {j \in Instances : Running(j)}})

P0_NewLeader ==
  /\ \E i \in Instances : Running(i)
  /\ AbortAll
  /\ UNCHANGED <<started, slotOf, basis, slot, closed, settled, released, store, blocks, seq, counts>>

P7_Seal ==
  /\ slot < MaxSlot /\ closed = slot - 1
  /\ AbortAll
  /\ slot' = slot + 1
  /\ UNCHANGED <<started, slotOf, basis, closed, settled, released, store, blocks, seq, counts>>

RECURSIVE Closure(_, _)
(* Rollups that share one of these xTs with one left out are left out too.   *)
Closure(out, xts) ==
  LET more == out \cup UNION {Participants[i] : i \in {j \in xts : Participants[j] \cap (out \ absent) # {}}}
  IN IF more = out \/ Fault = "a cut leaves out only who is late" THEN out ELSE Closure(more, xts)

(* The last of the first n accepted blocks below which no xT is younger.     *)
SettlementPoint(r, s, n) == Max({k \in 0..n : \A i \in Held(accepted[r], k) : slotOf[i] <= s})

Unsettled(s) ==
  {i \in Committed : slotOf[i] <= s /\ \E r \in Participants[i] : i \notin Held(accepted[r], settled[r])}

(* P8 when nobody is left out, else P9. The leader may not have read the     *)
(* last verdicts of some rollups.                                            *)
P8_P9_Close ==
  /\ closed + 1 < slot
  /\ \E behind \in SUBSET Rollups :
       LET s == closed + 1
           read == [r \in Rollups |-> IF r \in behind THEN settled[r] ELSE Len(accepted[r])]
           out == Closure({r \in Rollups : Outstanding(r, s, read[r]) # {}}, Unsettled(s))
       IN settled' = [r \in Rollups |-> IF r \in out THEN settled[r]
                                         ELSE Max({settled[r], SettlementPoint(r, s, read[r])})]
  /\ closed' = closed + 1
  /\ UNCHANGED <<started, decision, slotOf, basis, slot, released, votes, store, blocks, seq, counts>>

-----------------------------------------------------------------------------
(* The block store                                                           *)

(* The candidate block of a lying sequencer is accepted unless its state is  *)
(* invented, or its parent is not the last accepted block.                   *)
AcceptCandidate(r) ==
  LET Validate(v) == IF v.verdict = "waits" /\ v.parent = Len(accepted[r])
                     THEN [v EXCEPT !.verdict = "accepted"] ELSE v
  IN /\ r \in Liars
     /\ \E v \in Range(unread[r]) \cup {current[r]} : Validate(v) # v
     /\ unread' = [unread EXCEPT ![r] = [k \in DOMAIN @ |-> Validate(@[k])]]
     /\ current' = [current EXCEPT ![r] = Validate(@)]
     /\ UNCHANGED <<log, released, withdrawn, late, version, store, blocks, seq, counts>>

(* An accepted candidate block has the same parent as the next block, and    *)
(* the log holds no response to its vote: the block may have to hold its xT. *)
(* An honest sequencer sends no block then.                                  *)
MustWait(r) ==
  /\ Fault # "blocks do not wait for the response to a vote"
  /\ \E v \in Range(unread[r]) \cup {current[r]} :
       v.verdict = "accepted" /\ v.parent = Len(accepted[r]) /\ v.number > withdrawn[r]

AcceptBlock(r) ==
  /\ r \in Honest /\ ~refused[r]
  /\ Len(accepted[r]) < sent[r]
  /\ accepted' = [accepted EXCEPT ![r] = Append(@, chain[r][Len(@) + 1])]
  /\ UNCHANGED <<log, released, votes, blocks, seq, counts>>

RejectBlock(r) ==
  /\ r \in Honest /\ ~refused[r] /\ rejections < MaxRejections
  /\ Len(accepted[r]) < sent[r]
  /\ refused' = [refused EXCEPT ![r] = TRUE]
  /\ rejections' = rejections + 1
  /\ UNCHANGED <<log, released, votes, store, chain, sent, seq, crashes, absent>>

(* A rollup stayed away too long with xTs of a sealed slot: from now on its  *)
(* partners settle without it.                                               *)
ExceedMissedSeals(r) ==
  /\ Cardinality(absent) < MaxAbsent /\ r \notin absent
  /\ Outstanding(r, slot - 1, Len(accepted[r])) # {}
  /\ absent' = absent \cup {r}
  /\ UNCHANGED <<log, released, votes, store, blocks, seq, crashes, rejections>>

-----------------------------------------------------------------------------
(* The sequencer                                                             *)

Ends(r) == {i \in Own(r) : i > known[r] /\ i <= started}
At(r) == IF Ends(r) = {} THEN 0 ELSE Min(Ends(r))   \* the instance that r is in, as it knows
HasCapacity(r) == Len(chain[r]) < MaxBlocks
Draft(r) == {i \in Own(r) \cap Committed : i <= known[r]} \ All(chain[r])

(* Q2 and Q3: the candidate block stands on the head. When the xT runs again *)
(* on another head its messages may differ from those sent before. The rule  *)
(* is then a vote against it; here r votes for it all the same, and the      *)
(* digests must show it.                                                     *)
Q3_Vote(r) ==
  /\ mode[r] = "free" /\ At(r) # 0 /\ Running(At(r)) /\ ~refused[r] /\ number[r] < MaxVotes
  /\ LET peer == CHOOSE s \in Participants[At(r)] : s # r
     IN \E sends \in version[r]..(IF number[r] = 0 THEN version[r] ELSE MaxVersion), reads \in 1..version[peer] :
          /\ version' = [version EXCEPT ![r] = sends]
          /\ Arrive(r, VoteOn(number[r] + 1, Len(chain[r]), sends, reads, "waits"))
  /\ number' = [number EXCEPT ![r] = @ + 1]
  /\ mode' = [mode EXCEPT ![r] = "voted"]
  /\ UNCHANGED <<log, released, withdrawn, late, store, blocks, known, counts>>

(* A block is due without a vote that waits.                                 *)
Q6_MakeBlock(r) ==
  /\ mode[r] = "free" /\ (HasCapacity(r) \/ Draft(r) # {})
  /\ chain' = [chain EXCEPT ![r] = Append(@, Draft(r))]
  /\ sent' = [sent EXCEPT ![r] = Len(chain'[r])]
  /\ UNCHANGED <<log, released, votes, store, refused, seq, counts>>

(* A block is due after the vote.                                            *)
Q7_Withdraw(r) ==
  /\ mode[r] = "voted" /\ HasCapacity(r)
  /\ unread' = IF Running(At(r)) THEN [unread EXCEPT ![r] = Append(@, Withdrawal(number[r]))] ELSE unread
  /\ mode' = [mode EXCEPT ![r] = "asked"]
  /\ UNCHANGED <<log, released, current, withdrawn, late, version, store, blocks, known, number, counts>>

(* Without a response, or while a restarted sequencer still reads, blocks    *)
(* come, but are not sent.                                                   *)
Q8_Withhold(r) ==
  /\ mode[r] \in {"asked", "down"} /\ HasCapacity(r)
  /\ chain' = [chain EXCEPT ![r] = Append(@, IF mode[r] = "down" THEN {} ELSE Draft(r))]
  /\ sent' = IF Fault = "blocks without a response are sent" THEN [sent EXCEPT ![r] = Len(chain'[r])] ELSE sent
  /\ UNCHANGED <<log, released, votes, store, refused, seq, counts>>

ReleaseIsNext(r) == IF released[r] = <<>> THEN FALSE ELSE Head(released[r])[1] = At(r)

(* What was withheld is sent. A small bundle runs again on the new head, and *)
(* any other gets a vote against it, which P5_Abort covers.                  *)
Q7_ReadReleased(r) ==
  /\ mode[r] # "down" /\ ReleaseIsNext(r)
  /\ released' = [released EXCEPT ![r] = Tail(@)]
  /\ IF mode[r] = "asked" /\ (Unnumbered \/ Head(released[r])[2] = number[r])
     THEN /\ mode' = [mode EXCEPT ![r] = "free"]
          /\ sent' = [sent EXCEPT ![r] = Len(chain[r])]
     ELSE UNCHANGED <<mode, sent>>
  /\ UNCHANGED <<log, votes, store, chain, refused, known, number, counts>>

(* The candidate block of i takes the place of the blocks that were withheld *)
(* on its parent.                                                            *)
WithCandidate(blocksOf, r, i) ==
  LET parent == basis[i][r].parent
  IN IF parent >= Len(blocksOf) THEN blocksOf
     ELSE Append(UpTo(blocksOf, parent), {j \in Own(r) \cap Committed : j <= i} \ Held(blocksOf, parent))

Q5_ReadDecided(r) ==
  /\ mode[r] # "down" /\ At(r) # 0 /\ ~Running(At(r)) /\ ~ReleaseIsNext(r)
  /\ chain' = IF decision[At(r)] = "1" /\ mode[r] = "asked"
              THEN [chain EXCEPT ![r] = WithCandidate(@, r, At(r))] ELSE chain
  /\ sent' = [sent EXCEPT ![r] = Len(chain'[r])]
  /\ known' = [known EXCEPT ![r] = At(r)]
  /\ number' = [number EXCEPT ![r] = 0]
  /\ mode' = [mode EXCEPT ![r] = "free"]
  /\ UNCHANGED <<log, released, votes, store, refused, counts>>

(* A rejected block stays, and is sent again until somebody has mended the   *)
(* cause of its rejection.                                                   *)
Q9_Mended(r) ==
  /\ refused[r]
  /\ refused' = [refused EXCEPT ![r] = FALSE]
  /\ UNCHANGED <<log, released, votes, store, chain, sent, seq, counts>>

(* The vote that was sent last may still be on its way.                      *)
Crash(r) ==
  /\ r \in Honest /\ crashes < MaxCrashes /\ mode[r] # "down"
  /\ crashes' = crashes + 1
  /\ mode' = [mode EXCEPT ![r] = "down"]
  /\ \/ UNCHANGED <<unread, current, late>>
     \/ /\ unread[r] = <<>> /\ current[r] # Nothing
        /\ late' = [late EXCEPT ![r] = current[r]]
        /\ current' = [current EXCEPT ![r] = Nothing]
        /\ UNCHANGED unread
     \/ /\ unread[r] # <<>> /\ unread[r][Len(unread[r])].type = "vote"
        /\ late' = [late EXCEPT ![r] = unread[r][Len(unread[r])]]
        /\ unread' = [unread EXCEPT ![r] = UpTo(@, Len(@) - 1)]
        /\ UNCHANGED current
  /\ UNCHANGED <<log, released, withdrawn, version, store, blocks, known, number, rejections, absent>>

LateVoteArrives(r) ==
  /\ late[r] # Nothing
  /\ late' = [late EXCEPT ![r] = Nothing]
  /\ Arrive(r, late[r])
  /\ UNCHANGED <<log, released, withdrawn, version, store, blocks, seq, counts>>

(* The sequencer reads the topics to their ends. The client may have lost    *)
(* what was not sent. Then it withdraws, whether it finds a vote or not: one *)
(* may still be on its way.                                                  *)
Restart(r) ==
  /\ mode[r] = "down"
  /\ \E base \in {chain[r], UpTo(chain[r], sent[r])} :
     LET ended == {i \in Own(r) : i <= started /\ ~Running(i)}
         open == {i \in Own(r) : Running(i)}
         last == IF ended = {} THEN 0 ELSE Max(ended)
         owed == {i \in Own(r) \cap Committed : i <= last} \ All(base)
     IN /\ known' = [known EXCEPT ![r] = last]
        /\ released' = [released EXCEPT ![r] = <<>>]
        /\ chain' = [chain EXCEPT ![r] = IF owed = {} THEN base ELSE WithCandidate(base, r, Max(owed))]
        /\ IF open = {}
           THEN /\ mode' = [mode EXCEPT ![r] = "free"]
                /\ sent' = [sent EXCEPT ![r] = Len(chain'[r])]
                /\ number' = [number EXCEPT ![r] = 0]
                /\ UNCHANGED unread
           ELSE /\ mode' = [mode EXCEPT ![r] = "asked"]
                /\ UNCHANGED sent
                \* One more than the last number in the topic: that covers a vote on its way.
                /\ number' = [number EXCEPT ![r] = IF late[r] = Nothing THEN @ + 1 ELSE @]
                /\ unread' = [unread EXCEPT ![r] = Append(@, Withdrawal(number'[r]))]
  /\ UNCHANGED <<log, current, withdrawn, late, version, accepted, refused, counts>>

-----------------------------------------------------------------------------
(* A sequencer that lies                                                     *)

LieInAVote(r) ==
  /\ r \in Liars /\ \E i \in Own(r) : Running(i)
  /\ \E k \in 1..MaxVotes, verdict \in {"waits", "invented"}, sends, reads \in 1..MaxVersion :
       Arrive(r, VoteOn(k, Len(accepted[r]), sends, reads, verdict))
  /\ Len(unread'[r]) <= 1
  /\ UNCHANGED <<log, released, withdrawn, late, version, store, blocks, seq, counts>>

WithdrawForNoReason(r) ==
  /\ r \in Liars /\ unread[r] = <<>> /\ \E i \in Own(r) : Running(i)
  /\ \E k \in 1..MaxVotes : k > withdrawn[r] /\ unread' = [unread EXCEPT ![r] = <<Withdrawal(k)>>]
  /\ UNCHANGED <<log, released, current, withdrawn, late, version, store, blocks, seq, counts>>

(* It may send any block at any time. The block store accepts only what is   *)
(* right by what it has read, so the others change nothing.                  *)
SendAnyBlock(r) ==
  /\ r \in Liars /\ ~MustWait(r)
  /\ Len(accepted[r]) < MaxBlocks \/ Due(r) # {}
  /\ accepted' = [accepted EXCEPT ![r] = Append(@, Due(r))]
  /\ UNCHANGED <<log, released, votes, blocks, seq, counts>>

-----------------------------------------------------------------------------
Next ==
  \/ P0_NewLeader \/ P2_StartSC \/ P7_Seal \/ P8_P9_Close
  \/ \E i \in Instances : P3_Commit(i) \/ P5_Abort(i)
  \/ \E r \in Rollups : P4_ReadVote(r) \/ AcceptCandidate(r) \/ ExceedMissedSeals(r)
  \/ \E r \in Honest :
       \/ AcceptBlock(r) \/ RejectBlock(r)
       \/ Q3_Vote(r) \/ Q5_ReadDecided(r) \/ Q6_MakeBlock(r) \/ Q7_Withdraw(r)
       \/ Q7_ReadReleased(r) \/ Q8_Withhold(r) \/ Q9_Mended(r)
       \/ Crash(r) \/ LateVoteArrives(r) \/ Restart(r)
  \/ \E r \in Liars : LieInAVote(r) \/ WithdrawForNoReason(r) \/ SendAnyBlock(r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants                                                                *)

Exact(r, blocksOf, n) ==
  \A k \in 1..n : blocksOf[k] = {i \in Own(r) \cap Committed : basis[i][r].parent = k - 1}

(* Each xT decided 1 is in one block of each participant, whole and in the   *)
(* order of the log, and nothing else is.                                    *)
EachXtOnce ==
  /\ \A r \in Rollups : Exact(r, accepted[r], Len(accepted[r]))
  /\ \A r \in Honest : Exact(r, chain[r], sent[r])

(* An xT decided 1 that is in no accepted block can always be in the next.   *)
CommitIsIncludable ==
  \A r \in Rollups : \A i \in (Own(r) \cap Committed) \ All(accepted[r]) :
    basis[i][r].parent = Len(accepted[r])

SameMessages == \A i \in Committed : Agree(i, basis[i])

NothingInvented == \A i \in Committed : \A r \in Participants[i] : basis[i][r].verdict # "invented"

ConsistentCut ==
  \A i \in Committed : \A r, s \in Participants[i] \ absent :
    i \in Held(accepted[r], settled[r]) => i \in Held(accepted[s], settled[s])

Ordered ==
  /\ \A r \in Rollups : settled[r] <= Len(accepted[r])
  /\ \A r \in Honest : sent[r] <= Len(chain[r]) /\ Len(accepted[r]) <= sent[r]

(* A due block can be made, whatever happens outside the rollup.             *)
NeverBlocked ==
  \A r \in Honest :
    \/ ~HasCapacity(r)
    \/ ENABLED Q6_MakeBlock(r) \/ ENABLED Q7_Withdraw(r) \/ ENABLED Q8_Withhold(r)

OneDecision == [][\A i \in Instances : decision[i] # "none" => decision'[i] = decision[i]]_vars

SettledHeadsRise == [][\A r \in Rollups : settled'[r] >= settled[r]]_vars

SentBlocksStay ==
  [][\A r \in Honest : Len(chain'[r]) >= sent[r] /\ UpTo(chain'[r], sent[r]) = UpTo(chain[r], sent[r])]_vars

-----------------------------------------------------------------------------
(* Values for the configurations                                             *)
OnePair == <<{a, b}>>
TwoPairs == <<{a, b}, {a, b}>>
Ring == <<{a, b}, {b, c}, {a, c}>>
Exchangeable == Permutations({a, b})
=============================================================================

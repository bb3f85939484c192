-------------------------- MODULE RevisedMessages --------------------------
(* A bundle of two xTs whose messages may change, as docs/protocol.md,      *)
(* "Revised messages", has it. Two or three rollups form a ring. Each leg   *)
(* writes one message to the next rollup and reads one from the rollup      *)
(* before it. Any version that was ever sent may arrive at any time, which  *)
(* covers late, repeated and overtaken ones. A vote or a report counts as   *)
(* soon as it is sent, but its reader may act on it at any later time. So   *)
(* those arrive in every order too.                                         *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Fault        \* the rule that is left out, or "none"

VARIABLES
  setup,       \* the ring's size, the contract, and what goes wrong; never changes
  head,        \* head[r]: 1 if rollup r has made a block since the start, else 0
  sent,        \* sent[r][x]: the versions of the message that r has written for xT x
  got,         \* got[r][x]: the place in that list of the version that r holds, or 0
  trial,       \* trial[r]: what each leg did in the last trial, or <<>> if r must run again
  reported,    \* reported[r]: the sum of rounds in the last DoneReport of r
  phase,       \* phase[r]: "unvoted", "voted", "withdrawn", or "released" until r reads that
  held,        \* held[r]: the trial on which the leader holds a vote 1 of r, or <<>>
  decision     \* "open", "commit" or "abort"

vars == <<setup, head, sent, got, trial, reported, phase, held, decision>>

Xts == 1..2
MaxRound == IF Fault = "a message never changes" THEN 0 ELSE 2
Rollups == 1..setup.size
Source(r) == IF r = 1 THEN setup.size ELSE r - 1
Receiver(r) == IF r = setup.size THEN 1 ELSE r + 1
Last(versions) == versions[Len(versions)]
Round(place) == IF place = 0 THEN 0 ELSE place - 1

Lying == <<"rollup 1 lies", "rollup 2 lies", "rollup 3 lies">>

(* Atomic must survive each of these, so the sound model makes them too.    *)
(* From its eighth vote on, a real receiver does not withdraw either.       *)
Mistakes ==
  {"the sender does not wait for the report", "the receiver reports before the release",
   "the receiver does not withdraw", "the receiver takes an older round"}

(* Each contract counts the legs that have succeeded.                       *)
(* - "counter": rollup 1 sends its count, and the others answer.            *)
(* - "cycle": the same with constant data, but rollup 1 reads first once    *)
(*   its count is above 0.                                                  *)
(* - "swap": everybody writes first, and the second leg sends the count.    *)
Setups ==
  [size : {2}, contract : {"counter"}, mistake : {"none", Lying[1], Lying[2]} \cup Mistakes]
  \cup [size : {2}, contract : {"cycle"}, mistake : {"none", "messages have no depth"}]
  \cup [size : {2}, contract : {"swap"}, mistake : {"none"}]
  \cup [size : {3}, contract : {"counter"}, mistake : {"none"}]

(* Without one of these rules a liar can break a commit.                    *)
FaultsOfAtomicity ==
  {"the leader does not compare digests", "a commit takes the latest messages",
   "the receiver runs before the release"}

Makes(mistake) == mistake \in {Fault, setup.mistake}
Lies(r) == setup.mistake = Lying[r]

Init ==
  /\ setup \in Setups
  /\ Fault = "none" \/ (setup.size = 2 /\ setup.mistake = IF Fault \in FaultsOfAtomicity THEN Lying[1] ELSE "none")
  /\ head = [r \in Rollups |-> 0]
  /\ sent = [r \in Rollups |-> [x \in Xts |-> <<>>]]
  /\ got = [r \in Rollups |-> [x \in Xts |-> 0]]
  /\ trial = [r \in Rollups |-> <<>>]
  /\ reported = [r \in Rollups |-> 0]
  /\ phase = [r \in Rollups |-> "unvoted"]
  /\ held = [r \in Rollups |-> <<>>]
  /\ decision = "open"

RoundsSent(r) == Round(Len(sent[r][1])) + Round(Len(sent[r][2]))
RoundsReceived(r) == Round(got[r][1]) + Round(got[r][2])
OwesReport(r) == RoundsReceived(r) > reported[r]

(* A leg that waits reverts, so the later legs do not see its count.        *)
Leg(r, x) ==
  LET succeeds == got[r][x] > 0
      input == IF succeeds THEN sent[Source(r)][x][got[r][x]] ELSE [data |-> 0, depth |-> 0]
      count == head[r] + Cardinality({y \in 1..(x - 1) : got[r][y] > 0})
      readsFirst == setup.contract # "swap" /\ (r > 1 \/ (setup.contract = "cycle" /\ count > 0))
  IN [succeeds |-> succeeds, readsFirst |-> readsFirst, read |-> input.data,
      writes |-> succeeds \/ ~readsFirst,
      data |-> CASE setup.contract = "cycle" \/ (setup.contract = "swap" /\ x = 1) -> 0
                 [] readsFirst -> input.data + head[r]
                 [] OTHER -> count,
      depth |-> IF readsFirst /\ ~Makes("messages have no depth") THEN input.depth + 1 ELSE 0]

IsUnsent(versions, leg) ==
  leg.writes /\ (IF versions = <<>> THEN TRUE
                 ELSE leg.data # Last(versions).data \/ leg.depth > Last(versions).depth)

Sending(versions, leg) ==
  IF IsUnsent(versions, leg) THEN Append(versions, [data |-> leg.data, depth |-> leg.depth]) ELSE versions

Trial(r) == <<Leg(r, 1), Leg(r, 2)>>
Conflicts(r) == \E x \in Xts : Len(sent[r][x]) > MaxRound /\ IsUnsent(sent[r][x], Leg(r, x))
HasSucceeded(r) == trial[r] # <<>> /\ \A x \in Xts : trial[r][x].succeeds
TakesPart(r) == decision = "open" /\ r \in Rollups

Execute(r) ==
  /\ TakesPart(r) /\ trial[r] = <<>> /\ ~Conflicts(r)
  /\ trial' = [trial EXCEPT ![r] = Trial(r)]
  /\ sent' = [sent EXCEPT ![r] = [x \in Xts |-> Sending(sent[r][x], trial'[r][x])]]
  /\ UNCHANGED <<setup, head, got, reported, phase, held, decision>>

Q4_Refuse(r) ==
  /\ TakesPart(r) /\ trial[r] = <<>> /\ Conflicts(r)
  /\ decision' = "abort"
  /\ UNCHANGED <<setup, head, sent, got, trial, reported, phase, held>>

(* A rollup that has voted keeps its trial, because that may still commit.  *)
Outdate(r, withdraws) ==
  /\ trial' = [trial EXCEPT ![r] = IF phase[r] = "unvoted" THEN <<>> ELSE @]
  /\ phase' = [phase EXCEPT ![r] = IF @ = "voted" /\ withdraws THEN "withdrawn" ELSE @]

Receive(r, x) ==
  /\ TakesPart(r)
  /\ \E place \in 1..Len(sent[Source(r)][x]) :
       /\ place > got[r][x] \/ (place < got[r][x] /\ Makes("the receiver takes an older round"))
       /\ got' = [got EXCEPT ![r][x] = place]
  /\ Outdate(r, ~Makes("the receiver does not withdraw"))
  /\ UNCHANGED <<setup, head, sent, reported, held, decision>>

(* To keep the model small, only one block comes, and only in some setups.  *)
Q7_NewHead(r) ==
  /\ TakesPart(r) /\ \A s \in Rollups : head[s] = 0
  /\ setup.size = 2 /\ setup.mistake = "none" /\ Fault = "none"
  /\ head' = [head EXCEPT ![r] = 1]
  /\ Outdate(r, TRUE)
  /\ UNCHANGED <<setup, sent, got, reported, held, decision>>

P4_Release(r) ==
  /\ TakesPart(r) /\ phase[r] = "withdrawn"
  /\ phase' = [phase EXCEPT ![r] = "released"]
  /\ held' = [held EXCEPT ![r] = <<>>]
  /\ UNCHANGED <<setup, head, sent, got, trial, reported, decision>>

ReadRelease(r) ==
  /\ TakesPart(r)
  /\ phase[r] = "released" \/ (phase[r] = "withdrawn" /\ Fault = "the receiver runs before the release")
  /\ phase' = [phase EXCEPT ![r] = "unvoted"]
  /\ trial' = [trial EXCEPT ![r] = <<>>]
  /\ UNCHANGED <<setup, head, sent, got, reported, held, decision>>

Report(r) ==
  /\ TakesPart(r) /\ HasSucceeded(r) /\ OwesReport(r)
  /\ phase[r] = "unvoted" \/ Makes("the receiver reports before the release")
  /\ reported' = [reported EXCEPT ![r] = RoundsReceived(r)]
  /\ UNCHANGED <<setup, head, sent, got, trial, phase, held, decision>>

(* A liar waits for no report, and reports whatever its peer wants to hear. *)
Q3_Vote(r) ==
  /\ TakesPart(r) /\ phase[r] = "unvoted" /\ HasSucceeded(r) /\ ~OwesReport(r)
  /\ \/ reported[Receiver(r)] >= RoundsSent(r)
     \/ Lies(r) \/ Lies(Receiver(r)) \/ Makes("the sender does not wait for the report")
  /\ phase' = [phase EXCEPT ![r] = "voted"]
  /\ held' = [held EXCEPT ![r] = trial[r]]
  /\ UNCHANGED <<setup, head, sent, got, trial, reported, decision>>

(* It also sends a version that no trial has written, even after its vote.  *)
Invent(r) ==
  /\ TakesPart(r) /\ Lies(r) /\ Len(sent[r][2]) \in 1..MaxRound
  /\ sent' = [sent EXCEPT ![r][2] = Append(@, [data |-> 7, depth |-> 0])]
  /\ UNCHANGED <<setup, head, got, trial, reported, phase, held, decision>>

HoldsAllVotes == \A r \in Rollups : held[r] # <<>>

(* A verdict ties each digest to the candidate block, so a liar cannot      *)
(* choose it. A digest covers the data, and neither round nor depth.        *)
DigestsMatch == \A r \in Rollups, x \in Xts : held[r][x].read = held[Source(r)][x].data

P3_Decide ==
  /\ decision = "open" /\ HoldsAllVotes
  /\ decision' = IF DigestsMatch \/ Fault = "the leader does not compare digests" THEN "commit" ELSE "abort"
  /\ UNCHANGED <<setup, head, sent, got, trial, reported, phase, held>>

Progress ==
  \/ \E r \in 1..3 : Execute(r) \/ Q4_Refuse(r) \/ P4_Release(r) \/ ReadRelease(r) \/ Report(r) \/ Q3_Vote(r)
  \/ \E r \in 1..3, x \in Xts : Receive(r, x)
  \/ P3_Decide
Next == Progress \/ \E r \in 1..3 : Q7_NewHead(r) \/ Invent(r)
Spec == Init /\ [][Next]_vars

(* Q5: what joins the draft. A sequencer without an open vote refuses.      *)
Executed(r) ==
  CASE Lies(r) -> held[r]
    [] phase[r] \notin {"voted", "withdrawn"} -> <<>>
    [] Fault = "a commit takes the latest messages" -> Trial(r)
    [] OTHER -> trial[r]

(* Whatever goes wrong, each rollup executes what it has voted for, and     *)
(* each leg reads what its source writes.                                   *)
Atomic ==
  decision = "commit" =>
    /\ \A r \in Rollups : Executed(r) = held[r]
    /\ \A r \in Rollups, x \in Xts :
         Executed(r)[x].succeeds /\ Executed(r)[x].read = Executed(Source(r))[x].data

(* The messages of a commit have an order in which each is written before   *)
(* it is read. One xT follows the other, so each needs its own order only.  *)
Ordered ==
  decision = "commit" /\ setup.mistake = "none" =>
    \A x \in Xts : \E place \in [Rollups -> Rollups] :
      \A r \in Rollups : held[r][x].readsFirst => place[Source(r)] < place[r]

(* Honest rollups do not need the leader to find a stale message.           *)
VotesMatch == HoldsAllVotes /\ setup.mistake = "none" => DigestsMatch

(* The hot counter neither aborts nor gets stuck. The rounds keep each      *)
(* history finite, so it commits.                                           *)
CounterCommits ==
  setup.contract = "counter" /\ setup.mistake = "none" => decision = "commit" \/ ENABLED Progress
=============================================================================

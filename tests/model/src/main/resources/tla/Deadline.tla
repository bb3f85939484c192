------------------------------ MODULE Deadline ------------------------------
(* The deadline that an xT's transactions carry, on one of its rollups. The *)
(* sequencer may lie: it gives a block any timestamp after its parent's, so *)
(* only the verdicts keep the rule. ContinuousBlocks shows that a committed *)
(* xT gets into the block after its candidate's parent, and into no other.  *)
EXTENDS Naturals

CONSTANTS
  Deadline,    \* the last timestamp of a block that may hold the xT
  End,         \* the last second of the model
  Fault        \* the rule that is left out, or "none"

VARIABLES
  now,         \* the publisher's clock
  head,        \* the timestamp of the last accepted block
  status,      \* "queued", "started", "voted", "committed" or "included"
  candidate,   \* the timestamp of the last accepted candidate block
  landed       \* the timestamp of the accepted block that holds the xT

vars == <<now, head, status, candidate, landed>>

Init == now = 0 /\ head = 0 /\ status = "queued" /\ candidate = 0 /\ landed = 0

(* A block may be late, and a candidate is ahead of the clock.              *)
Timestamps == (head + 1)..(now + 1)

MayHold(timestamp, isCandidate) ==
  CASE Fault = "only the start is compared with the deadline" -> TRUE
    [] Fault = "verdicts compare the clock with the deadline" -> now <= Deadline
    [] Fault = "only candidate blocks are compared with the deadline" /\ ~isCandidate -> TRUE
    [] Fault = "candidate blocks are not compared with the deadline" /\ isCandidate -> TRUE
    [] OTHER -> timestamp <= Deadline

Tick == now < End /\ now' = now + 1 /\ UNCHANGED <<head, status, candidate, landed>>

P2_Start ==
  /\ status = "queued" /\ now < Deadline
  /\ status' = "started" /\ UNCHANGED <<now, head, candidate, landed>>

AcceptCandidate ==
  /\ status = "started"
  /\ \E timestamp \in Timestamps : MayHold(timestamp, TRUE) /\ candidate' = timestamp
  /\ status' = "voted" /\ UNCHANGED <<now, head, landed>>

(* The decision may come at any time, also after the deadline.              *)
P3_Commit == status = "voted" /\ status' = "committed" /\ UNCHANGED <<now, head, candidate, landed>>

P4_Release == status = "voted" /\ status' = "started" /\ UNCHANGED <<now, head, candidate, landed>>

P5_Abort ==
  /\ status \in {"started", "voted"}
  /\ status' = "queued" /\ UNCHANGED <<now, head, candidate, landed>>

(* Verdict rules 3 and 4 keep this block out while the xT is voted on or owed. *)
AcceptBlockWithout ==
  /\ status \notin {"voted", "committed"}
  /\ head' \in Timestamps /\ UNCHANGED <<now, status, candidate, landed>>

AcceptBlockWith ==
  /\ status = "committed"
  /\ \E timestamp \in Timestamps : MayHold(timestamp, FALSE) /\ head' = timestamp /\ landed' = timestamp
  /\ status' = "included" /\ UNCHANGED <<now, candidate>>

Next ==
  \/ Tick \/ P2_Start \/ AcceptCandidate \/ P3_Commit \/ P4_Release \/ P5_Abort
  \/ AcceptBlockWithout \/ AcceptBlockWith
Spec == Init /\ [][Next]_vars

(* No committed xT lands in a block after its deadline.                     *)
InTime == landed <= Deadline

(* The deadline undoes no commit: the candidate block stays acceptable.     *)
CommitIsIncludable == status = "committed" => candidate \in Timestamps /\ MayHold(candidate, FALSE)
=============================================================================

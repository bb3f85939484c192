------------------------------ MODULE SlotTopic ------------------------------
(* The slot topic is the publisher's log. Kafka may lose its last records,    *)
(* although it had acknowledged them: a disk fails, a backup is restored. See *)
(* docs/spec/log.md, "When the log has lost records".                         *)
(*                                                                            *)
(* The block store keeps a copy of what it has read. A new leader waits until *)
(* the block store has compared its copy with the log, and writes again what  *)
(* is missing.                                                                *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Replicas,     \* of slot-service
  Sequencers,
  MaxInstances, MaxTerm, MaxRecords, MaxLosses,
  Fault         \* the rule that is left out, to see what it is good for; "none"

VARIABLES
  log,
  reader,       \* what the block store and each sequencer have read, and up to where
  leader,       \* per replica: whether it leads, and what it knows
  losses

vars == <<log, reader, leader, losses>>

Store == "block store"
Readers == Sequencers \cup {Store}
Instances == 1..MaxInstances
Nobody == [term |-> 0, by |-> "nobody"]

Claim(term, p) == [type |-> "LeaderClaim", term |-> term, by |-> p, instance |-> 0, decision |-> "none"]
StartSC(term, p, i) == [type |-> "StartSC", term |-> term, by |-> p, instance |-> i, decision |-> "none"]
Decided(term, p, i, d) == [type |-> "Decided", term |-> term, by |-> p, instance |-> i, decision |-> d]

-----------------------------------------------------------------------------
(* What a record tells a reader. A state is "none", "runs", "0" or "1". One   *)
(* that says what is known already changes nothing.                           *)
Start == [leads |-> Nobody, state |-> [i \in Instances |-> "none"]]

Apply(view, r) ==
  CASE r.type = "LeaderClaim" ->
         IF r.term > view.leads.term THEN [view EXCEPT !.leads = [term |-> r.term, by |-> r.by]] ELSE view
    [] view.leads # [term |-> r.term, by |-> r.by] -> view
    [] r.type = "StartSC" /\ view.state[r.instance] = "none" -> [view EXCEPT !.state[r.instance] = "runs"]
    [] r.type = "Decided" /\ view.state[r.instance] = "runs" -> [view EXCEPT !.state[r.instance] = r.decision]
    [] OTHER -> view

RECURSIVE ApplyAll(_)
ApplyAll(records) ==
  IF records = <<>> THEN Start
  ELSE Apply(ApplyAll(SubSeq(records, 1, Len(records) - 1)), records[Len(records)])

Init ==
  /\ log = <<>>
  /\ reader = [x \in Readers |-> [offset |-> 0, last |-> Claim(0, "nobody"), view |-> Start]]
  /\ leader = [p \in Replicas |-> [phase |-> "follows", term |-> 0, end |-> 0, state |-> Start.state]]
  /\ losses = 0

-----------------------------------------------------------------------------
(* The record before a reader's offset is still the one that it read last.   *)
HasValidOffset(x) ==
  IF reader[x].offset \in DOMAIN log THEN log[reader[x].offset] = reader[x].last ELSE reader[x].offset = 0

IsAtTheEnd(x) == HasValidOffset(x) /\ reader[x].offset = Len(log)

Read(x) ==
  /\ HasValidOffset(x) \/ Fault = "readers do not look whether their offset is still there"
  /\ reader[x].offset < Len(log)
  /\ LET next == log[reader[x].offset + 1]
     IN reader' = [reader EXCEPT ![x] = [offset |-> @.offset + 1, last |-> next, view |-> Apply(@.view, next)]]
  /\ UNCHANGED <<log, leader, losses>>

(* It begins again and forgets who leads, but not what it knows.              *)
ReadAgain(x) ==
  /\ ~HasValidOffset(x) /\ Fault # "readers do not look whether their offset is still there"
  /\ reader' = [reader EXCEPT ![x].offset = 0, ![x].view.leads = Nobody]
  /\ UNCHANGED <<log, leader, losses>>

(* Kafka comes back without its last records. The block store had read them:  *)
(* without its verdicts nothing is decided 1. The model assumes that a leader *)
(* that was replaced has read its successor's claim by now.                   *)
Leads(p) == ApplyAll(log).leads = [term |-> leader[p].term, by |-> p]

Lose ==
  /\ losses < MaxLosses /\ IsAtTheEnd(Store)
  /\ \E n \in 0..(Len(log) - 1) : log' = SubSeq(log, 1, n)
  /\ losses' = losses + 1
  /\ leader' = [p \in Replicas |-> IF Leads(p) THEN leader[p] ELSE [leader[p] EXCEPT !.phase = "follows"]]
  /\ UNCHANGED reader

-----------------------------------------------------------------------------
Append1(records) == Len(log) + Len(records) <= MaxRecords /\ log' = log \o records

TakeTheLead(p) ==
  LET applied == ApplyAll(log)
      term == applied.leads.term + 1
  IN /\ leader[p].phase = "follows" /\ term <= MaxTerm
     /\ Append1(<<Claim(term, p)>>)
     /\ leader' = [leader EXCEPT ![p] = [phase |-> "waits", term |-> term, end |-> Len(log'), state |-> applied.state]]
     /\ UNCHANGED <<reader, losses>>

Known(state, i) == state[i] # "none"

(* The block store has read the claim and tells what its copy has and the log *)
(* lacks. The new leader writes that again, then decides 0 what still runs.   *)
Begin(p) ==
  /\ leader[p].phase = "waits"
  /\ IsAtTheEnd(Store) \/ Fault = "a new leader does not wait for the comparison"
  /\ LET mine == ApplyAll(log).state
         copy == IF Fault = "a new leader does not wait for the comparison" THEN mine ELSE reader[Store].view.state
         t == leader[p].term
         Again(i) ==
           IF copy[i] = "none" /\ mine[i] = "none" THEN <<>>
           ELSE (IF mine[i] = "none" THEN <<StartSC(t, p, i)>> ELSE <<>>)
                \o (IF mine[i] \in {"0", "1"} THEN <<>>
                    ELSE <<Decided(t, p, i, IF copy[i] = "1" THEN "1" ELSE "0")>>)
         RECURSIVE AllAgain(_)
         AllAgain(i) == IF i > MaxInstances THEN <<>> ELSE Again(i) \o AllAgain(i + 1)
     IN /\ Append1(AllAgain(1))
        /\ leader' = [leader EXCEPT ![p] = [@ EXCEPT !.phase = "leads", !.end = Len(log'),
                                                     !.state = ApplyAll(log').state]]
  /\ UNCHANGED <<reader, losses>>

(* A record that lands below one that the leader has written or read shows it *)
(* that the log has lost some: it leads no more.                              *)
Write(p, r) ==
  /\ leader[p].phase = "leads"
  /\ Append1(<<r>>)
  /\ leader' = [leader EXCEPT ![p] =
       IF Len(log') <= @.end THEN [@ EXCEPT !.phase = "follows"]
       ELSE [@ EXCEPT !.end = Len(log'),
                      !.state[r.instance] = IF r.type = "StartSC" THEN "runs" ELSE r.decision]]
  /\ UNCHANGED <<reader, losses>>

StartNext(p) ==
  \E i \in Instances :
    /\ leader[p].state[i] = "none" /\ \A j \in 1..(i - 1) : leader[p].state[j] # "none"
    /\ Write(p, StartSC(leader[p].term, p, i))

Decide(p) ==
  \E i \in Instances, d \in {"0", "1"} :
    leader[p].state[i] = "runs" /\ Write(p, Decided(leader[p].term, p, i, d))

StepDown(p) ==
  /\ leader[p].phase # "follows" /\ ~Leads(p)
  /\ leader' = [leader EXCEPT ![p].phase = "follows"]
  /\ UNCHANGED <<log, reader, losses>>

Next ==
  \/ Lose
  \/ \E x \in Readers : Read(x) \/ ReadAgain(x)
  \/ \E p \in Replicas : TakeTheLead(p) \/ Begin(p) \/ StartNext(p) \/ Decide(p) \/ StepDown(p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Whatever somebody once read as decided, nobody reads otherwise.            *)
Agreement ==
  \A i \in Instances :
    LET known == {reader[x].view.state[i] : x \in Readers} \cup {ApplyAll(log).state[i]}
    IN ~({"0", "1"} \subseteq known)

(* Once a leader is at work, the log says again what the block store knows.   *)
NothingForgotten ==
  \A p \in Replicas : leader[p].phase = "leads" /\ Leads(p) /\ Len(log) >= leader[p].end =>
    \A i \in Instances :
      reader[Store].view.state[i] \in {"0", "1"} => ApplyAll(log).state[i] = reader[Store].view.state[i]
=============================================================================

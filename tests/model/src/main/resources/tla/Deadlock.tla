------------------------------ MODULE Deadlock ------------------------------
(* One xT on three rollups, and the leader that looks for a deadlock, as    *)
(* docs/protocol.md, "Deadlock", has it. The leader may use any report that *)
(* was ever sent, which covers late, repeated and overtaken ones.           *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Fault        \* the rule that is left out, or "none"

VARIABLES
  leg,         \* leg[r]: the reads and writes of rollup r on its current head
  done,        \* done[r]: how many of them its last execution got through
  arrived,     \* arrived[r][s]: how many of the messages of s have reached r; they keep their order
  repeated,    \* the pairs <<r, s>> for which r has got a message of s twice
  reports,     \* every report so far
  declared     \* the reports on which the leader has declared a deadlock, or {}

vars == <<leg, done, arrived, repeated, reports, declared>>

Rollups == 1..3
W(to) == [write |-> TRUE, peer |-> to]
R(from) == [write |-> FALSE, peer |-> from]

Xts == {
  << <<W(2), R(2)>>, <<R(1), W(1)>>, <<>> >>,              \* a question and its answer
  << <<R(2), W(2), W(2)>>, <<W(1), R(1), R(1)>>, <<>> >>,  \* two answers
  << <<W(2), R(3)>>, <<R(1), W(3)>>, <<R(2), W(1)>> >>,    \* a ring
  << <<R(2), W(2)>>, <<R(1), W(1)>>, <<>> >>,              \* each waits for the other
  << <<R(2)>>, <<R(3), W(1)>>, <<W(1)>> >> }               \* one succeeds, and forgets a message

Count(ops, n, op) == Cardinality({i \in 1..n : ops[i] = op})

(* The k-th read from a peer needs that peer's k-th message.                *)
Reach(ops, have) ==
  LET Runs(n) == \A s \in Rollups : Count(ops, n, R(s)) <= have[s]
  IN CHOOSE n \in 0..Len(ops) : Runs(n) /\ (n = Len(ops) \/ ~Runs(n + 1))

Sent(r, to) == Count(leg[r], done[r], W(to))
IsIdle(r) == Reach(leg[r], arrived[r]) = done[r]

Init ==
  /\ leg \in Xts
  /\ done = [r \in Rollups |-> 0]
  /\ arrived = [r \in Rollups |-> [s \in Rollups |-> 0]]
  /\ repeated = {} /\ reports = {} /\ declared = {}

Execute(r) ==
  /\ ~IsIdle(r)
  /\ done' = [done EXCEPT ![r] = Reach(leg[r], arrived[r])]
  /\ UNCHANGED <<leg, arrived, repeated, reports, declared>>

Receive(r, s) ==
  /\ arrived[r][s] < Sent(s, r)
  /\ arrived' = [arrived EXCEPT ![r][s] = @ + 1]
  /\ UNCHANGED <<leg, done, repeated, reports, declared>>

(* Without the fault a repeated message changes nothing, so it is no step.  *)
ReceiveAgain(r, s) ==
  /\ Fault = "a repeated message counts twice"
  /\ arrived[r][s] > 0
  /\ repeated' = repeated \cup {<<r, s>>}
  /\ UNCHANGED <<leg, done, arrived, reports, declared>>

(* On a new head a leg that had succeeded writes one more message. Any      *)
(* other change ends in a vote 0.                                           *)
NewHead ==
  /\ leg[3] = <<W(1)>> /\ done[3] = 1
  /\ leg' = [leg EXCEPT ![3] = Append(@, W(2))]
  /\ UNCHANGED <<done, arrived, repeated, reports, declared>>

(* The field `ops` is not on the wire. It tells the invariant the head.     *)
ReportOf(r) ==
  [from |-> r, ops |-> leg[r], waits |-> done[r] < Len(leg[r]),
   sent |-> [s \in Rollups |-> Sent(r, s)],
   received |-> [s \in Rollups |-> arrived[r][s] + IF <<r, s>> \in repeated THEN 1 ELSE 0]]

MayReport(r) ==
  /\ IsIdle(r) \/ Fault = "a rollup reports before it has executed"
  /\ ReportOf(r).waits \/ Fault # "a rollup that has succeeded does not report"

Q11_Report(r) ==
  /\ MayReport(r)
  /\ reports' = reports \cup {ReportOf(r)}
  /\ UNCHANGED <<leg, done, arrived, repeated, declared>>

Total(counts) == counts[1] + counts[2] + counts[3]

CountsAgree(of) ==
  CASE Fault = "counts are not compared" -> TRUE
    [] Fault = "only the sums of the counts are compared" ->
         Total([r \in Rollups |-> Total(of[r].sent)]) = Total([r \in Rollups |-> Total(of[r].received)])
    [] OTHER -> \A r, s \in Rollups : of[r].sent[s] = of[s].received[r]

From(r) == {report \in reports : report.from = r}
Findings ==
  {of \in From(1) \X From(2) \X From(3) : CountsAgree(of) /\ \E r \in Rollups : of[r].waits}

P3_Deadlock ==
  /\ \E of \in Findings : declared' = {of}
  /\ UNCHANGED <<leg, done, arrived, repeated, reports>>

Next ==
  \/ \E r \in Rollups : Execute(r) \/ Q11_Report(r) \/ \E s \in Rollups : Receive(r, s) \/ ReceiveAgain(r, s)
  \/ NewHead \/ P3_Deadlock
Spec == Init /\ [][Next]_vars

(* How far the legs get when every message arrives.                         *)
RECURSIVE Finish(_, _)
Finish(legs, at) ==
  LET next == [r \in Rollups |-> Reach(legs[r], [s \in Rollups |-> Count(legs[s], at[s], W(r))])]
  IN IF next = at THEN at ELSE Finish(legs, next)

Completes(legs) == \A r \in Rollups : Finish(legs, [s \in Rollups |-> 0])[r] = Len(legs[r])

(* The xT could not have completed on the heads of the reports.             *)
TrueDeadlock == \A of \in declared : ~Completes([r \in Rollups |-> of[r].ops])

(* Once nothing moves and the reports are in, the leader needs no timer.    *)
NoTimerNeeded ==
  (/\ ~Completes(leg) /\ repeated = {}
   /\ \A r \in Rollups : /\ IsIdle(r)
                         /\ MayReport(r) => ReportOf(r) \in reports
                         /\ \A s \in Rollups : arrived[r][s] = Sent(s, r))
  => Findings # {}
=============================================================================

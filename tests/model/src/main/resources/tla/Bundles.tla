------------------------------ MODULE Bundles ------------------------------
(* The xTs inside the instances of ContinuousBlocks, as docs/protocol.md,   *)
(* "Bundles", has them. That model shows that every rollup executes exactly *)
(* the candidate block of a committed instance. This one shows what becomes *)
(* of each xT, however the xTs depend on each other.                        *)
EXTENDS Naturals, FiniteSets

CONSTANTS
  Count,       \* the xTs are 1..Count, in the order of their rank
  Fault        \* the rule that is left out, or "none"

VARIABLES
  works,       \* works[x]: the sets of xTs after which x succeeds; never changes
  status,      \* of each xT: "waiting", "committed" or "aborted"
  after,       \* after[x]: the xTs that had committed before the decision on x
  inTurn,      \* the xTs that have spoiled a bundle: they run in turn, unless they must run alone
  alone,       \* the xTs that must run alone
  limit,       \* the size of the next bundle at most
  bundle,      \* the running xTs
  rounds       \* how many bundles were put off since an xT last ended

vars == <<works, status, after, inTurn, alone, limit, bundle, rounds>>

Xts == 1..Count
With(s) == {x \in Xts : status[x] = s}
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Earlier(x, S) == {y \in S : y < x}

(* An xT is always good, always bad, needs another one, or fails after it.  *)
Behaviours(x) ==
  LET others == SUBSET (Xts \ {x})
  IN {others, {}} \cup UNION {{{S \in others : y \in S}, {S \in others : y \notin S}} : y \in Xts \ {x}}

Init ==
  /\ works \in {w \in [Xts -> UNION {Behaviours(x) : x \in Xts}] : \A x \in Xts : w[x] \in Behaviours(x)}
  /\ status = [x \in Xts |-> "waiting"]
  /\ after = [x \in Xts |-> {}]
  /\ inTurn = {} /\ alone = {} /\ limit = Count /\ bundle = {} /\ rounds = 0

(* In a trial block, the earlier legs that wait for a message are undone.   *)
MayFail(x) == \E done \in SUBSET Earlier(x, bundle) : With("committed") \cup done \notin works[x]
AllSucceed == \A x \in bundle : With("committed") \cup Earlier(x, bundle) \in works[x]

P2_Start ==
  /\ bundle = {} /\ With("waiting") # {}
  /\ LET first == Min(With("waiting"))
         free == {x \in With("waiting") \ alone : (x \in inTurn) = (first \in inTurn)}
     IN bundle' = IF first \in alone THEN {first} ELSE {x \in free : Cardinality(Earlier(x, free)) < limit}
  /\ UNCHANGED <<works, status, after, inTurn, alone, limit, rounds>>

End(S, how) ==
  /\ status' = [x \in Xts |-> IF x \in S THEN how ELSE status[x]]
  /\ after' = [x \in Xts |-> IF x \notin S THEN after[x]
                             ELSE With("committed") \cup IF how = "committed" THEN Earlier(x, S) ELSE {}]
  /\ bundle' = {} /\ rounds' = 0 /\ limit' \in 1..Count
  /\ inTurn' = inTurn \ S /\ alone' = alone \ S
  /\ UNCHANGED works

P3_Commit == bundle # {} /\ AllSucceed /\ End(bundle, "committed")

P3_Abort ==
  /\ Cardinality(bundle) = 1 \/ Fault = "an xT aborts although it did not run alone"
  /\ \E x \in bundle : MayFail(x) /\ End({x}, "aborted")

(* A conflict, the timer or a liar may put off a bundle and blame any xTs.  *)
P3_PutOff ==
  /\ Cardinality(bundle) > 1
  /\ \E named \in SUBSET bundle, isConflict \in BOOLEAN :
       /\ inTurn' = inTurn \cup named
       /\ alone' = alone \cup (bundle \cap inTurn) \cup IF isConflict THEN {} ELSE named
       /\ limit' = IF named = {} /\ Fault # "a bundle without blame keeps its size"
                   THEN Cardinality(bundle) \div 2 ELSE limit
  /\ bundle' = {} /\ rounds' = rounds + 1
  /\ UNCHANGED <<works, status, after>>

(* A design that we rejected. One rollup has voted for all xTs and named    *)
(* the dependencies among them; another votes against one. No verdict       *)
(* covers the graph, so a liar may leave out an edge.                       *)
CommitByGraph ==
  /\ Fault = "the leader commits a part of a candidate block"
  /\ AllSucceed
  /\ \E dropped \in bundle : End(bundle \ {dropped}, "committed")

Next == P2_Start \/ P3_Commit \/ P3_Abort \/ P3_PutOff \/ CommitByGraph
Spec == Init /\ [][Next]_vars

(* Each xT ends as it would have ended alone at that point of the log.      *)
OwnDecision ==
  /\ \A x \in With("committed") : after[x] \in works[x]
  /\ \A x \in With("aborted") : after[x] \notin works[x]

(* Nobody can keep putting off the first xT.                                *)
NoStarvation == rounds <= 2 * Count
=============================================================================

--------------------------- MODULE SuspendedPairs ---------------------------
(* The settlement cut of two OP rollups that rewind, break xTs and reset     *)
(* their mailbox roots, each whenever it likes. If their settled roots ever  *)
(* differed without a suspension, no rollup of the network could settle.     *)
(*                                                                           *)
(* A chain lists what changed the mailbox: xTs by their position in the log, *)
(* and 0 for a reset. OpRollup shows how blocks become accepted.             *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS MaxXts, MaxRewinds, MaxBreaks, MaxResets, Fault, a, b

VARIABLES
  committed,    \* how many xTs have committed
  sealed,       \* how many of them belong to sealed slots
  unsettled, broken,
  chain,        \* per rollup: as it is accepted
  owed,         \* per rollup: its outstanding xTs
  isAhead,      \* per rollup: its head may not settle with the sealed slot
  hasRewound,   \* per rollup: it has rewound in the open slot
  point,        \* per rollup: its settlement point for the sealed slot
  settled,      \* per rollup: its settled head
  isSuspended,
  resetBy,      \* the rollups that have reset their roots since the suspension
  rewinds, resets

xts    == <<committed, sealed, unsettled, broken>>
heads  == <<chain, owed, isAhead, hasRewound, point>>
pair   == <<isSuspended, resetBy>>
counts == <<rewinds, resets>>
vars   == <<xts, heads, settled, pair, counts>>

Rollups == {a, b}
Each(value) == [r \in Rollups |-> value]
Range(s) == {s[k] : k \in DOMAIN s}
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y

(* The roots are a hash of the xTs since the last reset.                     *)
Root(s) == SubSeq(s, Max({0} \cup {k \in DOMAIN s : s[k] = 0}) + 1, Len(s))

HoldsUp(r) ==
  \/ Fault # "a rollup that owes an xT is not left out" /\ \E x \in owed[r] : x <= sealed
  \/ hasRewound[r]

Init ==
  /\ committed = 0 /\ sealed = 0 /\ unsettled = {} /\ broken = {}
  /\ chain = Each(<<>>) /\ owed = Each({}) /\ isAhead = Each(FALSE) /\ hasRewound = Each(FALSE)
  /\ point = Each(<<>>) /\ settled = Each(<<>>)
  /\ isSuspended = FALSE /\ resetBy = {} /\ rewinds = 0 /\ resets = 0

Suspend == isSuspended' = TRUE /\ resetBy' = {}

Commit ==
  /\ committed < MaxXts /\ ~isSuspended /\ \A r \in Rollups : ~HoldsUp(r)
  /\ committed' = committed + 1 /\ unsettled' = unsettled \cup {committed'}
  /\ owed' = [r \in Rollups |-> owed[r] \cup {committed'}]
  /\ UNCHANGED <<sealed, broken, chain, isAhead, hasRewound, point, settled, pair, counts>>

Extend(r, event) ==
  /\ chain' = [chain EXCEPT ![r] = Append(@, event)]
  /\ owed' = [owed EXCEPT ![r] = @ \ {event}]
  /\ isAhead' = [isAhead EXCEPT ![r] = @ \/ event > sealed]
  /\ point' = IF isAhead'[r] THEN point ELSE [point EXCEPT ![r] = chain'[r]]
  /\ UNCHANGED <<xts, hasRewound, settled>>

Include == \E r \in Rollups : owed[r] # {} /\ Extend(r, Min(owed[r])) /\ UNCHANGED <<pair, counts>>

Reset ==
  /\ resets < MaxResets /\ resets' = resets + 1 /\ UNCHANGED rewinds
  /\ \E r \in Rollups :
       /\ Extend(r, 0)
       /\ IF isSuspended \/ (Root(chain[r]) # <<>> /\ Fault # "a reset suspends no pair")
          THEN isSuspended' = TRUE /\ resetBy' = resetBy \cup {r}
          ELSE UNCHANGED pair

Break ==
  /\ Cardinality(broken) < MaxBreaks
  /\ \E r \in Rollups :
       /\ owed[r] # {}
       /\ LET x == Min(owed[r])
          IN /\ owed' = [owed EXCEPT ![r] = @ \ {x}]
             /\ broken' = broken \cup {x} /\ unsettled' = unsettled \ {x}
  /\ IF Fault = "a broken xT suspends no pair" THEN UNCHANGED pair ELSE Suspend
  /\ UNCHANGED <<committed, sealed, chain, isAhead, hasRewound, point, settled, counts>>

Rewind ==
  /\ rewinds < MaxRewinds /\ rewinds' = rewinds + 1
  /\ \E r \in Rollups : \E common \in 0..(Len(chain[r]) - 1) :
       LET dropped == Range(SubSeq(chain[r], common + 1, Len(chain[r])))
       IN /\ chain' = [chain EXCEPT ![r] = SubSeq(@, 1, common)]
          /\ owed' = [owed EXCEPT ![r] = @ \cup (dropped \ {0})]
          /\ isAhead' = [isAhead EXCEPT ![r] = TRUE]
          /\ hasRewound' = [hasRewound EXCEPT ![r] = TRUE]
          /\ point' = [point EXCEPT ![r] = settled[r]]
          /\ IF 0 \in dropped THEN Suspend ELSE UNCHANGED pair
  /\ UNCHANGED <<xts, settled, resets>>

Seal ==
  /\ sealed' = committed /\ point' = chain /\ isAhead' = Each(FALSE) /\ hasRewound' = Each(FALSE)
  /\ UNCHANGED <<committed, unsettled, broken, chain, owed, settled, pair, counts>>

(* A rollup does not hold up a partner with which it is suspended. After a   *)
(* rewind, roots that differ suspend the pair.                               *)
Cut ==
  LET due == {x \in unsettled : x <= sealed}
      late == {r \in Rollups : HoldsUp(r)}
      leftOut == IF late # {} /\ due # {} /\ ~isSuspended THEN Rollups ELSE late
  IN /\ settled' = [r \in Rollups |-> IF r \in leftOut THEN settled[r] ELSE point[r]]
     /\ unsettled' = IF leftOut = {} THEN unsettled \ due ELSE unsettled
     /\ IF ~isSuspended /\ rewinds > 0 /\ Root(settled'[a]) # Root(settled'[b])
        THEN Suspend ELSE UNCHANGED pair
     /\ UNCHANGED <<committed, sealed, broken, heads, counts>>

Resume ==
  /\ resetBy = Rollups /\ unsettled = {}
  /\ Fault # "a pair resumes while an xT is owed" => \A r \in Rollups : owed[r] = {}
  /\ Root(chain[a]) = Root(chain[b])
  /\ Fault # "a pair resumes before its resets settle" =>
       \A r \in Rollups : Root(settled[r]) = Root(chain[r]) /\ Root(point[r]) = Root(chain[r])
  /\ isSuspended' = FALSE /\ resetBy' = {}
  /\ UNCHANGED <<xts, heads, settled, counts>>

Next == Commit \/ Include \/ Reset \/ Break \/ Rewind \/ Seal \/ Cut \/ Resume
Spec == Init /\ [][Next]_vars

(* superblock-service stops for everybody if this does not hold.             *)
RootsAgree == ~isSuspended => Root(settled[a]) = Root(settled[b])

(* A rewind alone suspends no pair, because its xTs come back.               *)
NoNeedlessSuspension == isSuspended => broken # {} \/ resets > 0

ConsistentCut ==
  ~isSuspended => Range(settled[a]) \ (broken \cup {0}) = Range(settled[b]) \ (broken \cup {0})
=============================================================================

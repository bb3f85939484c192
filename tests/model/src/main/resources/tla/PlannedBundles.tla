--------------------------- MODULE PlannedBundles ---------------------------
(* The publisher plans an xT's messages beforehand, and the rollups only    *)
(* confirm them. See docs/spec/queue.md, "Plans".                           *)
(*                                                                          *)
(* An honest publisher's plan can be stale or wrong. This model shows what  *)
(* then becomes of each xT of a bundle, and who is at fault. In each xT,    *)
(* rollup 1 asks and rollup 2 responds. The state of a rollup is one counter *)
(* modulo 2. A plan's rounds are one step. PlannedMessages has the          *)
(* dishonest publisher, and Reputation has what a fault costs.              *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  Count,       \* the xTs are 1..Count, in the order of their rank
  MaxChanges,  \* how often a rollup gets a new head or new attributes
  MaxErrors,   \* how many wrong responses the planning node gives
  Fault        \* the rule that is left out, or "none"

VARIABLES
  kind,        \* kind[x]: what the legs of x do; never changes
  status,      \* of each xT: "waiting", "throttled", "committed", "aborted" or "at fault"
  top,         \* top[r]: the counter at the top of the next block of r
  draft,       \* draft[r]: the committed xTs that the next block holds, with their messages
  plan,        \* the running xTs with their messages, or <<>>
  stale,       \* the rollups whose state is known to differ from the plan's
  vote,        \* vote[r]: NoVote, or the position of the first xT that left the plan, and whether r was stale
  isPrefix,    \* whether the plan is offered again
  moved,       \* the rollups whose state has changed since their last vote on these messages
  changes,     \* how many of MaxChanges have happened
  errors,      \* how many of MaxErrors have happened
  misjudged    \* whether an xT has ended in another way than it would have alone

vars == <<kind, status, top, draft, plan, stale, vote, isPrefix, moved, changes, errors, misjudged>>

Xts == 1..Count
Rollups == 1..2
Min(S) == CHOOSE x \in S : \A y \in S : x <= y
With(s) == {x \in Xts : status[x] = s}
NoVote == [first |-> 0, isStale |-> FALSE]
NoVotes == [r \in Rollups |-> NoVote]
NoDrafts == \A r \in Rollups : draft[r] = <<>>

(* A swap sends its counter and raises it. A limit order is a swap that     *)
(* fails if rollup 2 has counted to 1. The other kinds can tell a plan from *)
(* a block. In a block, a liar sends other data on one rollup. A saboteur   *)
(* keeps its messages, but raises the counter of rollup 2 only in a block.  *)
Honest == {"swap", "limit order"}
Liar == <<"liar on 1", "liar on 2">>
Kinds == Honest \cup {Liar[1], Liar[2], "saboteur"}

Succeeds(x, r, count) == ~(kind[x] = "limit order" /\ r = 2 /\ count = 1)
Data(x, r, count, input, where) ==
  IF kind[x] = "saboteur" THEN 0
  ELSE (count + input + IF kind[x] = Liar[r] /\ where = "block" THEN 1 ELSE 0) % 2
Step(x, r, where) == IF kind[x] # "saboteur" \/ (r = 2 /\ where = "block") THEN 1 ELSE 0

(* The counter of r after the first n xTs of a list.                        *)
After(r, count, list, n, where) == (count + Cardinality({i \in 1..n : Step(list[i].xt, r, where) = 1})) % 2

(* The planning node can only simulate the draft, so a saboteur in the      *)
(* draft misleads it too.                                                   *)
Behind(where) == [r \in Rollups |-> After(r, top[r], draft[r], Len(draft[r]), where)]

Init ==
  /\ kind \in [Xts -> Kinds]
  /\ status = [x \in Xts |-> "waiting"]
  /\ top = [r \in Rollups |-> 0] /\ draft = [r \in Rollups |-> <<>>]
  /\ plan = <<>> /\ stale = {} /\ vote = NoVotes /\ isPrefix = FALSE /\ moved = {}
  /\ changes = 0 /\ errors = 0 /\ misjudged = FALSE

(* The xTs of a batch with their messages, as they run from these counters. *)
Simulate(batch, counts, where) ==
  LET list == [i \in 1..Cardinality(batch) |->
                 [xt |-> CHOOSE x \in batch : Cardinality({y \in batch : y <= x}) = i]]
  IN [i \in DOMAIN list |->
        LET x == list[i].xt
            At(r) == After(r, counts[r], list, i - 1, where)
            request == Data(x, 1, At(1), 0, where)
        IN [xt |-> x, succeeds |-> Succeeds(x, 2, At(2)), sent |-> <<request, Data(x, 2, At(2), request, where)>>]]
AllSucceed(list) == \A i \in DOMAIN list : list[i].succeeds
FailsAlone(x, counts) == ~Succeeds(x, 2, counts[2])
FailsInBatch(x) ==
  LET list == Simulate(With("waiting"), top, "plan") IN \E i \in DOMAIN list : list[i].xt = x /\ ~list[i].succeeds

Offer(batch, mayErr) ==
  LET planned == Simulate(batch, Behind("plan"), "plan")
  IN /\ plan = <<>> /\ batch # {} /\ AllSucceed(planned)
     /\ \/ plan' = planned /\ UNCHANGED errors
        \/ /\ mayErr /\ errors < MaxErrors /\ errors' = errors + 1
           /\ \E i \in DOMAIN planned : plan' = [planned EXCEPT ![i].sent[2] = 1 - @]
     /\ UNCHANGED <<kind, status, top, draft, stale, vote, isPrefix, moved, changes, misjudged>>

PlanBatch == \E batch \in SUBSET With("waiting") : Offer(batch, TRUE)

(* A throttled xT runs alone and first in a block. No vote tells a wrong     *)
(* node from a liar, so here the planning node must be right.                *)
PlanThrottled ==
  /\ NoDrafts \/ Fault = "a throttled xT runs behind a draft"
  /\ \E x \in With("throttled") : Offer({x}, Fault = "the planning node errs about a throttled xT")

Abort(x) ==
  /\ plan = <<>> /\ status[x] \in {"waiting", "throttled"}
  /\ status' = [status EXCEPT ![x] = "aborted"]
  /\ misjudged' = ~FailsAlone(x, Behind("block"))
  /\ UNCHANGED <<kind, top, draft, plan, stale, vote, isPrefix, moved, changes, errors>>

(* A simulated draft may be wrong, and an xT may need what the draft does.  *)
(* So solo simulation aborts an xT only when blocks hold all that has       *)
(* committed.                                                               *)
SoloSimulation ==
  \E x \in Xts :
    /\ CASE Fault = "a solo simulation simulates the draft" -> FailsAlone(x, Behind("plan"))
         [] Fault = "a solo simulation leaves out the draft" -> FailsAlone(x, top)
         [] Fault = "an xT aborts in its batch" -> NoDrafts /\ FailsInBatch(x)
         [] OTHER -> NoDrafts /\ FailsAlone(x, top)
    /\ Abort(x)

(* The sequencer runs the plan once, on whatever state it has.              *)
FirstToLeave(r) ==
  LET Follows(i) ==
        LET count == After(r, Behind("block")[r], plan, i - 1, "block")
            input == IF r = 1 THEN 0 ELSE plan[i].sent[1]
        IN /\ Succeeds(plan[i].xt, r, count)
           /\ \/ Data(plan[i].xt, r, count, input, "block") = plan[i].sent[r]
              \/ Fault = "a sequencer trusts the plan"
  IN Min({i \in DOMAIN plan : ~Follows(i)} \cup {Len(plan) + 1})

Vote ==
  \E r \in Rollups :
    /\ plan # <<>> /\ vote[r] = NoVote
    /\ vote' = [vote EXCEPT ![r] = [first |-> FirstToLeave(r), isStale |-> r \in stale]]
    /\ moved' = moved \ {r}
    /\ UNCHANGED <<kind, status, top, draft, plan, stale, isPrefix, changes, errors, misjudged>>

For == {r \in Rollups : vote[r].first > Len(plan)}
Against == {r \in Rollups : vote[r].first \in DOMAIN plan}

(* A change of state ends a vote 1, and the sequencer votes again. That is  *)
(* the rule for a small bundle; GiveUp is the rule for the others.          *)
Change(r, count, isKnown) ==
  /\ changes < MaxChanges /\ changes' = changes + 1
  /\ top' = [top EXCEPT ![r] = count] /\ draft' = [draft EXCEPT ![r] = <<>>]
  /\ stale' = IF plan # <<>> /\ isKnown THEN stale \cup {r} ELSE stale
  /\ vote' = IF r \in For THEN [vote EXCEPT ![r] = NoVote] ELSE vote
  /\ moved' = IF plan # <<>> THEN moved \cup {r} ELSE moved
  /\ UNCHANGED <<kind, status, plan, isPrefix, errors, misjudged>>

(* A block holds the draft, and local users may change the counter.         *)
NewHead == \E r \in Rollups, count \in 0..1 : Change(r, count, TRUE)

(* The same parent may get another time or other deposits.                  *)
NewAttributes ==
  \E r \in Rollups : draft[r] = <<>> /\ Change(r, 1 - top[r], Fault # "a vote names only its parent")

(* A bundle that has missed its block aborts, and no xT is blamed.          *)
GiveUp ==
  /\ Len(plan) > 1 /\ moved # {}
  /\ plan' = <<>> /\ stale' = {} /\ vote' = NoVotes /\ isPrefix' = FALSE /\ moved' = {}
  /\ UNCHANGED <<kind, status, top, draft, changes, errors, misjudged>>

Commit ==
  LET batch == {plan[i].xt : i \in DOMAIN plan}
  IN /\ plan # <<>> /\ For = Rollups
     /\ status' = [x \in Xts |-> IF x \in batch THEN "committed" ELSE status[x]]
     /\ draft' = [r \in Rollups |-> draft[r] \o [i \in DOMAIN plan |-> [xt |-> plan[i].xt]]]
     /\ misjudged' = (plan # Simulate(batch, Behind("block"), "block"))
     /\ plan' = <<>> /\ stale' = {} /\ vote' = NoVotes /\ isPrefix' = FALSE /\ moved' = {}
     /\ UNCHANGED <<kind, top, changes, errors>>

(* Each rollup sees only its own legs, so the prefix ends at the earliest   *)
(* position that any vote names. Each vote is stale or fresh by itself.     *)
OfferPrefix ==
  LET first == Min({vote[r].first : r \in Against})
      IsFresh(r) ==
        \/ ~vote[r].isStale
        \/ Fault = "a stale plan makes a throttled xT" /\ status[plan[1].xt] = "waiting"
        \/ Fault = "a throttled xT is at fault on a stale plan" /\ status[plan[1].xt] = "throttled"
      named == {plan[vote[r].first].xt : r \in {q \in Against : IsFresh(q)}}
      rest == IF Fault = "the xTs behind the first keep their messages"
              THEN SubSeq(plan, first + 1, Len(plan)) ELSE <<>>
  IN /\ Against # {}
     /\ For \cup Against = Rollups \/ Fault = "the first vote 0 sets the prefix"
     /\ plan' = SubSeq(plan, 1, first - 1) \o rest
     /\ status' = [x \in Xts |->
                     IF x \notin named THEN status[x]
                     ELSE IF status[x] = "throttled" \/ Fault = "the xT that leaves a fresh plan is at fault"
                     THEN "at fault" ELSE "throttled"]
     /\ vote' = NoVotes /\ isPrefix' = (plan' # <<>>)
     /\ IF isPrefix' THEN UNCHANGED <<stale, moved>> ELSE stale' = {} /\ moved' = {}
     /\ UNCHANGED <<kind, top, draft, changes, errors, misjudged>>

Next ==
  \/ PlanBatch \/ PlanThrottled \/ SoloSimulation \/ Vote \/ NewHead \/ NewAttributes
  \/ GiveUp \/ Commit \/ OfferPrefix
Spec == Init /\ [][Next]_vars

(* A committed xT has the messages that its legs really exchange, and an    *)
(* aborted one would have failed alone at that point of the log.            *)
OwnDecision == ~misjudged

(* On the same state, the prefix gets a vote 1 when it is offered again.    *)
PrefixCommits == isPrefix => \A r \in Rollups \ moved : vote[r] = NoVote => FirstToLeave(r) > Len(plan)

(* New heads alone make no throttled xT, so they cost nobody reputation.     *)
StaleIsFree == (\A x \in Xts : kind[x] \in Honest) /\ errors = 0 => With("throttled") \cup With("at fault") = {}

OnlyLiarsPay == \A x \in With("at fault") : kind[x] \in {Liar[1], Liar[2]}
=============================================================================

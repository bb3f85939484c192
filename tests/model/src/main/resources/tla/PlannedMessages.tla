-------------------------- MODULE PlannedMessages --------------------------
(* The publisher plans an xT's messages beforehand, and the rollups only    *)
(* confirm them. See docs/spec/queue.md, "Plans".                           *)
(*                                                                          *)
(* A dishonest publisher can invent messages, reorder them, and show each   *)
(* rollup another plan. This model shows what honest sequencers must check  *)
(* against that, and that a true plan passes these checks. It has one xT.   *)
(* PlannedBundles has several, and heads that move.                         *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
  MaxSteps,    \* besides the examples, two rollups run all legs with up to so many steps
  Fault        \* the rule that is left out, or "none"

VARIABLES
  legs,        \* legs[r]: the steps of the leg on rollup r; never changes
  found,       \* the messages that an honest planner has found, in the order of their writes
  signed,      \* signed[r]: the plan on which r has voted 1; a vote 0 ends the history
  committed    \* whether a rollup has acted on a Decided 1

vars == <<legs, found, signed, committed>>

Rollups == DOMAIN legs
Range(s) == {s[i] : i \in DOMAIN s}
Lists(S, max) == UNION {{s \in [1..n -> S] : Cardinality(Range(s)) = n} : n \in 0..max}

(* A look is a read in a call that reverts. It gets the data, and leaves no *)
(* event.                                                                   *)
Write(peer) == [does |-> "write", peer |-> peer, label |-> 1]
Read(peer) == [does |-> "read", peer |-> peer, label |-> 1]
Look(peer) == [does |-> "look", peer |-> peer, label |-> 1]

Examples ==
  {<< <<Write(2), Read(2)>>, <<Read(1), Write(1)>> >>,                        \* a request and its response
   << <<Write(2), Read(2)>>, <<Write(1), Read(1)>> >>,                        \* both write first
   << <<Read(2), Write(2)>>, <<Read(1), Write(1)>> >>,                        \* both wait
   << <<Read(3), Write(2)>>, <<Read(1)>> >>,                                  \* chain 3 takes no part
   << <<Read(1), Write(2)>>, <<Read(1)>> >>,                                  \* a leg reads from its own chain
   << <<Look(2)>>, <<>> >>,                                                   \* a look at what nobody writes
   << <<Write(2)>>, <<>> >>,                                                  \* a message that nobody reads
   << <<Read(3), Write(2)>>, <<Read(1), Write(3)>>, <<Read(2), Write(1)>> >>, \* three wait in a ring
   << <<Write(3), Write(2)>>, <<Read(1), Write(3)>>, <<Read(2), Read(1)>> >>} \* the first message is read last

LegsFor(peer) == Lists([does : {"write", "read"}, peer : {peer}, label : 1..2], MaxSteps)

(* No check of events can see a look. So a leg that looks at its response    *)
(* before it asks lets the publisher choose both messages.                  *)
Setups ==
  IF Fault = "a leg looks at its response before it asks"
  THEN {<< <<Look(2), Write(2), Read(2)>>, <<Read(1), Write(1)>> >>}
  ELSE Examples \cup (LegsFor(2) \X LegsFor(1))

Init == legs \in Setups /\ found = <<>> /\ signed = <<>> /\ committed = FALSE

Header(r, step) == IF step.does = "write" THEN <<r, step.peer, step.label>> ELSE <<step.peer, r, step.label>>
Source(m) == m.header[1]
Receiver(m) == m.header[2]
Holds(plan, header) == \E m \in Range(plan) : m.header = header
Position(plan, header) == CHOOSE i \in DOMAIN plan : plan[i].header = header
Between(list, from, to) == SelectSeq(list, LAMBDA m : Source(m) = from /\ Receiver(m) = to)

Plans ==
  LET headers == UNION {{Header(r, step) : step \in Range(legs[r])} : r \in Rollups}
  IN UNION {{[i \in DOMAIN list |-> [header |-> list[i], data |-> data[i]]] : data \in [DOMAIN list -> 0..1]}
            : list \in Lists(headers, Cardinality(headers))}

(* What the leg of r does if `begin` delivers the plan's messages. It stops *)
(* at a missing message. It writes the data that it got last, and 0 before  *)
(* that.                                                                    *)
RECURSIVE RunOn(_, _, _, _)
RunOn(r, plan, i, data) ==
  IF i > Len(legs[r]) THEN <<>>
  ELSE LET step == legs[r][i]
           header == Header(r, step)
       IN IF step.does # "write" /\ ~Holds(plan, header) THEN <<>>
          ELSE LET next == IF step.does = "write" THEN data ELSE plan[Position(plan, header)].data
               IN <<[does |-> step.does, header |-> header, data |-> next]>> \o RunOn(r, plan, i + 1, next)
Run(r, plan) == RunOn(r, plan, 1, 0)

Message(event) == [header |-> event.header, data |-> event.data]
Messages(run, kinds) ==
  LET events == SelectSeq(run, LAMBDA e : e.does \in kinds) IN [i \in DOMAIN events |-> Message(events[i])]
Writes(run) == Messages(run, {"write"})
Reads(run) == Messages(run, {"read"})

(* Check 1. A message from a chain outside the xT has no source that could  *)
(* vote against it, and the mailbox delivers it all the same.               *)
StaysInside(plan) ==
  \A m \in Range(plan) :
    /\ {Source(m), Receiver(m)} \subseteq Rollups \/ Fault = "a message may come from a chain outside the xT"
    /\ Source(m) # Receiver(m) \/ Fault = "a message may come from its receiver"

(* Check 2. For each peer and direction, the events are the plan's messages *)
(* in the plan's order.                                                     *)
EqualsPlan(r, run, plan) ==
  \A peer \in Rollups \ {r} :
    /\ Between(Writes(run), r, peer) = Between(plan, r, peer) \/ Fault = "writes are not compared with the plan"
    /\ Between(Reads(run), peer, r) = Between(plan, peer, r) \/ Fault = "reads are not compared with the plan"

(* Check 3. Each write stands later in the plan than every message that the *)
(* leg has read before it, from whichever peer. To ask more would refuse    *)
(* true plans.                                                              *)
MustPrecede(early, late) ==
  CASE Fault = "the order is not checked" -> FALSE
    [] Fault = "the order is checked for each peer alone" ->
         early.does = "read" /\ late.does = "write" /\ Source(early) = Receiver(late)
    [] Fault = "all events must come in the order of the plan" -> TRUE
    [] Fault = "reads from different peers must come in the order of the plan" -> early.does = "read"
    [] OTHER -> early.does = "read" /\ late.does = "write"

FitsOrder(run, plan) ==
  \A j \in DOMAIN run : \A i \in 1..(j - 1) :
    MustPrecede(run[i], run[j]) /\ Holds(plan, run[j].header) /\ Holds(plan, run[i].header)
      => Position(plan, run[i].header) < Position(plan, run[j].header)

Confirms(r, plan) ==
  LET run == Run(r, plan)
  IN Len(run) = Len(legs[r]) /\ StaysInside(plan) /\ EqualsPlan(r, run, plan) /\ FitsOrder(run, plan)

(* The honest planner appends the next write of any leg that can go on.     *)
Unplanned(r) == SelectSeq(Writes(Run(r, found)), LAMBDA m : m \notin Range(found))
Find ==
  /\ signed = <<>>
  /\ \E r \in Rollups : Unplanned(r) # <<>> /\ found' = Append(found, Head(Unplanned(r)))
  /\ UNCHANGED <<legs, signed, committed>>

(* Check 4. Each vote signs the whole plan with its order, and a sequencer  *)
(* acts on a commit only if all have signed the plan that it ran itself.    *)
SignSame(r, plan, peer, other) ==
  LET OfPair(list) == SelectSeq(list, LAMBDA m : {Source(m), Receiver(m)} = {r, peer})
  IN CASE Fault = "votes do not sign the plan" -> TRUE
       [] Fault = "votes sign the messages without their order" -> Range(plan) = Range(other)
       [] Fault = "votes sign the plan of each pair" -> OfPair(plan) = OfPair(other)
       [] OTHER -> plan = other

(* The publisher collects votes 1 that pass check 4 together. A vote        *)
(* depends on no other vote, so one order of the rollups is enough.         *)
Vote ==
  LET r == Len(signed) + 1
  IN /\ found = <<>> /\ r \in Rollups
     /\ \E plan \in Plans :
          /\ \A peer \in DOMAIN signed : SignSame(r, plan, peer, signed[peer])
          /\ Confirms(r, plan)
          /\ signed' = Append(signed, plan)
     /\ UNCHANGED <<legs, found, committed>>

Ran(r) == IF r \in DOMAIN signed THEN Run(r, signed[r]) ELSE <<>>
Agree(from, to) == Between(Writes(Ran(from)), from, to) = Between(Reads(Ran(to)), from, to)
RootsAgree == \A from, to \in Rollups : from = to \/ Agree(from, to)

Commit ==
  /\ Len(signed) = Len(legs) /\ ~committed /\ RootsAgree
  /\ committed' = TRUE
  /\ UNCHANGED <<legs, found, signed>>

Next == Find \/ Vote \/ Commit
Spec == Init /\ [][Next]_vars

(* Votes 1 on one plan show the same messages, even before the roots are    *)
(* compared. So a leg that leaves the plan is always named by a vote 0.     *)
SameMessages == committed \/ (Len(signed) = Len(legs) /\ Cardinality(Range(signed)) = 1) => RootsAgree

(* The alleged source of a forged message votes 0, in every plan.           *)
SourceRefuses ==
  found = <<>> /\ signed = <<>> =>
    \A plan \in Plans : \A m \in Range(plan) :
      Source(m) \in Rollups \ {Receiver(m)} /\ m \notin Range(Writes(Run(Source(m), plan)))
        => ~Confirms(Source(m), plan)

NothingForgedRuns ==
  committed => \A r \in Rollups : \A m \in Range(Messages(Ran(r), {"read", "look"})) :
                 m \in Range(Writes(Ran(Source(m))))

(* The legs can run to their ends if each gets only what is written so far. *)
RECURSIVE CanFinish(_)
CanFinish(done) ==
  LET IsWritten(m) == m \in Range(Writes(SubSeq(Ran(Source(m)), 1, done[Source(m)])))
      ready == {r \in Rollups : /\ done[r] < Len(legs[r])
                                /\ LET e == Ran(r)[done[r] + 1] IN e.does = "write" \/ IsWritten(Message(e))}
  IN IF ready = {} THEN \A r \in Rollups : done[r] = Len(legs[r])
     ELSE CanFinish([r \in Rollups |-> IF r \in ready THEN done[r] + 1 ELSE done[r]])
WrittenBeforeRead == committed => CanFinish([r \in Rollups |-> 0])

(* If all legs end, and each has read what its peers wrote to it, all vote  *)
(* 1 on the plan, in whichever order the planner has run them.              *)
TruePlanPasses ==
  LET IsDone(r) ==
        /\ Len(Run(r, found)) = Len(legs[r]) /\ Unplanned(r) = <<>>
        /\ \A peer \in Rollups : Between(Reads(Run(r, found)), peer, r) = Between(found, peer, r)
  IN signed = <<>> /\ (\A r \in Rollups : IsDone(r)) => \A r \in Rollups : Confirms(r, found)
=============================================================================

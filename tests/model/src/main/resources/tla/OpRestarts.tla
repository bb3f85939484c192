----------------------------- MODULE OpRestarts -----------------------------
(* The restart note, two members of op-conductor and the fallbacks of        *)
(* getPayload: docs/spec/op-stack.md, "Restarts" and "op-node always gets a  *)
(* block". Every user is greedy, so an xT breaks unless it gets the block of *)
(* its vote. None of the events that may break an xT happens here; OpRollup  *)
(* has those.                                                                *)
(*                                                                           *)
(* Nothing forces a step, so the histories include every pause and every     *)
(* outage of Kafka. A block's hash is its height: in the worst case, members *)
(* that build on the same parent get the same block.                         *)
EXTENDS Naturals, Sequences

CONSTANTS
  MaxBlocks, MaxCrashes,
  MaxMoves,     \* how often the lead moves
  MaxDropped,   \* blocks that a member hands out and op-conductor does not take
  Fault         \* the rule that is left out, or "none"

VARIABLES
  head,      \* op-node's, as a height
  leader,
  claim,     \* the member whose votes count
  xt,        \* the xT that was voted on at the head: "none", "open" or "committed"
  note,      \* on each member's disk: whether it is open, and the heights that it names
  process,   \* what each member has in memory
  harm,      \* what greedy users have achieved
  crashes, moves, dropped

counts == <<crashes, moves, dropped>>
vars   == <<head, leader, claim, xt, note, process, harm, counts>>

Members == {1, 2}
OpenNote == [open |-> TRUE, own |-> {}]
Allows(n, height) == ~n.open /\ (height \in n.own \/ Fault = "a closed note names no block")

(* A process that knows what it owes gives op-node blocks. After a wait, or  *)
(* another's claim, it is new until op-node has taken two of its blocks.     *)
Started(n) == [knows |-> Allows(n, head), joined |-> FALSE, new |-> 0, xt |-> "none", forUsers |-> FALSE]

Init ==
  /\ head = 0 /\ leader = 1 /\ claim = 1 /\ xt = "none" /\ harm = {}
  /\ note = <<[open |-> FALSE, own |-> {0}], OpenNote>>
  /\ process = [m \in Members |-> Started(note[m])]
  /\ crashes = 0 /\ moves = 0 /\ dropped = 0

-----------------------------------------------------------------------------
(* Votes and the note                                                        *)

IsSettled(m) == process[m].knows /\ process[m].new = 0

(* The claim ends the votes of all others, and the log shows the earlier ones. *)
Claim ==
  /\ ~(process[leader].joined /\ process[leader].knows)
  /\ xt = "open" => Fault = "an earlier vote needs no response"
  /\ claim' = leader
  /\ LET new == IF process[leader].knows /\ (claim = leader \/ Fault = "another's claim delays no vote")
                THEN process[leader].new
                ELSE IF Fault = "a new leader votes on its first block" THEN 1 ELSE 2
     IN /\ process' = [process EXCEPT ![leader].joined = TRUE, ![leader].knows = TRUE, ![leader].new = new,
                                      ![leader].xt = IF xt = "committed" THEN xt ELSE "none"]
        /\ note' = [note EXCEPT ![leader].open = @ \/ new > 0]
  /\ UNCHANGED <<head, leader, xt, harm, counts>>

(* A member does not notice that it has lost the lead.                       *)
Vote(m) ==
  /\ claim = m /\ process[m].joined /\ IsSettled(m) /\ xt = "none" /\ process[m].xt = "none"
  /\ process[m].forUsers => Fault = "the block after a fallback takes an xT"
  /\ head + 1 \notin note[m].own
  /\ xt' = "open" /\ process' = [process EXCEPT ![m].xt = "open"]
  /\ note' = [note EXCEPT ![m].open = @ \/ Fault # "a vote leaves the note closed"]
  /\ UNCHANGED <<head, leader, claim, harm, counts>>

Decide ==
  /\ xt = "open" /\ xt' \in {"none", "committed"}
  /\ UNCHANGED <<head, leader, claim, note, process, harm, counts>>

ReadResponse(m) ==
  /\ process[m].xt = "open" /\ xt # "open"
  /\ process' = [process EXCEPT ![m].xt = xt]
  /\ UNCHANGED <<head, leader, claim, xt, note, harm, counts>>

Close(m) ==
  /\ note[m].open /\ IsSettled(m)
  /\ process[m].xt = "none" \/ (process[m].xt = "committed" /\ Fault = "the response closes the note")
  /\ note' = [note EXCEPT ![m].open = FALSE]
  /\ UNCHANGED <<head, leader, claim, xt, process, harm, counts>>

-----------------------------------------------------------------------------
(* getPayload                                                                *)

Block(top, users, call) == [top |-> top, users |-> users, call |-> call]

(* A user can make our build slow, and the mempool can hold a call of the    *)
(* coordinator. The empty set stands for an error.                           *)
Responses(p, isSlow, hasCall) ==
  LET owes == p.xt = "committed"
      isLowGas == p.forUsers /\ ~owes /\ Fault # "the users' block is not low-gas"
  IN IF ~isSlow \/ isLowGas THEN {Block(owes, TRUE, FALSE)}
     ELSE IF owes /\ Fault # "the candidate is no fallback" THEN {Block(TRUE, FALSE, FALSE)}
     ELSE IF ~hasCall \/ Fault = "the client's block is not checked" THEN {Block(FALSE, TRUE, hasCall)}
     ELSE IF Fault = "the deposits are no fallback" THEN {} ELSE {Block(FALSE, FALSE, FALSE)}

MayRespond == head < MaxBlocks /\ process[leader].knows /\ process[leader].xt # "open"
HandingOut(n) == [n EXCEPT !.own = (@ \cap {head}) \cup {head + 1}]
Choosing(n) == IF head + 1 \in n.own THEN [n EXCEPT !.own = {head + 1}] ELSE OpenNote

(* The other member gets the block by gossip, or is down and keeps its note. *)
(* One that has just started may also derive the block from L1.              *)
NotesOfFollower(m) ==
  {Choosing(note[m])} \cup
    IF process[m].joined THEN {}
    ELSE {note[m], IF Fault = "a derived block leaves the note closed" THEN Choosing(HandingOut(note[m]))
                   ELSE OpenNote}

Following(p, n, forUsers) ==
  [p EXCEPT !.xt = "none", !.forUsers = forUsers, !.new = IF @ > 0 THEN @ - 1 ELSE 0,
            !.knows = @ /\ IF p.joined THEN head + 1 \in n.own \/ Fault = "a former leader trusts its claim"
                           ELSE Allows(n, head + 1)]

If(condition, what) == IF condition THEN {what} ELSE {}

MakeBlock ==
  /\ MayRespond
  /\ \E isSlow, hasCall \in BOOLEAN :
       \E block \in Responses(process[leader], isSlow, hasCall), other \in NotesOfFollower(3 - leader) :
         /\ note' = [m \in Members |-> IF m = leader THEN Choosing(HandingOut(note[m])) ELSE other]
         /\ process' = [m \in Members |-> Following(process[m], note'[m], m = leader /\ ~block.users)]
         /\ harm' = harm \cup If(xt # "none" /\ ~block.top, "broken") \cup If(block.call, "call")
                         \cup If(process[leader].forUsers /\ ~block.users /\ moves = 0, "shut out")
  /\ head' = head + 1 /\ xt' = "none"
  /\ UNCHANGED <<leader, claim, counts>>

-----------------------------------------------------------------------------
(* Faults                                                                    *)

(* op-node crashes or loses the lead just after it has got the block.        *)
DropBlock ==
  /\ MayRespond /\ dropped < MaxDropped /\ dropped' = dropped + 1
  /\ note' = [note EXCEPT ![leader] = HandingOut(@)]
  /\ UNCHANGED <<head, leader, claim, xt, process, harm, crashes, moves>>

MoveLead ==
  /\ moves < MaxMoves /\ moves' = moves + 1 /\ leader' = 3 - leader
  /\ UNCHANGED <<head, claim, xt, note, process, harm, crashes, dropped>>

Restart(m) ==
  /\ crashes < MaxCrashes /\ crashes' = crashes + 1
  /\ \E n \in {IF note[m].open THEN OpenNote ELSE note[m],
               IF Fault = "a lost note counts as closed" THEN [open |-> FALSE, own |-> {head}] ELSE OpenNote} :
       note' = [note EXCEPT ![m] = n] /\ process' = [process EXCEPT ![m] = Started(n)]
  /\ UNCHANGED <<head, leader, claim, xt, harm, moves, dropped>>

(* A member reads the other's claim, and starts a new sequencer.             *)
Replace(m) ==
  /\ process[m].joined /\ claim # m
  /\ process' = [process EXCEPT ![m] = Started(note[m])]
  /\ UNCHANGED <<head, leader, claim, xt, note, harm, counts>>

Next ==
  \/ Claim \/ Decide \/ MakeBlock \/ DropBlock \/ MoveLead
  \/ \E m \in Members : Vote(m) \/ ReadResponse(m) \/ Close(m) \/ Restart(m) \/ Replace(m)
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
NoRestartBreaks == "broken" \notin harm
NoCallFromMempool == "call" \notin harm
CapacityForUsers == "shut out" \notin harm
AlwaysABlock == \A isSlow, hasCall \in BOOLEAN : Responses(process[leader], isSlow, hasCall) # {}
=============================================================================

------------------------- MODULE DishonestPublisher -------------------------
(* Two honest sequencers against a thief of all the publisher's keys: see    *)
(* docs/spec/sequencer.md, "A commit proves itself", and                     *)
(* docs/spec/recovery.md, "Sent blocks stay".                                *)
(*                                                                           *)
(* The thief needs no state. At any moment it may show a sequencer any       *)
(* commit, name any chain as accepted, and reject any block. It cannot sign  *)
(* for a sequencer. It may also hide from a new process what the old one has *)
(* sent, and show it old votes. Only its own file then tells it the truth.   *)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS
  Rollups, Xts, MaxBlocks, MaxVotes, MaxAccidents,
  Fault   \* the rule that is left out, to see what it is good for; "none"

VARIABLES
  chain,     \* per rollup: the blocks of its execution client
  sent,      \* per rollup: the chain that it has sent; it has signed each of these blocks as a head
  floor,     \* per rollup: the client's blocks up to here may have been sent, as the process knows
  knows,     \* per rollup: whether the process knows which chain was sent
  open,      \* per rollup: its votes after which the process knows that no block was sent
  votes,     \* all signed votes
  accidents  \* counts restarts and losses of blocks

vars == <<chain, sent, floor, knows, open, votes, accidents>>

Versions == {1, 2}   \* what an xT's messages may come out as
Peer(r) == CHOOSE s \in Rollups : s # r
UpTo(s, n) == SubSeq(s, 1, n)
IsPrefix(s, t) == Len(s) <= Len(t) /\ UpTo(t, Len(s)) = s

(* A block of the pool has no top. A candidate block holds one xT and no     *)
(* mempool section.                                                          *)
PoolBlock == {}
Candidate(v) == Append(v.base, {[xt |-> v.xt, messages |-> v.messages]})
VotesOf(r) == {v \in votes : v.by = r}

(* The mailbox's roots hash all xTs of a chain, with their messages.         *)
Roots(blocks) == SelectSeq(blocks, LAMBDA block : block # PoolBlock)

Init ==
  /\ chain = [r \in Rollups |-> <<>>] /\ sent = chain
  /\ floor = [r \in Rollups |-> 0]
  /\ knows = [r \in Rollups |-> TRUE]
  /\ open = [r \in Rollups |-> {}]
  /\ votes = {} /\ accidents = 0

MakeBlock(r) ==
  /\ Len(chain[r]) < MaxBlocks
  /\ chain' = [chain EXCEPT ![r] = Append(@, PoolBlock)]
  /\ UNCHANGED <<sent, floor, knows, open, votes, accidents>>

(* The thief decides when a vote gets its response, so blocks may go out at  *)
(* any moment.                                                               *)
Send(r) ==
  /\ IsPrefix(sent[r], chain[r]) /\ sent[r] # chain[r]
  /\ sent' = [sent EXCEPT ![r] = chain[r]]
  /\ floor' = [floor EXCEPT ![r] = Len(chain[r])]
  /\ knows' = [knows EXCEPT ![r] = TRUE]
  /\ open' = [open EXCEPT ![r] = {}]
  /\ UNCHANGED <<chain, votes, accidents>>

Q3_Vote(r) ==
  /\ sent[r] = chain[r] /\ Len(chain[r]) < MaxBlocks /\ Cardinality(VotesOf(r)) < MaxVotes
  /\ \E x \in Xts, m \in Versions :
       LET v == [by |-> r, xt |-> x, messages |-> m, base |-> chain[r]]
       IN votes' = votes \cup {v} /\ open' = [open EXCEPT ![r] = @ \cup {v}]
  /\ UNCHANGED <<chain, sent, floor, knows, accidents>>

Proves(own) ==
  \/ Fault = "signatures are not checked"
  \/ \E v \in VotesOf(Peer(own.by)) :
       /\ v.xt = own.xt \/ Fault = "a vote does not name its instance"
       /\ v.messages = own.messages \/ Fault = "the votes are not compared"
       /\ Roots(v.base) = Roots(own.base) \/ Fault = "a vote does not sign the roots"

Adopt(r, blocks) ==
  /\ chain' = [chain EXCEPT ![r] = blocks]
  /\ floor' = [floor EXCEPT ![r] = Len(blocks)]
  /\ UNCHANGED <<sent, knows, open, votes, accidents>>

(* The commit comes in a decision or in a ledger, and may rest on any vote   *)
(* that was ever cast.                                                       *)
Q5_ReadCommit(r) ==
  \E v \in VotesOf(r) :
    /\ Proves(v) /\ IsPrefix(v.base, chain[r])
    /\ \/ /\ knows[r] => v.base = sent[r]
          /\ Len(v.base) >= floor[r] \/ v \in open[r]
       \/ Fault = "every valid commit replaces blocks"
    /\ Adopt(r, Candidate(v))

Q1_ReadOpening(r) ==
  \E named \in {UpTo(sent[r], n) : n \in 1..Len(sent[r])} \cup {Candidate(v) : v \in VotesOf(r)} :
    /\ ~IsPrefix(named, chain[r]) /\ Len(named) > floor[r]
    /\ IsPrefix(named, sent[r]) \/ Fault = "a signed candidate counts as a head"
    /\ Adopt(r, named)

Q9_ReadRejection(r) ==
  /\ Fault = "a rejection costs blocks" /\ chain[r] # <<>>
  /\ Adopt(r, UpTo(chain[r], Len(chain[r]) - 1))

IsAboveFile(v) == Len(v.base) >= Len(sent[v.by]) \/ Fault = "sent heads are not stored"

Restart(r) ==
  /\ accidents < MaxAccidents /\ accidents' = accidents + 1
  /\ floor' = [floor EXCEPT ![r] = IF Fault = "a new process believes the ledger" THEN 0 ELSE Len(chain[r])]
  /\ \E isShown \in BOOLEAN :
       /\ knows' = [knows EXCEPT ![r] = isShown]
       /\ open' = [open EXCEPT ![r] = IF isShown THEN @ ELSE {v \in VotesOf(r) : IsAboveFile(v)}]
  /\ UNCHANGED <<chain, sent, votes>>

LoseBlocks(r) ==
  /\ accidents < MaxAccidents /\ accidents' = accidents + 1
  /\ \E n \in 0..(Len(chain[r]) - 1) :
       /\ chain' = [chain EXCEPT ![r] = UpTo(@, n)]
       /\ floor' = [floor EXCEPT ![r] = n]
  /\ UNCHANGED <<sent, knows, open, votes>>

Next ==
  \E r \in Rollups :
    \/ MakeBlock(r) \/ Send(r) \/ Q3_Vote(r) \/ Restart(r) \/ LoseBlocks(r)
    \/ Q1_ReadOpening(r) \/ Q5_ReadCommit(r) \/ Q9_ReadRejection(r)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
OnlyVotedLegs ==
  \A r \in Rollups : \A k \in DOMAIN chain[r] : \A leg \in chain[r][k] :
    \E v \in VotesOf(Peer(r)) : v.xt = leg.xt /\ v.messages = leg.messages

(* Beyond what both have run, each rollup runs at most one xT.               *)
OneSplit ==
  \A r \in Rollups :
    LET own == Roots(sent[r]) IN own # <<>> => IsPrefix(UpTo(own, Len(own) - 1), Roots(sent[Peer(r)]))

(* A client that holds all sent blocks keeps them, unless it loses them by   *)
(* itself.                                                                   *)
SentBlocksStay ==
  [][\A r \in Rollups : IsPrefix(sent[r], chain[r]) /\ accidents' = accidents => IsPrefix(sent[r], chain'[r])]_vars

Exchangeable == Permutations(Rollups) \cup Permutations(Xts)
=============================================================================

------------------------------- MODULE Reputation -------------------------------
(* The publisher plans an xT's messages beforehand, and reputation limits   *)
(* who may make a plan fail. See docs/policy/reputation.md, "Reputation".       *)
(*                                                                          *)
(* An xT that fails pays nothing, and its whole bundle has run in vain.     *)
(* This model shows how much an attacker can waste in the ways that         *)
(* PlannedBundles leaves open. Gas and time have one unit: the attacker's   *)
(* smallest xT. It has a wallet for each xT and drops one that is in debt,  *)
(* so a fault costs it only what the xT has reserved. Plans are fresh, and  *)
(* honest xTs with reputation always wait.                                  *)
EXTENDS Naturals

CONSTANTS
  Size,        \* the gas of a full bundle
  Cover,       \* how many commits earn the reputation for one xT
  Factor,      \* the gas that may run in vain for each paid gas: Size + Size / Cover
  BackOff,     \* the low-priority lane stays out for this multiple of the time that it has wasted
  MaxPaid,     \* the attacker pays at most this
  Fault        \* the rule that is left out, or "none"

VARIABLES
  paid,        \* the gas of the attacker's commits
  reputation,  \* its reputation that no xT has reserved
  throttled,   \* how many of its xTs are throttled
  inPrefix,    \* how many of its xTs are in a prefix that is offered again
  wasted,      \* the gas that its xTs with reputation have made run in vain
  pause,       \* how long the low-priority lane stays out
  excess,      \* BackOff times the low-priority lane's waste, less the time that others have had since
  victim       \* an honest xT: "waiting", "throttled", "committed" or "charged"

vars == <<paid, reputation, throttled, inPrefix, wasted, pause, excess, victim>>

Less(a, b) == IF a > b THEN a - b ELSE 0
Unless(fault, amount) == IF Fault = fault THEN 0 ELSE amount

Init ==
  /\ paid = 0 /\ reputation = 0 /\ throttled = 0 /\ inPrefix = 0 /\ wasted = 0
  /\ pause = 0 /\ excess = 0 /\ victim = "waiting"

Pays(released) == paid < MaxPaid /\ paid' = paid + 1 /\ reputation' = reputation + 1 + released
Reserved == Unless("an xT reserves no reputation", Cover)
GriefsBundle == reputation >= Cover /\ reputation' = reputation - Reserved /\ wasted' = wasted + Size

LowPriorityWastes(gas, counted) ==
  /\ pause = 0 /\ pause' = BackOff * counted
  /\ excess' = excess + BackOff * gas

Commit == Pays(0) /\ UNCHANGED <<throttled, inPrefix, wasted, pause, excess, victim>>

OthersCommit ==
  /\ pause' = Less(pause, Size) /\ excess' = Less(excess, Size)
  /\ UNCHANGED <<paid, reputation, throttled, inPrefix, wasted, victim>>

(* An xT without reputation cannot change the xTs before it, but they must  *)
(* run again. So the back-off counts their gas too.                         *)
LowPriorityLeavesPlan ==
  /\ LowPriorityWastes(Size, IF Fault = "the back-off counts only the gas of the low-priority lane" THEN 1 ELSE Size)
  /\ UNCHANGED <<paid, reputation, throttled, inPrefix, wasted, victim>>

LeavePlan == GriefsBundle /\ throttled' = throttled + 1 /\ UNCHANGED <<paid, inPrefix, pause, excess, victim>>

(* A saboteur follows the plan, and makes an honest xT behind it leave.     *)
Sabotage ==
  /\ GriefsBundle /\ inPrefix' = inPrefix + 1
  /\ victim' = IF victim = "waiting" THEN "throttled" ELSE victim
  /\ UNCHANGED <<paid, throttled, pause, excess>>

(* Neither a saboteur nor a throttled xT that behaves when it is alone is   *)
(* ever at fault. Each has made a bundle fail for the price of one small    *)
(* xT.                                                                      *)
PrefixCommits ==
  /\ inPrefix > 0 /\ inPrefix' = inPrefix - 1 /\ Pays(Reserved)
  /\ UNCHANGED <<throttled, wasted, pause, excess, victim>>

ThrottledCommits ==
  /\ throttled > 0 /\ throttled' = throttled - 1 /\ pause = 0 /\ Pays(Reserved)
  /\ UNCHANGED <<inPrefix, wasted, pause, excess, victim>>

Forfeits(fault) == reputation' = reputation + Reserved - Unless(fault, Reserved)

ThrottledFails ==
  /\ throttled > 0 /\ throttled' = throttled - 1 /\ Forfeits("a fault costs no reputation")
  /\ pause = 0 \/ Fault = "a throttled xT does not wait for the low-priority lane"
  /\ pause' = pause + BackOff /\ excess' = excess + BackOff
  /\ UNCHANGED <<paid, inPrefix, wasted, victim>>

(* A signer can end its xT at will: by a short deadline, by using the nonce *)
(* or by a failure in solo simulation. So an xT that was in a blamed        *)
(* bundle, up to the one that left the plan, gets its reputation back only  *)
(* by a commit.                                                             *)
ThrottledEnds ==
  /\ throttled > 0 /\ throttled' = throttled - 1 /\ Forfeits("a throttled xT may expire for free")
  /\ UNCHANGED <<paid, inPrefix, wasted, pause, excess, victim>>

PrefixEnds ==
  /\ inPrefix > 0 /\ inPrefix' = inPrefix - 1 /\ Forfeits("an xT of the prefix may expire for free")
  /\ UNCHANGED <<paid, throttled, wasted, pause, excess, victim>>

(* That rule cannot spare a victim whose deadline passes while the          *)
(* low-priority lane is out. So the victim is safe only if it lasts until   *)
(* its attempt.                                                             *)
VictimEnds ==
  /\ victim = "throttled"
  /\ \/ pause = 0 /\ victim' = "committed"
     \/ pause > 0 /\ Fault = "a victim expires while the low-priority lane is out" /\ victim' = "charged"
  /\ UNCHANGED <<paid, reputation, throttled, inPrefix, wasted, pause, excess>>

Next ==
  \/ Commit \/ OthersCommit \/ LowPriorityLeavesPlan \/ LeavePlan \/ Sabotage \/ PrefixCommits
  \/ ThrottledCommits \/ ThrottledFails \/ ThrottledEnds \/ PrefixEnds \/ VictimEnds
Spec == Init /\ [][Next]_vars

WasteIsPaid == wasted <= Factor * paid

(* In any stretch of time, the low-priority lane wastes one bundle, and a   *)
(* part 1 / BackOff of the time that the others get.                        *)
FixedShare == excess <= BackOff * Size

VictimIsFree == victim # "charged"
=============================================================================

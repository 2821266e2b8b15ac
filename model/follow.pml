/*
 * The only vote of two machines follows the one that serves: quorum.membership.OnlyVote, and the steps of MembershipPlanner.
 * Either machine may lose power before any step, and the VIP may move at any time.
 *
 * - Unless the status shows a change, the holder serves and the log works without the other machine.
 * - While both machines run, a change that the status shows can go on, wherever a power cut has interrupted it.
 * - With FLAPPING, the VIP stays nowhere for more than LONGEST_STAY ticks. The vote then moves only a few times.
 *
 * That each change is safe for the leases is shown by lease.pml, in the configuration only-vote-and-crashes.
 */
#define BOTH         3
#define LONGEST_STAY 5
#define LONGEST_WAIT 8
#define MOST_MOVES   3    /* after waits of 1, 2 and 4 ticks */
#ifndef CLAIM_VOTE_NEVER_FOLLOWS
#define CLAIM_VOTE_NEVER_FOLLOWS false
#endif

/* Sets of machines, as bits. The majority of one or two machines is all of them. */
byte up = BOTH;
byte holder = 1;
byte voters = 1;
byte raft = 1;
bool settling;

byte waited;              /* since the voter has held no VIP */
byte wait = 1;
byte stayed;              /* since the VIP has moved */
byte moves;               /* since the last power cut, which ends the agent's memory of them */

#define within(some, all) (((some) & ~(all)) == 0)
#define commits           within(raft, up)

#ifdef BREAK_VOTE_STAYS                       /* as before 0.5.0 */
#define misplaced false
#else
#define misplaced (voters != holder)
#endif

#ifdef BREAK_WAIT_NOT_SHOWN
#define changing (settling || raft != voters || voters == BOTH)
#else
#define changing (settling || raft != voters || misplaced)
#endif

#ifdef BREAK_RAFT_SHRINKS_FIRST
#define dispensable (raft == BOTH && (voters == BOTH || !misplaced))
#else
#define dispensable (raft == BOTH && voters != BOTH && !misplaced)
#endif

#ifdef BREAK_WAIT_DOES_NOT_GROW
#define longer wait
#else
#define longer (wait < LONGEST_WAIT -> 2 * wait : wait)
#endif

#define waits        (up == BOTH && raft != BOTH && misplaced && waited < wait)
#define joins_raft   (up == BOTH && raft != BOTH && misplaced && waited >= wait)
#define gets_vote    (up == BOTH && raft == BOTH && voters != BOTH && misplaced && !settling)
#define settles      (commits && settling)
#define loses_vote   (up == BOTH && voters == BOTH && !settling)
#define leaves_raft  (up == BOTH && dispensable)

#define stranded (!within(voters, raft))
#define misled   (!changing && !within(voters | raft, holder))
#define stuck    (up == BOTH && changing && !(waits || joins_raft || gets_vote || settles || loses_vote || leaves_raft))

inline check() {
    if
    :: stranded -> printf("      A VOTER HAS NO LOG\n")
    :: misled -> printf("      THE HOLDER NEEDS THE OTHER MACHINE, AND THE STATUS DOES NOT SAY SO\n")
    :: stuck -> printf("      THE CHANGE CANNOT GO ON\n")
    :: moves > MOST_MOVES -> printf("      THE VOTE KEEPS MOVING\n")
    :: else
    fi;
    assert(!stranded && !misled && !stuck && moves <= MOST_MOVES);
    assert(!CLAIM_VOTE_NEVER_FOLLOWS || raft != 2)
}

#ifdef FLAPPING
#define time_passes (stayed < LONGEST_STAY)
#define count(x)    x++
#else
#define time_passes true
#define count(x)    skip
#endif

active proctype Cluster() {
    do
    :: d_step { time_passes ->
            count(stayed); waited = (waits -> waited + 1 : waited); printf("----  a tick passes\n"); check() }
    :: d_step { within(voters | raft | (BOTH ^ holder), up) ->
            holder = BOTH ^ holder; waited = 0; stayed = 0; printf("log   the VIP goes to node %d\n", holder - 1); check() }
    :: d_step { joins_raft ->
            raft = BOTH; wait = longer; count(moves); printf("log   the holder joins the Raft group\n"); check() }
    :: d_step { gets_vote -> voters = BOTH; settling = true; printf("log   both vote\n"); check() }
    :: d_step { settles -> settling = false; printf("log   the voter set has settled\n"); check() }
    :: d_step { loses_vote -> voters = holder; settling = true; printf("log   only the holder votes\n"); check() }
    :: d_step { leaves_raft -> raft = holder; printf("log   the other machine leaves the Raft group\n"); check() }
#define POWER(n) \
    :: d_step { up & (1 << n) -> up = up ^ (1 << n); waited = 0; wait = 1; moves = 0; printf("%d     loses power\n", n); check() } \
    :: d_step { !(up & (1 << n)) -> up = up ^ (1 << n); printf("%d     starts again\n", n); check() }
    POWER(0)
    POWER(1)
    od
}

/*
 * Agents that stop: quorum.membership.Departure, and the voter changes that the leader makes for them. Any agents may be
 * told to stop at any time. The voters must be no fewer than at first unless a drained agent was told to. And if only drained
 * agents were, and not all, those that still run must have a majority of the voters.
 *
 * No machine fails and no time limit ends here. The Raft group, which follows the voters, is left out. That each change
 * is safe for the leases is shown by lease.pml.
 */
#define NODES 5
#ifndef MEMBERS
#define MEMBERS 7         /* as bits */
#endif
#ifndef FIRST_VOTERS
#define FIRST_VOTERS MEMBERS
#endif
#ifndef DRAINED
#define DRAINED MEMBERS   /* all, as with drain-on-stop */
#endif
#ifndef CLAIM_NO_VOTE_MOVES
#define CLAIM_NO_VOTE_MOVES false
#endif

#define bit(i)          (1 << (i))
#define member(set, i)  (((set) >> (i)) & 1)
#define size(set)       (member(set, 0) + member(set, 1) + member(set, 2) + member(set, 3) + member(set, 4))
#define majority(m, s)  (2 * size((m) & (s)) > size(s))

byte voters = FIRST_VOTERS;
byte staying = MEMBERS;   /* not told to stop */
byte alive = MEMBERS;     /* not exited */
byte said_stays[NODES];   /* who has answered a stopping agent that it stays; that may be true no more */

#ifdef BREAK_EXIT_WITH_VOTE                   /* as before 0.3.0 */
#define may_exit(n) true
#else
#define may_exit(n) (!member(DRAINED, n) || !member(voters, n) || majority(said_stays[n], voters))
#endif

#ifdef BREAK_EXIT_WITHOUT_ASKING              /* an agent counts on all others that are still there */
#define answers_stays(m) member(alive, m)
#else
#define answers_stays(m) member(staying, m)
#endif

#ifdef BREAK_EXITED_COUNTS_AS_LIVE            /* the leader goes by renewals alone, which lag */
#define live MEMBERS
#else
#define live alive
#endif

#ifdef BREAK_STOP_COUNTS_AS_DRAIN             /* as in 0.3.0 */
#define may_shrink true
#else
#define may_shrink (size(voters) % 2 == 0 || (DRAINED & alive & ~staying & voters) != 0)
#endif

#define stopped (MEMBERS & ~staying)
#define quorum_is_owed (staying != 0 && (stopped & ~DRAINED) == 0)
#define too_few_voters (size(voters) < size(FIRST_VOTERS) && (stopped & DRAINED) == 0)

inline quorum_is_left() {
    if
    :: quorum_is_owed && !majority(alive, voters) -> printf("      NO QUORUM IS LEFT\n")
    :: too_few_voters -> printf("      A STOP HAS MADE THE VOTERS FEWER\n")
    :: else
    fi;
    assert((!quorum_is_owed || majority(alive, voters)) && !too_few_voters)
}

/* A change takes longer than a datagram, so every agent has heard by then which others are stopping. */
#define forget_stopping(n) said_stays[n] = said_stays[n] & staying

inline change_to(set) {
    voters = set;
    forget_stopping(0);
    forget_stopping(1);
    forget_stopping(2);
    forget_stopping(3);
    forget_stopping(4);
    printf("log   of nodes 0 to 4, %d %d %d %d %d vote\n",
        member(voters, 0), member(voters, 1), member(voters, 2), member(voters, 3), member(voters, 4));
    assert(!CLAIM_NO_VOTE_MOVES);
    quorum_is_left()
}

#define stopping(n) (member(alive, n) && !member(staying, n))
#define one_waits   ((alive & ~staying & voters) != 0 && staying != 0)

proctype Agent(byte n) {
    do
    :: d_step { member(staying, n) -> staying = staying & ~bit(n); printf("%d     is told to stop\n", n) }
#define ANSWER(m) \
    :: d_step { stopping(n) && n != m && answers_stays(m) && !member(said_stays[n], m) -> \
            said_stays[n] = said_stays[n] | bit(m); printf("%d     hears that node %d stays\n", n, m) }
    ANSWER(0)
    ANSWER(1)
    ANSWER(2)
    ANSWER(3)
    ANSWER(4)
    :: d_step { stopping(n) && may_exit(n) ->
            alive = alive & ~bit(n); said_stays[n] = 0; printf("%d     exits\n", n); quorum_is_left() }
    :: d_step { one_waits && member(staying, n) && !member(voters, n) && majority(live, voters | bit(n)) ->
            change_to(voters | bit(n)) }
    :: d_step { one_waits && may_shrink && !member(staying, n) && member(voters, n) && majority(live, voters & ~bit(n)) ->
            change_to(voters & ~bit(n)) }
    od
}

init {
    atomic {
        run Agent(0);
        run Agent(1);
        run Agent(2);
        run Agent(3);
        run Agent(4)
    }
}

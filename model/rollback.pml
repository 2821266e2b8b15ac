/*
 * The disk of node 0 returns to any earlier state: quorum.lifecycle.RollbackWatch. Two machines are the worst case, because
 * an only voter needs nobody else. Either machine may lose power, and the link may fail, before any step.
 *
 * - Two machines serve the VIP only in the two cases that GUARANTEES names: the wait at the start ran out, or node 1
 *   has heard of no generation that the snapshot lacks. Even in the second case, a vote that has moved is noticed.
 * - A node whose disk was not rolled back never gives up its identity.
 *
 * Leases and Raft are abstract: a lease or a commit needs all voters, which is the majority of one or two. lease.pml checks them.
 */
#define BOTH 3
#ifndef CHANGES
#define CHANGES 5         /* log entries */
#endif
#ifndef GENERATIONS
#define GENERATIONS 2     /* of node 0 */
#endif
#ifndef CLAIM_NO_ROLLBACK_IS_NOTICED
#define CLAIM_NO_ROLLBACK_IS_NOTICED false
#endif
#ifndef CLAIM_NO_ONLY_VOTER_SERVES_ALONE
#define CLAIM_NO_ONLY_VOTER_SERVES_ALONE false
#endif

typedef Disk {
    byte voters = 1;      /* as bits */
    byte version = 1;
    bool settling;
    byte holder;
    byte lowest = 1;      /* the lowest voter-set version that this voter acknowledges */
    byte generations      /* as bits: each generation is unique, because it contains a random number */
}

Disk disk[2];
Disk snapshot;
bool has_snapshot, rolled_back, gave_up;
bool up[2] = true;
bool cleared[2] = true;   /* the wait at the start is over */
bool link = true;
byte changes, issued;
bool changed;             /* node 0 has changed its disk since its last generation */
byte unwritten;           /* the generation that node 0 is writing */
byte seen;                /* the generation of node 0 on the disk of node 1 */
bool waited_in_vain;      /* node 0 has not reached node 1 since the rollback, and its wait has run out */
bool traceless;           /* node 1 knew nothing that the snapshot lacks */

#define mask(n)     (1 << (n))
#define other(n)    (1 - (n))
#define connected   (link && up[0] && up[1])
#define acts(n)     (up[n] && cleared[n])
#define only(n)     (disk[n].voters == mask(n))
#define acks(v, n)  (acts(v) && (v == n || link) && disk[v].lowest <= disk[n].version)
#define needs(v, n) (disk[n].voters & mask(v))
#define serves(n)   (acts(n) && disk[n].holder == n && (!needs(0, n) || acks(0, n)) && (!needs(1, n) || acks(1, n)))

/* After the rollback, the log has two branches. The model follows neither. */
#define commits_together (!rolled_back && changes < CHANGES && acts(0) && acts(1) && link && in_step)
#define in_step          (disk[0].version == disk[1].version && disk[0].holder == disk[1].holder)

#define lacks_generation ((seen & ~disk[0].generations) != 0)
#define lost_vote        (only(0) && disk[0].lowest <= disk[0].version && disk[1].version >= disk[0].version + 2)

#if defined(BREAK_ROLLBACK_UNNOTICED)              /* an only voter checks only its own log */
#define noticed false
#elif defined(BREAK_NO_GENERATIONS)
#define noticed lost_vote
#elif defined(BREAK_MOVED_VOTE_UNNOTICED)
#define noticed lacks_generation
#elif defined(BREAK_LAG_COUNTS_AS_ROLLBACK)
#define noticed (lacks_generation || disk[1].version > disk[0].version)
#else
#define noticed (lacks_generation || lost_vote)
#endif

#if defined(BREAK_SERVE_BEFORE_ASKING) || defined(BREAK_ROLLBACK_UNNOTICED)
#define ASKS_FIRST false
#else
#define ASKS_FIRST true
#endif

#ifdef BREAK_GENERATION_TOLD_BEFORE_WRITE
#define told (unwritten -> unwritten : newest)
#else
#define told newest
#endif
/* Before a rollback, the newest generation is the highest bit. */
#define newest ((disk[0].generations + 1) >> 1)

#define two (serves(0) && serves(1) && !waited_in_vain && !traceless)

inline check() {
    if
    :: two -> printf("      TWO MACHINES SERVE THE VIP\n")
    :: gave_up && !rolled_back -> printf("      A RESTART IS TAKEN FOR A ROLLBACK\n")
    :: else
    fi;
    assert(!two && (rolled_back || !gave_up));
    assert(!CLAIM_NO_ROLLBACK_IS_NOTICED || !gave_up);
    assert(!CLAIM_NO_ONLY_VOTER_SERVES_ALONE || !(waited_in_vain && serves(0) && !up[1]))
}

inline copy_log(to, from) {
    to.voters = from.voters; to.version = from.version; to.settling = from.settling; to.holder = from.holder
}

inline copy_disk(to, from) {
    copy_log(to, from); to.lowest = from.lowest; to.generations = from.generations
}

inline committed_together() {
    copy_log(disk[0], disk[1]); changes++; changed = true
}

active proctype Pair() {
    do
    /* The holder releases the VIP. */
    :: d_step { commits_together -> disk[1].holder = other(disk[1].holder); committed_together();
            printf("log   the VIP goes to node %d\n", disk[1].holder); check() }
    :: d_step { commits_together && disk[1].voters != BOTH && !disk[1].settling ->
            disk[1].voters = BOTH; disk[1].version++; disk[1].settling = true; committed_together();
            printf("log   both vote\n"); check() }
    :: d_step { commits_together && disk[1].settling ->
            disk[0].lowest = disk[1].version; disk[1].lowest = disk[1].version; disk[1].settling = false; committed_together();
            printf("log   the voter set has settled\n"); check() }
    :: d_step { commits_together && disk[1].voters == BOTH && !disk[1].settling ->
            disk[1].voters = mask(disk[1].holder); disk[1].version++; disk[1].settling = true; committed_together();
            printf("log   only the holder votes\n"); check() }
    /* Node 0 may have missed that commit. */
    :: d_step { commits_together && disk[1].voters == BOTH && !disk[1].settling && disk[1].holder == 1 ->
            disk[1].voters = 2; disk[1].version++; disk[1].settling = true; changes++;
            printf("log   only node 1 votes, and node 0 lags\n"); check() }

    :: d_step { acts(0) && changed && !unwritten && issued < GENERATIONS && !rolled_back ->
            unwritten = mask(issued); changed = false; printf("0     begins to write a generation\n"); check() }
    :: d_step { unwritten -> disk[0].generations = disk[0].generations | unwritten; unwritten = 0; issued++;
            printf("0     has written the generation\n"); check() }
    :: d_step { connected && !rolled_back && told > seen -> seen = told; printf("1     stores the generation of node 0\n"); check() }

    :: d_step { connected && noticed -> gave_up = true; up[0] = false; cleared[0] = false; unwritten = 0;
            printf("0     asks node 1, and continues as a new node\n"); check() }
    :: d_step { connected && !noticed && (!cleared[0] || waited_in_vain) -> cleared[0] = true; waited_in_vain = false;
            printf("0     asks node 1, and goes on\n"); check() }
    :: d_step { up[0] && !cleared[0] && !connected -> cleared[0] = true; waited_in_vain = rolled_back;
            printf("0     has waited in vain, and goes on\n"); check() }
    :: d_step { up[1] && !cleared[1] -> cleared[1] = true; printf("1     ends its wait\n"); check() }

    :: d_step { !has_snapshot -> copy_disk(snapshot, disk[0]); has_snapshot = true; printf("0     gets a snapshot\n"); check() }
    :: d_step { has_snapshot && !up[0] && !rolled_back && !gave_up -> copy_disk(disk[0], snapshot); rolled_back = true;
            traceless = !lacks_generation && !lost_vote; printf("0     returns to the snapshot\n"); check() }
    :: d_step { link = !link; printf("----  the link changes to %d\n", link); check() }
    :: d_step { up[0] -> up[0] = false; cleared[0] = false; unwritten = 0; waited_in_vain = false;
            printf("0     loses power\n"); check() }
    :: d_step { up[1] -> up[1] = false; cleared[1] = false; printf("1     loses power\n"); check() }
    :: d_step { !up[0] && !gave_up -> up[0] = true; cleared[0] = !ASKS_FIRST; changed = true; printf("0     starts\n"); check() }
    :: d_step { !up[1] -> up[1] = true; printf("1     starts\n"); check() }
    od
}

/*
 * The recovery of a lost cluster (docs/adr/0009-recovery.md): three voters, one VIP, up to two recoveries.
 *
 * Leases are abstract: a node may serve while a majority of its cluster votes for it and no other lease of that cluster
 * is valid. lease.pml shows that. A lease outlives a crash of its holder.
 *
 * The administrator's word is an assumption, in one of two forms:
 *   default     machines that do not answer are off. Afterwards they boot only where the newest founder reaches them,
 *               except one at a time, which may be deaf. No probe is answered.
 *   -DCUT_OFF   the two others run, but node 0 does not reach them, except with its probes. They keep the VIP without
 *               a gap, or lose it for good.
 *
 * Each rule has a switch -DBREAK_… that breaks it.
 */

#define NODES 3
#define LEASE 2
#define OLD 0                 /* a recovered cluster has the number of its recovery: 1 or 2 */
#define NOBODY 255

#ifdef CUT_OFF
#define RECOVERIES 1
#else
#define RECOVERIES 2
#endif

bool up[NODES] = true;
byte cluster[NODES];
byte heard[NODES];            /* the newest recovery that the process knows */
byte on_disk[NODES];          /* and that its disk knows */
bool noted[NODES];            /* whether the newest founder has this node's acknowledgement */
byte lease[NODES];            /* it serves while this is not 0 */
byte waits[NODES];
bool claimed[NODES];          /* whether a founder has had the address in its new cluster */
byte newest;
byte founder = NOBODY;

#define retired(n) (heard[n] > cluster[n])
#define old_member(n) (up[n] && cluster[n] == OLD && !retired(n))
#define count(what) ((what(0) -> 1 : 0) + (what(1) -> 1 : 0) + (what(2) -> 1 : 0))
#define serves(n) (lease[n] > 0)
#define old_lease(n) (serves(n) && cluster[n] == OLD)
#define others(what, n) (what((n + 1) % NODES) || what((n + 2) % NODES))
#define unaware(n) (cluster[n] == OLD && heard[n] == 0 && up[n])

/* -- The rules -- */

#ifdef BREAK_RECOVER_WITH_MAJORITY
#define others_are_majority(n) false
#else
/* A majority that needs n is no obstacle: the agent accepts that if the majority elects no leader. */
#define others_are_majority(n) (old_member((n + 1) % NODES) && old_member((n + 2) % NODES))
#endif

#ifdef BREAK_RECOVER_WITHOUT_WAIT
#define WAIT 0
#else
#define WAIT LEASE
#endif

#if defined(CUT_OFF) && !defined(BREAK_RECOVER_WITHOUT_PROBE)
#define probe_is_answered(n) others(serves, n)
#else
#define probe_is_answered(n) false
#endif

#ifdef BREAK_RECOVER_WITHOUT_NOTICE
#define is_notified(n) false
#else
#define is_notified(n) (founder != NOBODY && founder != n && up[founder] && !noted[n])
#endif

#ifdef BREAK_RETIRED_NODE_VOTES
#define votes(n) (up[n] && cluster[n] == OLD)
#else
#define votes(n) old_member(n)
#endif

#ifdef BREAK_NOTED_BEFORE_DISK
#define may_acknowledge(n) (heard[n] == newest)
#else
#define may_acknowledge(n) (on_disk[n] == newest)
#endif

#ifdef BREAK_EARLIER_RECOVERY_STAYS
#define yields(n) (cluster[n] == OLD)
#else
#define yields(n) true
#endif

/* -- The administrator's word -- */

#ifdef CUT_OFF
#define may_recover(n) (n == 0)
#define may_renew(n) (newest == 0 || serves(n))
#else
#define silent_and_up(n) (up[n] && !old_member(n))
#define may_recover(n) (!others_are_majority(n) && !others(silent_and_up, n))
#define may_renew(n) true
#endif

inline hear(n) {
    if
    :: yields(n) -> heard[n] = newest; lease[n] = 0; printf("      and hears of recovery %d\n", newest)
    :: else
    fi
}

inline boot(n) {
    up[n] = true; heard[n] = on_disk[n]; printf("%d     boots\n", n)
}

active [NODES] proctype node() {
    do
    :: d_step { old_member(_pid) && may_renew(_pid) && count(votes) >= 2 && !others(old_lease, _pid) ->
            lease[_pid] = LEASE; printf("%d     has a lease of the old cluster: SERVES\n", _pid) }
    :: d_step { up[_pid] && cluster[_pid] != OLD && !retired(_pid) && waits[_pid] == 0 &&
                (claimed[_pid] || !probe_is_answered(_pid)) ->
            claimed[_pid] = true; lease[_pid] = LEASE; printf("%d     has a lease of its new cluster: SERVES\n", _pid) }
    :: d_step { old_member(_pid) && newest < RECOVERIES && may_recover(_pid) ->
            newest++; founder = _pid; cluster[_pid] = newest; heard[_pid] = newest; on_disk[_pid] = newest;
            lease[_pid] = 0; waits[_pid] = WAIT; noted[0] = false; noted[1] = false; noted[2] = false;
            printf("%d     makes recovery %d\n", _pid, newest) }
    :: d_step { up[_pid] && is_notified(_pid) && heard[_pid] < newest ->
            printf("%d     gets a notice\n", _pid); hear(_pid) }
    :: d_step { up[_pid] && on_disk[_pid] < heard[_pid] ->
            on_disk[_pid] = heard[_pid]; printf("%d     writes it down\n", _pid) }
    :: d_step { up[_pid] && is_notified(_pid) && may_acknowledge(_pid) ->
            noted[_pid] = true; printf("%d     acknowledges\n", _pid) }
    :: d_step { up[_pid] -> up[_pid] = false; printf("%d     crashes\n", _pid) }
    :: d_step { !up[_pid] && (founder == NOBODY || founder == _pid) -> boot(_pid) }
    :: d_step { !up[_pid] && founder != NOBODY && up[founder] ->
            boot(_pid);
            if
            :: is_notified(_pid) -> hear(_pid)
            :: else
            fi }
    :: d_step { !up[_pid] && founder != NOBODY && cluster[_pid] == OLD && count(unaware) == 0 ->
            boot(_pid); printf("      and is deaf\n") }
    od
}

#define tick(timer) timer = (timer > 0 -> timer - 1 : 0)

active proctype time() {
    do
    :: d_step {
            tick(lease[0]); tick(lease[1]); tick(lease[2]); tick(waits[0]); tick(waits[1]); tick(waits[2]);
            printf("----\n") }
    od
}

#ifndef CLAIM_NO_RECOVERY_SERVES
#define CLAIM_NO_RECOVERY_SERVES false
#endif

active proctype never_two() {
    atomic {
        count(serves) > 1 || (CLAIM_NO_RECOVERY_SERVES && newest == RECOVERIES && serves(founder)) ->
        printf("      TWO SERVE THE VIP\n");
        assert(false)
    }
}

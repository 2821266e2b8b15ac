/*
 * The kernel fence of one machine: nftables.NftFence and GateControl, and the rules of CommandChain. The kernel may carry out a
 * packet at any later time or never, and a transaction at any later time. The agent may be stopped or killed between any two
 * steps. The gate must never be open past its deadline, and an expired lease must never open it again.
 *
 * One table and one gate. The agent may go on extending the lease after it has shut the gate, as it does for its other VIPs.
 */
#define LEASE  5          /* in ticks */
#define PERMIT 2
#define SLOTS  2          /* commands that are on their way at once */

#ifndef CLAIM_NO_GATE_REOPENS
#define CLAIM_NO_GATE_REOPENS false
#endif

#ifdef BREAK_PERMIT_NEVER_EXPIRES
#define permits_expire false
#else
#define permits_expire true
#endif

#ifdef BREAK_PERMIT_NOT_SUBTRACTED            /* as if the kernel carried a command out at once */
#define margin 0
#else
#define margin PERMIT
#endif

#ifdef BREAK_PERMIT_NOT_SEEN                  /* the agent reads its clock as soon as it has asked for the permit */
#define sees_permit true
#else
#define sees_permit (life[slot] > 0)
#endif

/* Whether a command that is still on its way fits the next permit in its slot. */
#if defined(BREAK_PERMIT_REUSED)
#define fits_again(i) true
#elif defined(BREAK_SECRET_REUSED)            /* each run counts its permits from 1 */
#define fits_again(i) of_former_run[i]
#else
#define fits_again(i) false
#endif

#ifdef BREAK_EXTEND_REVIVES
#define extensible true
#else
#define extensible (lease > 0)
#endif

#ifdef BREAK_BEGIN_KEEPS_GRANTS
#define must_revoke false
#else
#define must_revoke may_be_granted
#endif

#ifdef BREAK_BEGIN_OVER_RUNNING_LEASE         /* the agent may take the former lease for the effect of its BEGIN */
#define lease_verb BEGIN
#else
#define lease_verb (lease > 0 -> EXTEND : BEGIN)
#endif

#ifdef BREAK_COMMAND_NOT_AWAITED              /* the agent gives a command up while its permit still exists */
#define may_give_up true
#else
#define may_give_up (life[slot] == 0)
#endif

#ifdef BREAK_COMMAND_WITHOUT_EFFECT           /* a second GRANT looks done while it is still on its way */
#define is_done_already false
#else
#define is_done_already (!sets_lease && sees_effect)
#endif

#ifdef BREAK_EXTEND_AFTER_FAILED_SHUT
#define begun_after_failure (begun && call == SHUTTING)
#else
#define begun_after_failure false
#endif

#ifdef BREAK_TRANSACTION_KEEPS_GATE           /* new tables get the lease and the grant that the agent has when it asks */
#define lease_to_restore (may_be_granted -> allowed : 0)
#else
#define lease_to_restore 0
#endif

mtype = {
    BEGIN, EXTEND, GRANT, REVOKE,                               /* commands */
    BEGINNING, EXTENDING, GRANTING, SHUTTING,                   /* calls of KernelFence */
    DEAD, IDLE, NEEDS_PERMIT, ASKED, HAS_PERMIT, READY, SENT    /* how far the agent is with a command */
};

/* The kernel. All times count down. */
bool tables = true;
byte lease;
bool granted;
byte life[SLOTS];             /* of each permit */

/* On their way to the kernel. */
bool asked[SLOTS];            /* the command that adds the permit */
mtype command[SLOTS];         /* the command that needs it */
byte command_timeout[SLOTS];
bool of_former_run[SLOTS];
bool transaction;
byte transaction_lease;

/* The agent. */
mtype phase = IDLE;
mtype call;
mtype verb;
byte slot;
byte time_out;
byte deadline;
bool armed = true;
bool begun;
bool leased;
bool may_be_granted;

/* Only for the invariant. */
byte allowed;                 /* for how long the gate may be open */
bool holds;                   /* granted, and neither shut nor revoked by a begin since */
bool has_expired;

#define open (granted && lease > 0)
#define sets_lease (verb == BEGIN || verb == EXTEND)

/* The agent cannot always tell a new time-out from the former one. So any running lease may look like the effect. */
#define sees_effect (sets_lease -> lease > 0 : granted == (verb == GRANT))

inline in_time() {
    if
    :: open && lease > allowed -> printf("      THE GATE IS OPEN FOR %d TICKS, BUT MAY BE FOR %d\n", lease, allowed)
    :: else
    fi;
    assert(!open || lease <= allowed)
}

inline forget_command(i) {
    command[i] = 0;
    command_timeout[i] = 0;
    of_former_run[i] = false
}

/* A permit that no command needs is forgotten, too. */
#define go_on_with(next_verb) \
    asked[slot] = asked[slot] && command[slot] != 0; \
    life[slot] = (command[slot] != 0 -> life[slot] : 0); \
    verb = next_verb; \
    phase = (verb == 0 -> IDLE : NEEDS_PERMIT); \
    call = (verb == 0 -> 0 : call); \
    slot = 0; \
    time_out = 0

inline empty_tables() {
    lease = 0;
    granted = false;
    life[0] = 0;
    life[1] = 0
}

#define down(timer) timer = (timer > 0 -> timer - 1 : 0)

/* A command that can no longer have an effect is forgotten, which saves states. */
inline age(i) {
    life[i] = (permits_expire && life[i] > 0 -> life[i] - 1 : life[i]);
    if
    :: life[i] == 0 && !asked[i] && !fits_again(i) -> forget_command(i)
    :: else
    fi
}

inline add_permit(i) {
    asked[i] = false;
    life[i] = PERMIT;
    printf("0     its kernel adds permit %d\n", i)
}

#define accepts(i) (command[i] != 0 && life[i] > 0 && (command[i] != EXTEND || extensible))

inline carry_out(i) {
    printf("0     its kernel carries out %e with permit %d\n", command[i], i);
    if
    :: command[i] == BEGIN || command[i] == EXTEND ->
        if
        :: granted && lease == 0 -> printf("      AN EXPIRED LEASE OPENS THE GATE AGAIN\n")
        :: else
        fi;
        assert(!granted || lease > 0);
        lease = command_timeout[i]
    :: else -> granted = (command[i] == GRANT)
    fi;
    forget_command(i);
    assert(!(has_expired && open));
    in_time()
}

active proctype Kernel() {
    do
    :: d_step {
            has_expired = has_expired || (CLAIM_NO_GATE_REOPENS && granted && lease == 1);
            down(lease);
            down(deadline);
            down(allowed);
            age(0);
            age(1);
            printf("----  a tick passes\n")
        }
    :: d_step { asked[0] && tables -> add_permit(0) }
    :: d_step { asked[1] && tables -> add_permit(1) }
    :: d_step { accepts(0) -> carry_out(0) }
    :: d_step { accepts(1) -> carry_out(1) }
    :: d_step { tables -> tables = false; empty_tables(); printf("0     another program deletes the tables\n") }
    :: d_step { transaction ->
            empty_tables();
            tables = true;
            lease = transaction_lease;
            granted = lease > 0;
            transaction = false;
            transaction_lease = 0;
            armed = phase != DEAD;
            may_be_granted = granted;
            printf("0     its kernel commits the transaction\n");
            in_time()
        }
    od
}

/* An EXTEND is also given up as soon as the lease has expired. */
#define gives_up (phase == ASKED || phase == HAS_PERMIT || (phase == SENT && (may_give_up || (verb == EXTEND && lease == 0))))

active proctype Agent() {
    do
    /* The calls, and what happens between them. */
    :: d_step { phase == IDLE && deadline < LEASE -> deadline = LEASE; printf("0     has a lease for %d ticks\n", deadline) }
    :: d_step { phase == IDLE && armed ->
            printf("0     calls begin\n");
            leased = false;
            holds = false;
            begun = !must_revoke;
            call = BEGINNING;
            go_on_with((must_revoke -> REVOKE : 0))
        }
    :: d_step { phase == IDLE && begun ->
            printf("0     calls grant\n");
            holds = true;
            allowed = deadline;
            may_be_granted = may_be_granted || leased;
            call = GRANTING;
            go_on_with((leased -> GRANT : lease_verb))
        }
    :: d_step { phase == IDLE && begun && leased ->
            printf("0     calls extend\n");
            allowed = (holds -> deadline : allowed);
            call = EXTENDING;
            go_on_with(EXTEND)
        }
    :: d_step { phase == IDLE && may_be_granted -> printf("0     calls shut\n"); holds = false; call = SHUTTING; go_on_with(REVOKE) }
    :: d_step { phase == IDLE && !transaction && !(armed && tables) ->
            printf("0     asks for new tables\n");
            armed = false;
            begun = false;
            transaction = true;
            transaction_lease = lease_to_restore
        }

    /* One command. A slot that is used again stands for a permit with a new number. */
    :: d_step { phase == NEEDS_PERMIT && !is_done_already && (life[0] == 0 || life[1] == 0) ->
            slot = (life[0] == 0 -> 0 : 1);
            if
            :: !fits_again(slot) -> forget_command(slot)
            :: else
            fi;
            asked[slot] = true;
            phase = ASKED;
            printf("0     asks for permit %d\n", slot)
        }
    :: d_step { phase == ASKED && sees_permit -> phase = HAS_PERMIT; printf("0     has permit %d\n", slot) }
    :: d_step { phase == HAS_PERMIT && (!sets_lease || deadline > margin) ->
            time_out = (sets_lease -> deadline - margin : 0);
            phase = READY;
            printf("0     reads its clock: %d ticks are left\n", deadline)
        }
    :: d_step { phase == READY ->
            forget_command(slot);
            command[slot] = verb;
            command_timeout[slot] = time_out;
            phase = SENT;
            printf("0     sends %e with permit %d and a time-out of %d\n", verb, slot, time_out);
            time_out = 0
        }
    :: d_step { (phase == SENT && sees_effect) || (phase == NEEDS_PERMIT && is_done_already) ->
            printf("0     takes %e for done\n", verb);
            begun = begun || (call == BEGINNING && armed);
            leased = leased || sets_lease;
            may_be_granted = (verb == REVOKE -> false : may_be_granted || call == GRANTING);
            allowed = (verb == REVOKE -> 0 : allowed);
            go_on_with((call == GRANTING && sets_lease -> GRANT : 0));
            in_time()
        }
    :: d_step { gives_up -> printf("0     tries again\n"); go_on_with((call == GRANTING && sets_lease -> lease_verb : verb)) }
    :: d_step { gives_up -> printf("0     the call fails\n"); begun = begun_after_failure; go_on_with(0) }

    :: d_step { phase != DEAD ->
            printf("0     is killed\n");
            go_on_with(0);
            phase = DEAD;
            deadline = 0;
            armed = false;
            begun = false;
            leased = false;
            may_be_granted = false;
            holds = false;
#ifdef BREAK_SECRET_REUSED
            of_former_run[0] = command[0] != 0;
#endif
        }
    :: d_step { phase == DEAD && !transaction -> phase = IDLE; printf("0     starts again\n") }
    od
}

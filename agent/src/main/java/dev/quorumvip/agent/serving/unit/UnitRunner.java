package dev.quorumvip.agent.serving.unit;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.UnitClaim;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the units of one VIP.
 *
 * <pre>
 * After the agent's start: check that this machine can run them, until it can.
 * After the VIP was bound: wait until former units have stopped, and claim the units in the log.
 * After the claim was accepted: start them.
 * After the VIP or the lease was lost, or a release is due: stop them. That takes the stop time at most.
 * After a failure: stop them, and report the VIP as one that this node cannot hold, for longer each time.
 * </pre>
 */
final class UnitRunner {
    private static final Logger LOG = LoggerFactory.getLogger(UnitRunner.class);

    private static final Duration CHECK_AGAIN = Duration.ofSeconds(10);
    private static final Duration CLAIM_AGAIN = Duration.ofMillis(100);

    /** Only a start shows whether a unit works again, and that needs the VIP. */
    private static final Backoff AFTER_FAILURE = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(5));

    private final String vip;
    private final UnitGroup group;
    private final UnitSupervisor supervisor;
    private final AgentLoop loop;
    private final Consensus consensus;
    private final FindingBoard findings;
    private final FormerUnits former;
    private final Runnable changed;
    private final Alarm claimAgain;
    private final Alarm tryAgain;
    private Optional<InabilityReason> inability = Optional.of(InabilityReason.UNCHECKED);
    private Duration pause = Duration.ZERO;
    private @Nullable GrantNumber proposed;
    private @Nullable GrantNumber claimed;
    private @Nullable Running running;
    private boolean claiming;
    private boolean waiting;
    private boolean waitReported;

    /** @param changed called in a task of its own whenever {@link #reconcile} may have something to do */
    UnitRunner(String vip, UnitGroup group, VipUnits.Parts parts, FormerUnits former, Runnable changed) {
        this.vip = vip;
        this.group = group;
        this.supervisor = parts.units();
        this.loop = parts.loop();
        this.consensus = parts.consensus();
        this.findings = parts.findings();
        this.former = former;
        this.changed = changed;
        this.claimAgain = new Alarm(loop, changed);
        this.tryAgain = new Alarm(loop, this::endPause);
    }

    void check() {
        loop.whenDone(supervisor.check(vip), (problem, failure) -> {
            Optional<String> error = failure == null ? problem : Optional.of(failure.toString());
            inability = error.map(any -> InabilityReason.UNITS_UNUSABLE);
            if (error.isPresent()) {
                findings.raise(key("check"), new MachineDiagnostic.UnitsUnusable(vip, error.get()));
                loop.after(CHECK_AGAIN, this::check);
            } else {
                findings.clear(key("check"));
            }
            changed.run();
        });
    }

    Optional<InabilityReason> inability() {
        return inability;
    }

    /** Whether the check has passed. */
    boolean isUsable() {
        return inability.filter(why -> why != InabilityReason.UNIT_FAILED).isEmpty();
    }

    /** Whether it waits for other machines' units. */
    boolean waits() {
        return waiting;
    }

    /** The grant under which units may be running. */
    Optional<GrantNumber> grant() {
        return running == null ? Optional.empty() : Optional.of(running.grant);
    }

    /** The grant of the last claim that may be in the log. */
    Optional<GrantNumber> proposed() {
        return Optional.ofNullable(proposed);
    }

    Duration stopTime() {
        return group.stopTime();
    }

    /** @param wanted the grant under which the units should run now; null if they should not */
    void reconcile(@Nullable GrantNumber wanted, long deadlineNanos) {
        if (running != null) {
            if (!running.grant.equals(wanted)) {
                running.stop();
            }
        } else if (wanted == null || inability.isPresent()) {
            waiting = false;
            reportWait(false);
        } else if (claiming) {
            return;
        } else if (wanted.equals(claimed)) {
            LOG.atInfo()
                    .addKeyValue("vip", vip)
                    .addKeyValue("units", group.units())
                    .log("starting the units");
            running = new Running(wanted, deadlineNanos);
        } else {
            claim(new UnitClaim(vip, wanted, group.units(), group.stopTime().toMillis()));
        }
    }

    private void claim(UnitClaim own) {
        List<UnitClaim> before = former.before(own);
        long now = loop.now();
        waiting = !before.stream().allMatch(other -> former.haveStopped(other, own, now));
        // After a planned move, this node's state may only lack the release.
        reportWait(waiting && before.stream().anyMatch(former::isAbandoned));
        if (waiting) {
            claimAgain.within(CLAIM_AGAIN);
            return;
        }
        claiming = true;
        proposed = own.grant();
        Command claim = new Command.ClaimUnits(
                own, before.stream().map(UnitClaim::grant).toList());
        loop.whenDone(consensus.propose(List.of(claim)), (outcomes, failure) -> {
            boolean accepted = failure == null && outcomes.getFirst().accepted();
            loop.after(accepted ? Duration.ZERO : CLAIM_AGAIN, () -> {
                claiming = false;
                claimed = accepted ? own.grant() : claimed;
                changed.run();
            });
        });
    }

    private void reportWait(boolean now) {
        if (now && !waitReported) {
            LOG.atInfo().addKeyValue("vip", vip).log("waiting for the former holder's units to stop");
            findings.raise(key("wait"), new MachineDiagnostic.UnitsWait(vip));
        } else if (waitReported && !now) {
            findings.clear(key("wait"));
        }
        waitReported = now;
    }

    void extend(long deadlineNanos) {
        if (running != null && !running.stopping) {
            running.run.extend(deadlineNanos);
        }
    }

    /** Runs {@code then} when the units that run now have stopped. It does not stop them. */
    void afterStop(Runnable then) {
        if (running == null) {
            then.run();
        } else {
            running.afterwards.add(then);
        }
    }

    /** Forgets the failures so far. */
    void retry() {
        pause = Duration.ZERO;
        findings.clear(key("run"));
        endPause();
    }

    private void endPause() {
        if (inability.equals(Optional.of(InabilityReason.UNIT_FAILED))) {
            inability = Optional.empty();
            changed.run();
        }
    }

    private void fail(String error) {
        pause = AFTER_FAILURE.after(pause);
        LOG.atWarn()
                .addKeyValue("vip", vip)
                .addKeyValue("reason", error)
                .addKeyValue("duration_ms", pause.toMillis())
                .log("a unit has failed: this node does not hold the VIP for a while");
        findings.raise(key("run"), new MachineDiagnostic.UnitFailed(vip, error));
        inability = Optional.of(InabilityReason.UNIT_FAILED);
        tryAgain.after(pause);
    }

    private String key(String part) {
        return "units/" + vip + "/" + part;
    }

    /** A run, until its units have stopped. */
    private final class Running implements UnitSupervisor.Listener {
        private final GrantNumber grant;
        private final UnitSupervisor.Run run;
        private final List<Runnable> afterwards = new ArrayList<>();
        private boolean stopping;

        Running(GrantNumber grant, long deadlineNanos) {
            this.grant = grant;
            this.run = supervisor.start(vip, deadlineNanos, this);
        }

        @Override
        public void started() {
            loop.deliver(() -> {
                LOG.atInfo().addKeyValue("vip", vip).log("the units have started");
                findings.clear(key("run"));
                loop.after(AFTER_FAILURE.longest(), () -> pause = equals(running) ? Duration.ZERO : pause);
            });
        }

        @Override
        public void failed(String error) {
            loop.deliver(() -> {
                if (equals(running) && !stopping) {
                    stop();
                    fail(error);
                    changed.run();
                }
            });
        }

        @Override
        public void stopped() {
            loop.deliver(() -> {
                LOG.atInfo().addKeyValue("vip", vip).log("the units have stopped");
                end();
            });
        }

        void stop() {
            if (!stopping) {
                stopping = true;
                run.stop();
                LOG.atInfo().addKeyValue("vip", vip).log("stopping the units");
                endAt(loop.now() + FormerUnits.safely(group.stopTime()).toNanos());
            }
        }

        /** A timer may fire early by the lease's clock. */
        private void endAt(long nanos) {
            long left = nanos - loop.now();
            if (left > 0) {
                loop.after(Duration.ofNanos(left), () -> endAt(nanos));
            } else if (equals(running)) {
                fail("stop-time exceeded");
                end();
            }
        }

        private void end() {
            if (equals(running)) {
                running = null;
                afterwards.forEach(Runnable::run);
                changed.run();
            }
        }
    }
}

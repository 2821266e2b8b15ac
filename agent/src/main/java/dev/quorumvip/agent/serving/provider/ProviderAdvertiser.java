package dev.quorumvip.agent.serving.provider;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.ProgramRunner.Ended;
import dev.quorumvip.agent.serving.provider.ProviderCall.Action;
import dev.quorumvip.agent.serving.provider.ProviderCall.Answer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Advertises VIPs by calling the provider program, as each VIP's {@link Attachment} decides. */
public final class ProviderAdvertiser implements Advertiser {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderAdvertiser.class);

    /** How long a release waits for {@code detach}. A stopping agent has two seconds for its releases. */
    static final Duration DETACH_WAIT = Duration.ofMillis(1_500);

    /** How often a due call rechecks for a valid lease. */
    static final Duration WITHOUT_LEASE = Duration.ofMillis(250);

    private final Provider provider;
    private final Function<ProviderCall, CompletableFuture<Ended>> program;
    private final AgentLoop loop;
    private final FindingBoard findings;
    private final Listener listener;
    private final CallHistory history;
    private final StandbyChecks standby;
    private final Map<GrantNumber, Advertisement> active = new HashMap<>();
    private final Map<GrantNumber, CompletableFuture<Void>> detaching = new HashMap<>();

    /** @param program starts a call, as {@link ProviderRunner#start} does */
    public ProviderAdvertiser(
            Provider provider,
            Function<ProviderCall, CompletableFuture<Ended>> program,
            AgentLoop loop,
            FindingBoard findings,
            Listener listener) {
        this.provider = provider;
        this.program = program;
        this.loop = loop;
        this.findings = findings;
        this.listener = listener;
        this.history = new CallHistory(provider);
        this.standby = new StandbyChecks(provider, program, loop, history, listener);
    }

    @Override
    public void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {
        standby.defined(own, all);
    }

    @Override
    public void holds(Collection<HeldVip> held) {
        standby.holds(held.stream().map(each -> each.vip().vip()).collect(Collectors.toSet()));
    }

    @Override
    public Optional<InabilityReason> inability(VipDefinition vip) {
        return standby.inability(vip).filter(why -> why != InabilityReason.PROVIDER_FAILING || !isServed(vip));
    }

    private boolean isServed(VipDefinition vip) {
        List<InetAddress> ips = StandbyChecks.ips(vip);
        return active.values().stream()
                .anyMatch(each -> (each.attachment.attached() || each.hasWorkingAddress)
                        && !Collections.disjoint(each.held.ips(), ips));
    }

    @Override
    public void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
        Advertisement now = new Advertisement(held, advertised);
        Advertisement before = active.put(held.vip().grant(), now);
        if (before != null) {
            before.end(held.ips());
            if (before.attachment.attached() && before.held.ips().containsAll(held.ips())) {
                now.attachment = before.attachment;
                advertised.run();
            } else {
                now.hasWorkingAddress = before.hasWorkingAddress || before.attachment.attached();
            }
        }
        now.due.after(Duration.ZERO);
    }

    @Override
    public void advertiseAgain(HeldVip held) {
        Advertisement current = active.get(held.vip().grant());
        if (current != null && current.running == null && current.attachment.attached()) {
            current.due.after(Duration.ZERO);
        }
    }

    @Override
    public boolean confirmed(HeldVip held) {
        Advertisement current = active.get(held.vip().grant());
        return current != null && current.attachment.attached();
    }

    @Override
    public void withdraw(HeldVip held) {
        Advertisement current = active.remove(held.vip().grant());
        if (current != null) {
            current.end(List.of());
            history.interrupted(held.ips(), loop.now());
            if (history.fails()) {
                listener.changed();
            }
        }
    }

    @Override
    public void afterWithdrawal(GrantNumber grant, Runnable then) {
        CompletableFuture<Void> detached = detaching.get(grant);
        if (detached == null) {
            then.run();
        } else {
            loop.whenDone(detached, (done, never) -> then.run());
        }
    }

    /** A failed detach is not retried: the later it runs, the more likely it is to undo the successor's attach. */
    private void detach(GrantNumber grant, ProviderCall call) {
        CompletableFuture<Void> awaited = new CompletableFuture<>();
        detaching.put(grant, awaited);
        Runnable over = () -> {
            detaching.remove(grant, awaited);
            awaited.complete(null);
        };
        loop.after(DETACH_WAIT, over);
        long begun = loop.now();
        loop.whenDone(program.apply(call), (ended, killed) -> {
            if (killed == null) {
                log(call, ended, loop.now() - begun, Level.INFO);
            }
            over.run();
        });
    }

    static void log(ProviderCall call, Ended ended, long tookNanos, Level onSuccess) {
        Answer answer = call.answer(ended);
        // A standby expects the addresses to be elsewhere.
        boolean succeeded = call.grant().isPresent() ? answer == Answer.YES : answer != Answer.UNKNOWN;
        LOG.atLevel(succeeded ? onSuccess : Level.WARN)
                .addKeyValue("vip", call.vip())
                .addKeyValue("grant", call.grantText())
                .addKeyValue("action", call.action().word())
                .addKeyValue("duration_ms", tookNanos / 1_000_000)
                .addKeyValue("reason", ended.reason())
                .log(succeeded ? "the provider program succeeded" : "the provider program failed");
    }

    /** The calls for one held VIP, while its name and addresses stay the same. */
    private final class Advertisement {
        private final HeldVip held;
        private final Alarm due = new Alarm(loop, this::call);
        private @Nullable Runnable advertised;
        private Attachment attachment = new Attachment(provider);
        private @Nullable CompletableFuture<Ended> running;

        /** An added address that cannot be attached must not cause the working addresses to move. */
        private boolean hasWorkingAddress;

        Advertisement(HeldVip held, Runnable advertised) {
            this.held = held;
            this.advertised = advertised;
        }

        private boolean isCurrent() {
            return active.get(held.vip().grant()) == this;
        }

        private ProviderCall callFor(Action action, List<InetAddress> ips) {
            return new ProviderCall(action, held.vip().vip(), held.vip().grant(), ips);
        }

        private void call() {
            if (!isCurrent()) {
                return;
            }
            if (!listener.mayHold()) {
                due.after(WITHOUT_LEASE);
                return;
            }
            ProviderCall call = callFor(attachment.next(), held.ips());
            long begun = loop.now();
            running = program.apply(call);
            loop.whenDone(running, (ended, killed) -> {
                running = null;
                if (isCurrent() && killed == null) {
                    log(call, ended, loop.now() - begun, attachment.attached() ? Level.DEBUG : Level.INFO);
                    ended(call, ended);
                }
            });
        }

        private void ended(ProviderCall call, Ended ended) {
            boolean before = attachment.attached();
            boolean failedBefore = history.fails();
            Answer answer = call.answer(ended);
            history.ended(call, answer, loop.now());
            boolean lastHere = history.wasLastHere(held.ips());
            due.after(attachment.ended(answer, lastHere, loop.now()));
            if (attachment.contested() || answer != Answer.YES) {
                findings.raise(findingKey(), finding(attachment.attached() || lastHere));
            } else if (attachment.attached()) {
                findings.clear(findingKey());
            }
            if (attachment.attached()) {
                hasWorkingAddress = false;
                if (!before && advertised != null) {
                    advertised.run();
                    advertised = null;
                }
            } else if (attachment.keepsFailing(loop.now()) && !hasWorkingAddress && !lastHere) {
                listener.failed(held.vip());
            }
            if (attachment.attached() != before || failedBefore || history.fails()) {
                listener.changed();
            }
        }

        private Diagnostic finding(boolean served) {
            String vip = held.vip().vip();
            return attachment.contested()
                    ? new MachineDiagnostic.ProviderContested(vip, served)
                    : new MachineDiagnostic.ProviderFails(vip, served);
        }

        private String findingKey() {
            return "provider/" + held.vip().vip();
        }

        /** Kills the running call, and detaches all addresses except {@code staying}. */
        private void end(List<InetAddress> staying) {
            findings.clear(findingKey());
            if (running != null) {
                running.cancel(true);
            }
            List<InetAddress> gone =
                    held.ips().stream().filter(ip -> !staying.contains(ip)).toList();
            if (!gone.isEmpty()) {
                detach(held.vip().grant(), callFor(Action.DETACH, gone));
            }
        }
    }
}

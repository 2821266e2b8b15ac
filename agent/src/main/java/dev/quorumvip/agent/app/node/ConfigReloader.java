package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.config.ConfigProblem;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.linux.probe.HealthMonitor;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.placement.eligibility.Requirements;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.hook.HookRunner;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Applies a changed configuration to a running agent: all of the reloadable settings, or none. */
public final class ConfigReloader {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReloader.class);

    private static final Duration PUBLISH_AGAIN = Duration.ofSeconds(1);

    private static final String FAILED = "config/reload";
    private static final String RESTART = "config/restart";
    private static final String VIPS = "config/vips";

    /** The process around the agent. */
    public interface Source {
        /** Reads the configuration again, with the options and variables of the start. */
        AgentConfig load() throws AgentConfigException;

        void setLogLevel(Level level);
    }

    private final LiveConfig config;
    private final AgentParts parts;
    private final HookRunner hooks;
    private final HealthMonitor health;
    private final ControlPlane plane;
    private final Supplier<Optional<ClusterMember>> member;
    private final Alarm publishAgain;

    ConfigReloader(
            LiveConfig config,
            AgentParts parts,
            HookRunner hooks,
            HealthMonitor health,
            ControlPlane plane,
            Supplier<Optional<ClusterMember>> member) {
        this.config = config;
        this.parts = parts;
        this.hooks = hooks;
        this.health = health;
        this.plane = plane;
        this.member = member;
        this.publishAgain = new Alarm(parts.loop(), this::publishLabels);
    }

    /** Returns why nothing was changed; empty after a reload. Do not call it on the agent's loop. */
    Optional<String> reload(Source source) {
        AgentConfig next;
        try {
            next = source.load();
        } catch (AgentConfigException e) {
            return refuse(new MachineDiagnostic.ReloadInvalid(
                    e.problems().stream().map(ConfigProblem::toString).toList()));
        }
        Optional<Diagnostic> loss;
        try {
            loss = heldVipLost(next);
        } catch (IllegalStateException e) {
            return refuse(new MachineDiagnostic.ReloadUnchecked(String.valueOf(e.getMessage())));
        }
        if (loss.isPresent()) {
            return refuse(loss.get());
        }
        boolean relabelled = !next.labels().equals(config.labels());
        List<String> changed = config.reloaded(next);
        hooks.use(config.hooks());
        health.use(config.checkPolicy());
        parts.loop().deliver(() -> {
            parts.hooks().use(next.hooks().keySet());
            member.get().ifPresent(in -> in.holder().units().retry());
            if (relabelled) {
                parts.labels().clear();
                parts.labels().putAll(next.labels());
                publishLabels();
            }
        });
        source.setLogLevel(next.logLevel());
        parts.findings().clear(FAILED);
        LOG.atInfo()
                .addKeyValue("changed", changed.isEmpty() ? "nothing" : String.join(", ", changed))
                .log("configuration reloaded");
        reportUnapplied();
        return Optional.empty();
    }

    private Optional<String> refuse(Diagnostic reason) {
        parts.findings().raise(FAILED, reason);
        String sentence = Catalogue.describe(reason).sentence();
        LOG.error(sentence);
        return Optional.of(sentence);
    }

    private void reportUnapplied() {
        List<String> keys = config.needRestart();
        warnIf(!keys.isEmpty(), RESTART, new MachineDiagnostic.RestartNeeded(keys));
        warnIf(config.foundingVipsChanged(), VIPS, MachineDiagnostic.Plain.FOUNDING_VIPS_CHANGED);
    }

    private void warnIf(boolean applies, String key, Diagnostic finding) {
        if (applies) {
            parts.findings().raise(key, finding);
            LOG.warn(Catalogue.describe(finding).sentence());
        } else {
            parts.findings().clear(key);
        }
    }

    /** Why this node would lose one of its VIPs with these settings. */
    private Optional<Diagnostic> heldVipLost(AgentConfig next) {
        CheckPolicy policy = config.checkPolicy().allowing(next.allowedCommands());
        if (next.labels().equals(config.labels()) && policy.equals(config.checkPolicy())) {
            return Optional.empty();
        }
        for (VipStatus vip : plane.status().vips()) {
            HolderStatus holder = vip.holder();
            boolean here = vip.keptWithoutQuorum()
                    || (holder != null && holder.id() == parts.self().value());
            if (here && DefinitionReader.read(Json.tree(vip.spec())) instanceof Reading.Read(var definition)) {
                Optional<Diagnostic> lacking = lacking(vip.name(), definition, next, policy);
                if (lacking.isPresent()) {
                    return lacking;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Diagnostic> lacking(String name, VipDefinition vip, AgentConfig next, CheckPolicy policy) {
        List<Requirements.Unmet> before = Requirements.unmet(vip, config.labels(), config.checkPolicy());
        return Requirements.unmet(vip, next.labels(), policy).stream()
                .filter(unmet -> !before.contains(unmet))
                .findFirst()
                .map(unmet -> new MachineDiagnostic.ReloadLosesVip(
                        name,
                        unmet instanceof Requirements.Unmet.CheckRefused refused
                                ? Optional.of(refused.check())
                                : Optional.empty()));
    }

    /** Writes the labels to the log, until that succeeds. A node that is no member yet sends them when it opens its session. */
    private void publishLabels() {
        member.get().ifPresent(in -> {
            if (in.session().lease() == null) {
                publishAgain.after(PUBLISH_AGAIN);
                return;
            }
            parts.loop().whenDone(parts.consensus().propose(List.of(in.description())), (outcomes, failure) -> {
                if (failure != null) {
                    publishAgain.after(PUBLISH_AGAIN);
                }
            });
        });
    }
}

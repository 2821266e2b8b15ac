package dev.quorumvip.cli.recover;

import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.Recovered;
import dev.quorumvip.api.RecoveryPlan;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.connection.SlowAgent;
import dev.quorumvip.cli.setup.ResetCommand;
import dev.quorumvip.cli.terminal.Confirmation;
import dev.quorumvip.cli.terminal.Terminal;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.cli.vip.VipCommand;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.RecoveryClient;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorumvip recover}. */
@Command(
        name = "recover",
        description = {
            "Recover a cluster that has permanently lost the majority of its voters.",
            "First switch off the lost machines. Then run the command on one surviving machine whose agent is "
                    + "running. That machine creates a new cluster with the same virtual IPs. It checks that each "
                    + "address is free before using it. The command fails if a majority of the voters still answers, "
                    + "or if a member shows signs of life without answering, such as another cluster secret."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The recovery succeeded, or --dry-run found that a recovery is possible.",
            "1:The recovery was refused, was cancelled or failed.",
            "2:The command line is invalid, or --yes is required because there is no terminal."
        })
public final class RecoverCommand extends PrintingCommand {
    /** The founder waits for the longest lease, which may be half a minute. */
    private static final Duration MEMBER_WITHIN = Duration.ofSeconds(90);

    private static final Duration HELD_WITHIN = Duration.ofSeconds(5);
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    @Option(
            names = "--dry-run",
            description = "Show which members are reachable, which virtual IPs would be kept, and what the risks "
                    + "are. Do not change anything.")
    private boolean dryRun;

    @Option(
            names = "--rejoin",
            description =
                    "Join the recovered cluster as a new member. After the "
                            + "recovery, use this option on each of the other machines. The machine's own VIP definitions are saved to a file for 'quorumvip apply'.")
    private boolean rejoin;

    private final Confirmation asking;

    public RecoverCommand() {
        this(Confirmation.onTerminal());
    }

    public RecoverCommand(Confirmation asking) {
        this.asking = asking;
    }

    @Override
    protected void run() throws AgentCallException {
        if (rejoin && dryRun) {
            throw wrongUsage("--dry-run cannot be used with --rejoin");
        }
        AgentClient agent = connection.client();
        if (rejoin) {
            rejoin(agent);
        } else {
            recover(agent);
        }
    }

    private void recover(AgentClient agent) throws AgentCallException {
        RecoveryClient recovery = new RecoveryClient(agent);
        RecoveryPlan plan = SlowAgent.call(recovery::plan);
        String refusal = plan.refusal();
        if (refusal != null) {
            String replaced = plan.recoveredFrom();
            if (dryRun || replaced == null || !plan.members().isEmpty()) {
                throw new CommandFailedException(refusal);
            }
            print("this machine has already replaced cluster " + replaced + ". Waiting for that recovery to finish");
            finish(agent, new Recovered(Objects.requireNonNull(plan.clusterId()), replaced), plan.vips());
            return;
        }
        print(Terminal.coloured(describe(plan)) + "\n");
        if (dryRun) {
            print("a recovery is possible; nothing was changed");
            return;
        }
        confirm();
        String own = SlowAgent.call(() -> standing(agent)).node().clusterAddress();
        Recovered recovered = SlowAgent.call(() -> recovery.recover(Objects.requireNonNull(plan.clusterId())));
        if (recovered.founder() != null && !recovered.founder().equals(own)) {
            throw lostTo(recovered);
        }
        print("founding cluster " + recovered.clusterId());
        finish(agent, recovered, plan.vips());
    }

    private void finish(AgentClient agent, Recovered recovered, List<String> kept) throws AgentCallException {
        awaitMember(recovered, () -> {
            requireInForce(agent, recovered);
            return isMember(agent, recovered.clusterId()::equals);
        });
        Polling.Question restored = () -> {
            requireInForce(agent, recovered);
            return names(vips(agent)).containsAll(kept);
        };
        if (!Polling.await(restored, MEMBER_WITHIN, ASK_AGAIN)) {
            throw new CommandFailedException("not all virtual IPs were restored: see the agent's log");
        }
        // The table below says why if one stays without a holder.
        Polling.await(() -> vips(agent).stream().allMatch(vip -> vip.state() == VipState.HELD), HELD_WITHIN, ASK_AGAIN);
        requireInForce(agent, recovered);
        print("\n" + Terminal.coloured(ResponseText.vips(agent, Instant.now())) + "\n");
        print("The cluster is recovered. This machine is its only voter, so the cluster cannot survive a "
                + "failure yet.\nOn each former member that is still usable:  quorumvip recover --rejoin\nTo "
                + "add a new machine:                        quorumvip members add");
    }

    /** Repeats the request, which changes nothing, and names the newest successor of the lost cluster. */
    private static void requireInForce(AgentClient agent, Recovered own) throws AgentCallException {
        Recovered newest = SlowAgent.call(() -> new RecoveryClient(agent).recover(own.formerClusterId()));
        if (!newest.clusterId().equals(own.clusterId())) {
            throw lostTo(newest);
        }
    }

    private static CommandFailedException lostTo(Recovered winner) {
        return new CommandFailedException(
                (winner.founder() == null ? "another machine" : "the machine at " + winner.founder())
                        + " has also recovered the cluster, and its new cluster " + winner.clusterId()
                        + " is the one in use. This machine holds no virtual IPs. Run 'quorumvip recover --rejoin' here");
    }

    private static String describe(RecoveryPlan plan) {
        TextTable members = new TextTable().row("MEMBER", "ADDRESS", "VOTER", "ANSWERS");
        plan.members().forEach(m -> members.row(m.name(), m.address(), word(m.voter()), word(m.answers())));
        return "Cluster " + plan.clusterId()
                + " has no quorum. A recovery replaces that cluster with a new cluster on this machine.\n\n"
                + members.ifFilled().map(table -> table + "\n\n").orElse("")
                + "Virtual IPs that are kept: "
                + (plan.vips().isEmpty() ? "none" : TextTable.clean(String.join(", ", plan.vips())))
                + plan.warnings().stream()
                        .map(warning -> "\nWARNING: " + TextTable.clean(warning))
                        .collect(Collectors.joining("", "\n", ""));
    }

    private static String word(boolean so) {
        return so ? "yes" : "no";
    }

    private void confirm() {
        if (yes) {
            return;
        }
        if (!asking.canAsk()) {
            throw CommandFailedException.usage(
                    "nothing was changed: there is no terminal for the confirmation. Add --yes to skip the confirmation");
        }
        if (!asking.agrees("Continue only if every machine that does not answer is switched off. "
                + "Recover the cluster on this machine?")) {
            throw new CommandFailedException("nothing was changed");
        }
    }

    private void rejoin(AgentClient agent) throws AgentCallException {
        Optional<SortedMap<String, VipSpec>> own = definitions(agent);
        Recovered recovered = SlowAgent.call(new RecoveryClient(agent)::rejoin);
        Optional.ofNullable(recovered.saved()).map(ResetCommand::describe).ifPresent(this::print);
        // If a later recovery wins meanwhile, the agent joins that cluster instead.
        awaitMember(recovered, () -> isMember(agent, id -> !id.equals(recovered.formerClusterId())));
        print("this machine is a member of the recovered cluster "
                + SlowAgent.call(() -> standing(agent)).clusterId());
        if (own.isPresent()) {
            definitions(agent).ifPresent(kept -> warnOfDiscarded(own.get(), kept));
        }
    }

    /** The agent's definitions; empty if it does not know any. */
    private static Optional<SortedMap<String, VipSpec>> definitions(AgentClient agent) throws AgentCallException {
        try {
            return Optional.of(VipCommand.specs(SlowAgent.call(() -> vips(agent))));
        } catch (AgentCallException e) {
            if (e.status().orElse(0) == HttpURLConnection.HTTP_UNAVAILABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The cluster may have changed since the recovery, so a difference need not be a loss. */
    private void warnOfDiscarded(SortedMap<String, VipSpec> own, SortedMap<String, VipSpec> kept) {
        TextTable table = new TextTable().row("VIP", "DIFFERENCE");
        own.forEach((name, spec) -> {
            VipSpec now = kept.get(name);
            if (now == null) {
                table.row(name, "missing from the cluster");
            } else if (!DefinitionFiles.differences(now, spec).isEmpty()) {
                table.row(name, "differs in " + String.join(", ", DefinitionFiles.differences(now, spec)));
            }
        });
        kept.keySet().stream()
                .filter(name -> !own.containsKey(name))
                .forEach(name -> table.row(name, "only in the cluster"));
        table.ifFilled()
                .ifPresent(differences -> print(
                        "WARNING: this machine's definitions were discarded, and the cluster's differ from them:\n"
                                + differences));
    }

    private static void awaitMember(Recovered recovered, Polling.Question isMember) throws AgentCallException {
        Polling.Question acrossRestart = () -> {
            try {
                return isMember.answeredYes();
            } catch (AgentCallException e) {
                if (e.kind() == AgentCallException.Kind.INTERRUPTED) {
                    throw e;
                }
                return false;
            }
        };
        if (!Polling.await(acrossRestart, MEMBER_WITHIN, ASK_AGAIN)) {
            throw new CommandFailedException(
                    "the recovery is not complete: this machine is not a member of the new cluster "
                            + recovered.clusterId()
                            + " yet. The agent continues the recovery, even after a restart. "
                            + "See 'quorumvip status' and the agent's log");
        }
    }

    private static boolean isMember(AgentClient agent, Predicate<String> cluster) throws AgentCallException {
        ClusterStanding standing = standing(agent);
        return standing.clusterId() != null
                && cluster.test(standing.clusterId())
                && standing.state() == MembershipState.MEMBER
                && standing.quorum().state() == QuorumState.CONFIRMED;
    }

    private static ClusterStanding standing(AgentClient agent) throws AgentCallException {
        return agent.get("/v1/cluster", ClusterStanding.class);
    }

    private static List<VipStatus> vips(AgentClient agent) throws AgentCallException {
        return agent.get(ApiPaths.VIPS, VipList.class).vips();
    }

    private static List<String> names(List<VipStatus> vips) {
        return vips.stream().map(VipStatus::name).toList();
    }
}

package dev.quorumvip.agent;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noCodeUnits;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.quorumvip.agent.StandInReach.Call;
import dev.quorumvip.agent.StandInReach.Method;
import dev.quorumvip.agent.app.node.Agent;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.serving.local.StandInHolder;
import dev.quorumvip.agent.storage.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The direction of dependencies: groups use only earlier groups, each library has one adapter, and the core does no I/O
 * and reads no clock. Also the limits of the stand-in's thread.
 */
@AnalyzeClasses(packages = "dev.quorumvip.agent", importOptions = ProgramRules.WithoutTests.class)
class ArchitectureTest {
    /** The top-level packages. Each may use only those before it. */
    private static final List<String> GROUPS = List.of(
            "model", "runtime", "quorum", "storage", "raft", "placement", "serving", "status", "linux", "net", "app");

    /** The core makes decisions only from its arguments. */
    private static final String[] CORE = {
        "..agent.model.cluster..",
        "..agent.model.check..",
        "..agent.model.definition..",
        "..agent.model.state..",
        "..agent.model.protocol..",
        "..agent.model.events..",
        "..agent.quorum..",
        "..agent.placement..",
        "..agent.serving.layer2..",
        "..agent.serving.connection..",
        "..agent.serving.local..",
    };

    /**
     * The core classes that execute decisions: they set timers on the agent's loop, propose log entries and wait for
     * answers.
     */
    private static final Set<String> ACTORS = Set.of(
            "EligibilityReporter",
            "ClaimRecorder",
            "TrialExchange",
            "DefinitionTrial",
            "SubnetRecorder",
            "ConflictDetector",
            "Departure",
            "DiskRehearsal",
            "JoinHandler",
            "PortWatch",
            "FeatureLevels",
            "FirstEntries",
            "InstructionHandler",
            "ClusterBootstrap",
            "MembershipController",
            "SessionExpiry",
            "Layer2Advertiser",
            "ReachMonitor",
            "ReleaseProposer",
            "RenewalPace",
            "Reporter",
            "SegmentMonitor",
            "SessionClient",
            "StateCopy",
            "StateQuery",
            "StrayWatch",
            "TakeoverReport",
            "DowntimeReport",
            "TimingRecorder",
            "LeaseVoter",
            "LifecycleMachine",
            "NodeHost",
            "NodeParts",
            "NodeRecovery",
            "NodeSecret",
            "SecretDesk",
            "SecretMigration",
            "SecretSeeker",
            "UpgradeGate",
            "GenerationExchange",
            "RollbackRecovery",
            "RollbackWatch",
            "StartGate",
            "RunningMember",
            "RecoveryProtocol",
            "RetirementNotices",
            "DefinitionRestorer",
            "ObserverMonitor",
            "NodeWiring",
            "ConnectionKeeper",
            "Leftovers",
            "Mailer",
            "Takeovers",
            "AmendmentConfirmer",
            "BindingLog",
            "ClientConnections",
            "CpuStarvation",
            "FenceOutage",
            "Rehearsal",
            "HeldGauges",
            "HolderParts",
            "LeaseLog",
            "PortLimits",
            "LocalHolder");

    /** These packages do I/O only through ports, and use an injected clock. */
    private static final String[] PORTS_AND_THEIR_USERS = {
        "..agent.model",
        "..agent.serving",
        "..agent.serving.address..",
        "..agent.serving.fence..",
        "..agent.serving.holder..",
    };

    /**
     * The classes and methods of {@code serving} that the stand-in uses behind {@link StandInHolder}. Add one only if it makes no
     * call about addresses, links, routes or frames, and if it is correct while the loop is blocked in such a call.
     */
    private static final Set<String> BEHIND_STAND_IN_HOLDER = Set.of(
            "LocalHolder",
            "HolderParts",
            "HeldVip",
            "ReadyVips.isPaused",
            "LeaseLog",
            "CpuStarvation",
            "Rehearsal.servesNone",
            // The fence's deadline and gates.
            "Fence",
            "FencePlan",
            "AddressKeeper.extendGates",
            "HolderListener.fenceFailed",
            "Gates.extend",
            "Gates.haveBegun",
            "Gates.shut",
            "KernelFence.coverageIsCurrent",
            "KernelFence.extend",
            "KernelFence.isArmed",
            "KernelFence.shut",
            "NoKernelFence",
            // The deadline of units, and a release that waits for them.
            "VipUnits$Parts.loop",
            "VipUnits.extend",
            "VipUnits.afterStop",
            "VipUnits.runnerOf",
            "UnitRunner.extend",
            "UnitRunner.afterStop",
            "UnitRunner.grant",
            "UnitSupervisor$Run.extend",
            // The release of a VIP that is not bound yet.
            "AddressKeeper.abandon",
            "Binder.abandon",
            "Binder.shutWhileAdding",
            "Binder.names",
            "Binding.grant",
            "Binding.what",
            "BindingTable.of",
            "UnfinishedCalls",
            "Advertiser.afterWithdrawal",
            "Advertisers.afterWithdrawal",
            "Advertisers.inTurn",
            "ProviderAdvertiser.afterWithdrawal");

    /** Methods that the stand-in's code calls, but whose own calls are not checked. */
    private static final Set<String> NOT_CHECKED_FOR_THE_STAND_IN = Set.of(
            // Assembly gives the stand-in only votes, and only once the node is a member.
            "ClusterBootstrap.received",
            "UpgradeGate.received",
            "LifecycleMachine.beforeVotersAreKnown",
            "ClusterMember.receivedAboutClients",
            "ClusterMember.receivedTrial",
            "RollbackWatch.received",
            // Removes the addresses and ends the process, on any thread.
            "FaultHandler.fault");

    private static final Set<String> CATCHES_ALL =
            Set.of(Throwable.class.getName(), Exception.class.getName(), RuntimeException.class.getName());

    @ArchTest
    static final ArchRule everyClassIsInAGroup = classes().should().resideInAnyPackage(packagesOf(GROUPS));

    @ArchTest
    static void groupsUseOnlyEarlierGroups(JavaClasses classes) {
        for (int i = 1; i < GROUPS.size(); i++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(packagesOf(GROUPS.subList(0, i)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packagesOf(List.of(GROUPS.get(i))))
                    .check(classes);
        }
    }

    /** With the order of the groups, this separates the two sides: neither uses the other. */
    @ArchTest
    static final ArchRule vipsAreServedWithoutStorageAndRaft = noClasses()
            .that()
            .resideInAnyPackage(packagesOf(List.of("placement", "serving", "status")))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(packagesOf(List.of("storage", "raft")));

    @ArchTest
    static final ArchRule onlyLayer2AndItsWiringKnowArp = onlyIn(
            "..agent.serving.layer2..",
            "..agent.serving.layer2..",
            "..agent.serving.local..",
            "..agent.status..",
            "..agent.linux..",
            "..agent.app..");

    @ArchTest
    static final ArchRule jnaOnlyInLinux = onlyIn(
            "com.sun.jna..",
            "..agent.linux",
            "..agent.linux.netlink..",
            "..agent.linux.clock..",
            "..agent.linux.process..");

    @ArchTest
    static final ArchRule pcap4jOnlyInFrames = onlyIn("org.pcap4j..", "..agent.linux.frames..");

    @ArchTest
    static final ArchRule ratisOnlyInRaft = onlyIn("org.apache.ratis..", "..agent.raft..");

    @ArchTest
    static final ArchRule httpServerOnlyInRest = onlyIn("com.sun.net.httpserver..", "..agent.net.rest..");

    /** Agents talk to each other by the Raft log and in datagrams, never by REST. */
    @ArchTest
    static final ArchRule theRestClientIsNotUsed =
            noClasses().should().dependOnClassesThat().resideInAPackage("dev.quorumvip.client..");

    @ArchTest
    static final ArchRule micrometerOnlyWhereMetricsAreMadeAndShown = noClasses()
            .that()
            .resideOutsideOfPackages("..agent.runtime.metrics..", "..agent.net.rest..")
            .and()
            .doNotBelongToAnyOf(Agent.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    /** In {@code state}, because log entries and snapshots are JSON whose names belong beside the commands. */
    @ArchTest
    static final ArchRule jacksonOnlyWhereSomethingIsStoredOrServed = onlyIn(
            "com.fasterxml.jackson..",
            "..agent.model.definition..",
            "..agent.model.state..",
            "..agent.model.json..",
            "..agent.runtime.files..",
            "..agent.storage.definition..",
            "..agent.app.config..",
            "..agent.net.rest..",
            "..agent.model.check..");

    @ArchTest
    static final ArchRule theCoreReadsNoClock = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .or()
            .resideInAnyPackage(PORTS_AND_THEIR_USERS)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(java.time.Clock.class);

    @ArchTest
    static final ArchRule theCoreNeitherWaitsNorRunsThreads = noClasses()
            .that(decide())
            .or()
            .resideInAnyPackage(PORTS_AND_THEIR_USERS)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, java.util.Timer.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAPackage("java.util.concurrent..");

    @ArchTest
    static final ArchRule onlyThreadsCreatesThreads = ProgramRules.ONLY_THREADS_CREATES_THREADS;

    @ArchTest
    static final ArchRule onlyStandInDutiesAskWhichThreadRuns =
            noClasses().that().doNotHaveSimpleName("StandInDuties").should().callMethod(AgentLoop.class, "waited");

    /** A failure prints the chain of calls that leads from a {@code LeaseWork} to the forbidden method. */
    @ArchTest
    static void theStandInServesOnlyThroughStandInHolderAndOpensNoSession(JavaClasses classes) {
        List<Call> calls = new StandInReach(classes).calls(ArchitectureTest::isNotCheckedForTheStandIn);

        assertThat(calls)
                .as("the search finds the stand-in's work")
                .extracting(call -> call.target().shortName())
                .contains("VoterTable.renew", "VoterTable.close", "KernelFence.extend", "ReleaseProposer.tell");
        assertThat(calls)
                .as("what the stand-in must leave to the loop")
                .filteredOn(call -> !standInMay(call) && (call.caller() == null || standInMay(call.caller())))
                .isEmpty();
    }

    @ArchTest
    static final ArchRule theCoreDoesNoInputOrOutput = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    java.net.Socket.class,
                    java.net.ServerSocket.class,
                    java.net.DatagramSocket.class,
                    java.net.DatagramPacket.class,
                    java.net.NetworkInterface.class,
                    java.net.URLConnection.class,
                    java.io.File.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.channels..", "java.nio.file..", "java.net.http..", "javax.net..");

    @ArchTest
    static final ArchRule theCoreKnowsNoAdapter = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .or()
            .resideInAnyPackage(PORTS_AND_THEIR_USERS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..agent.app.node..",
                    "..agent.app.member..",
                    "..agent.net.rest..",
                    "..agent.linux",
                    "..agent.linux.clock..",
                    "..agent.linux.netlink..",
                    "..agent.linux.nftables..",
                    "..agent.linux.frames..",
                    "..agent.storage..",
                    "..agent.net.datagram..",
                    "..agent.linux.probe..",
                    "..agent.runtime.metrics..",
                    "..agent.app.config..");

    /** Decision logic receives the time and the replicated state as arguments, and has no side effects. */
    @ArchTest
    static final ArchRule whatDecidesKnowsNeitherLoopNorLog = noClasses()
            .that(decide())
            .or()
            .resideInAnyPackage(PORTS_AND_THEIR_USERS)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..agent.runtime")
            .orShould()
            .dependOnClassesThat(inConsensusBut(RaftMember.class, Applied.class));

    @ArchTest
    static final ArchRule theCoreDoesNotCatchWhateverComes = noCodeUnits()
            .that()
            .areDeclaredInClassesThat()
            .resideInAnyPackage(CORE)
            .should(catchEverything());

    /** Adapters are chosen only where the agent is assembled. */
    @ArchTest
    static final ArchRule adaptersAreChosenByAppAlone = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..agent.app..",
                    "..agent.linux..",
                    "..agent.storage..",
                    "..agent.net..",
                    "..agent.runtime.metrics..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(DataDirectory.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..agent.linux",
                    "..agent.linux.clock..",
                    "..agent.linux.netlink..",
                    "..agent.linux.nftables..",
                    "..agent.linux.frames..",
                    "..agent.net.datagram..",
                    "..agent.linux.probe..",
                    "..agent.runtime.metrics..",
                    "..agent.net.rest..");

    /**
     * The core reports typed facts. The listed classes format reasons for the log, a failed start or a check's result.
     */
    @ArchTest
    static void theCoreMakesNoSentenceForUsers(JavaClasses unused) {
        Stream<Path> core = Stream.of("quorum", "placement", "serving", "model/state", "model/finding")
                .map(Path.of("src/main/java/dev/quorumvip/agent")::resolve);
        assertThat(Sentences.makers(core))
                .isSubsetOf(
                        "AddressKeeper",
                        "AddressOrder",
                        "Binder",
                        "CheckScheduler",
                        "ConflictDetector",
                        "ConnectionKeeper",
                        "Departure",
                        "Fence",
                        "InstructionHandler",
                        "InterfaceTracker",
                        "LeaseTiming",
                        "LeaseVoter",
                        "LocalHolder",
                        "LogCodec",
                        "NdpPacket",
                        "QuorumHealth",
                        "QuorumLossRetention",
                        "ScheduledCheck",
                        "SessionClient",
                        "StepText",
                        "StoredNode");
    }

    @ArchTest
    static void noLogicReadsOurSentences(JavaClasses unused) {
        Stream<Path> modules = Stream.of("agent", "agent-api", "elect", "cli", "operator")
                .map(name -> Path.of("..", name, "src/main/java"));
        assertThat(Sentences.readers(modules))
                .isSubsetOf(
                        "AgentText",
                        // It searches any text for credentials.
                        "Secrets",
                        // They reword an error for display, and decide nothing.
                        "InstanceReader",
                        "VipAddressSyntax",
                        // They parse messages of the kernel, the JDK, Ratis, Consul or Kubernetes.
                        "AgentClient",
                        "Causes",
                        "ConsulClient",
                        "ConsulErrors",
                        "NodeSummary",
                        "Program",
                        "Reason",
                        "Requests",
                        "StartFailure",
                        "StorageException",
                        "VirtualIPReconciler",
                        "WriteObstacle");
    }

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("dev.quorumvip.agent.(**)").should().beFreeOfCycles();

    private static boolean isNotCheckedForTheStandIn(Call call) {
        Method target = call.target();
        return Stream.of("linux", "raft", "storage", "net").anyMatch(target::isIn)
                || NOT_CHECKED_FOR_THE_STAND_IN.contains(target.shortName())
                || (call.isFrom("LeaseDuties") && target.className().equals("ClusterMember$LoopDuties"));
    }

    private static boolean standInMay(Call call) {
        Method target = call.target();
        if (!target.isIn("serving")) {
            boolean opensSession = target.owner().equals(Command.OpenSession.class.getName())
                    && target.name().equals("<init>");
            boolean runsLoopDuties =
                    call.isFrom("StandInDuties") && target.className().equals("LeaseDuties");
            return !opensSession && !runsLoopDuties;
        }
        if (call.caller() != null && call.caller().target().isIn("serving")) {
            return target.name().startsWith("lambda$")
                    || BEHIND_STAND_IN_HOLDER.contains(target.className())
                    || BEHIND_STAND_IN_HOLDER.contains(target.shortName());
        }
        return target.className().equals("HolderParts")
                || (Set.of("StandInHolder", "LocalHolder").contains(target.className())
                        && Stream.of(StandInHolder.class.getMethods())
                                .anyMatch(method -> method.getName().equals(target.name())));
    }

    private static String[] packagesOf(List<String> groups) {
        return groups.stream()
                .map(group -> "dev.quorumvip.agent." + group + "..")
                .toArray(String[]::new);
    }

    private static ArchRule onlyIn(String library, String... rooms) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(rooms)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
    }

    private static DescribedPredicate<JavaClass> decide() {
        return resideInAnyPackage(CORE).and(DescribedPredicate.not(DescribedPredicate.describe("act", type -> {
            String name = type.getName().substring(type.getPackageName().length() + 1);
            return ACTORS.contains(name.replaceFirst("\\$.*", ""));
        })));
    }

    private static DescribedPredicate<JavaClass> inConsensusBut(Class<?>... allowed) {
        return DescribedPredicate.describe(
                "are in consensus, other than " + List.of(allowed),
                type -> type.getPackageName().equals(Consensus.class.getPackageName())
                        && Stream.of(allowed).noneMatch(type::isEquivalentTo));
    }

    private static ArchCondition<JavaCodeUnit> catchEverything() {
        return new ArchCondition<>("catch Throwable, Exception or RuntimeException") {
            @Override
            public void check(JavaCodeUnit unit, ConditionEvents events) {
                boolean caught = unit.getTryCatchBlocks().stream()
                        .flatMap(block -> block.getCaughtThrowables().stream())
                        .map(JavaClass::getName)
                        .anyMatch(name -> CATCHES_ALL.contains(name) && !writtenByTheCompiler(unit, name));
                String message = unit.getDescription() + (caught ? " catches" : " does not catch") + " everything in "
                        + unit.getSourceCodeLocation();
                events.add(new SimpleConditionEvent(unit, caught, message));
            }
        };
    }

    /** A record pattern becomes a catch of Throwable that throws a MatchException (JLS 14.30.2). */
    private static boolean writtenByTheCompiler(JavaCodeUnit unit, String caught) {
        return caught.equals(Throwable.class.getName())
                && unit.getConstructorCallsFromSelf().stream()
                        .anyMatch(call -> call.getTargetOwner().isEquivalentTo(MatchException.class));
    }
}

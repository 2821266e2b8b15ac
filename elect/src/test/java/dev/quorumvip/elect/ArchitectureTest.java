package dev.quorumvip.elect;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.quorumvip.agent.ProgramRules;

/** The elector borrows the agent's adapters, but not its protocol. */
@AnalyzeClasses(packages = "dev.quorumvip.elect", importOptions = ProgramRules.WithoutTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule onlyThreadsCreatesThreads = ProgramRules.ONLY_THREADS_CREATES_THREADS;

    @ArchTest
    static final ArchRule usesNoLibraryOfAnAdapter = ProgramRules.NO_LIBRARY_OF_AN_ADAPTER;

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("dev.quorumvip.(**)").should().beFreeOfCycles();

    /** Election by Consul is independent of the agents' protocol and state. */
    @ArchTest
    static final ArchRule theElectorKnowsNoAgent = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..agent.app.node..",
                    "..agent.app.member..",
                    "..agent.raft..",
                    "..agent.runtime.log..",
                    "..agent.quorum.session..",
                    "..agent.placement..",
                    "..agent.quorum.membership..",
                    "..agent.quorum.founding..",
                    "..agent.quorum.lifecycle..",
                    "..agent.quorum.recovery..",
                    "..agent.serving.layer2.conflict..",
                    "..agent.model.events..",
                    "..agent.net.datagram..",
                    "..agent.storage..");

    /** Its decisions depend only on its arguments, so it can be tested without a network. */
    @ArchTest
    static final ArchRule theElectionWaitsForNothing = noClasses()
            .that()
            .resideInAnyPackage("..elect.election..", "..elect.hold..")
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Thread.class, java.util.Timer.class)
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("java.util.concurrent..", "java.net.http..", "java.nio..");

    @ArchTest
    static final ArchRule theRestClientIsNotUsed =
            noClasses().should().dependOnClassesThat().resideInAPackage("dev.quorumvip.client..");

    @ArchTest
    static final ArchRule jacksonOnlyForFilesAndConsul = noClasses()
            .that()
            .resideOutsideOfPackages("..elect.config..", "..elect.consul..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");

    @ArchTest
    static final ArchRule micrometerOnlyInTheLifecycle = noClasses()
            .that()
            .doNotBelongToAnyOf(ElectLifecycle.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    @ArchTest
    static final ArchRule adaptersAreChosenWhereTheElectorIsAssembled = noClasses()
            .that()
            .resideOutsideOfPackage("dev.quorumvip.elect")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..agent.linux",
                    "..agent.linux.clock..",
                    "..agent.linux.netlink..",
                    "..agent.linux.nftables..",
                    "..agent.linux.frames..",
                    "..agent.linux.probe..",
                    "..agent.runtime.metrics..",
                    "..agent.net.rest..");
}

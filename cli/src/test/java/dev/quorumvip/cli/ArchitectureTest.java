package dev.quorumvip.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.quorumvip.agent.ProgramRules;

/** The commands use the agent's adapters and its REST client. */
@AnalyzeClasses(packages = "dev.quorumvip.cli", importOptions = ProgramRules.WithoutTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule onlyThreadsCreatesThreads = ProgramRules.ONLY_THREADS_CREATES_THREADS;

    @ArchTest
    static final ArchRule usesNoLibraryOfAnAdapter = ProgramRules.NO_LIBRARY_OF_AN_ADAPTER;

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("dev.quorumvip.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule usesNoMicrometer =
            noClasses().should().dependOnClassesThat().resideInAPackage("io.micrometer..");

    @ArchTest
    static final ArchRule jacksonOnlyForKubernetesResources = noClasses()
            .that()
            .resideOutsideOfPackage("..cli.loadbalancer..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson..");
}

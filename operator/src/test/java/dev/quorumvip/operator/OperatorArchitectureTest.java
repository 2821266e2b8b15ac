package dev.quorumvip.operator;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

@AnalyzeClasses(packages = "dev.quorumvip.operator", importOptions = ImportOption.DoNotIncludeTests.class)
class OperatorArchitectureTest {
    /** From the top down. A package uses only those on later lines. */
    private static final List<List<String>> LAYERS = List.of(
            List.of("cli"),
            List.of("app", "sidecar.staticpod"),
            List.of("service", "sidecar.data"),
            List.of("service.write", "formation"),
            List.of("service.plan"),
            List.of("service.observe"),
            List.of("vip"),
            List.of("quorum", "members", "events", "secrets", "leadership"),
            List.of("agents"),
            List.of("runtime"));

    @ArchTest
    static void packagesUseOnlyLowerLayers(JavaClasses classes) {
        for (int layer = 0; layer < LAYERS.size(); layer++) {
            for (String name : LAYERS.get(layer)) {
                noClasses()
                        .that()
                        .resideInAPackage("..operator." + name)
                        .should()
                        .dependOnClassesThat(resideInAnyPackage(packages(LAYERS.subList(0, layer + 1)))
                                .and(resideOutsideOfPackage("..operator." + name)))
                        .check(classes);
            }
        }
    }

    private static String[] packages(List<List<String>> layers) {
        return layers.stream()
                .flatMap(List::stream)
                .map(name -> "..operator." + name)
                .toArray(String[]::new);
    }

    @ArchTest
    static final ArchRule everyClassIsInALayer = noClasses().should().resideOutsideOfPackages(packages(LAYERS));

    @ArchTest
    static final ArchRule theOperatorDoesNotUseTheSidecars = noClasses()
            .that()
            .resideOutsideOfPackages("..operator.cli", "..operator.sidecar..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..operator.sidecar..");

    @ArchTest
    static final ArchRule theWatchNeedsNoKubernetes = noClasses()
            .that()
            .resideInAPackage("..operator.quorum..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..");

    @ArchTest
    static final ArchRule plannersDoNothingThemselves = noClasses()
            .that()
            .haveSimpleNameEndingWith("Planner")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.fabric8..", "io.javaoperatorsdk..", "dev.quorumvip.client..", "java.net..")
            .orShould()
            .accessClassesThat()
            .belongToAnyOf(Thread.class, java.time.Clock.class);

    @ArchTest
    static final ArchRule onlyTheReconcilerKnowsTheOperatorSdk = noClasses()
            .that()
            .resideOutsideOfPackage("..operator.vip..")
            .and()
            .doNotHaveSimpleName("ReconcilingTerm")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.javaoperatorsdk..");

    @ArchTest
    static final ArchRule nobodyDependsOnTheAgentItself =
            noClasses().should().dependOnClassesThat().resideInAPackage("dev.quorumvip.agent..");

    @ArchTest
    static final ArchRule wallClocksAreHandedIn = noClasses()
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(java.time.Instant.class, "now");
}

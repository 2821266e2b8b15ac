package dev.quorumvip.agent;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchRule;
import dev.quorumvip.agent.runtime.Threads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;

/** Architecture rules that the agent, the elector and the command line share. */
public final class ProgramRules {
    /** {@link Threads} decides what an exception does. An executor may be created with one of its factories. */
    public static final ArchRule ONLY_THREADS_CREATES_THREADS = noClasses()
            .that()
            .doNotBelongToAnyOf(Threads.class)
            .should()
            .accessTargetWhere(DescribedPredicate.describe("creates a thread", ProgramRules::createsThread));

    /** For the modules that build on the agent: they use these libraries only through its adapters. */
    public static final ArchRule NO_LIBRARY_OF_AN_ADAPTER = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.sun.jna..", "org.pcap4j..", "org.apache.ratis..", "com.sun.net.httpserver..");

    private ProgramRules() {}

    /** Excludes the test classes of all modules. */
    public static final class WithoutTests implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/") && !location.contains("-tests.jar");
        }
    }

    private static boolean createsThread(JavaAccess<?> access) {
        if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) {
            return false;
        }
        JavaClass owner = target.getOwner();
        String name = target.getName();
        boolean constructor = name.equals("<init>");
        List<String> parameters = target.getRawParameterTypes().stream()
                .map(JavaClass::getSimpleName)
                .toList();
        if (owner.isAssignableTo(Thread.class)) {
            return constructor
                    || Set.of("ofPlatform", "ofVirtual", "startVirtualThread").contains(name);
        } else if (owner.isEquivalentTo(Executors.class)) {
            return name.contains("Scheduled") || (!name.equals("callable") && !parameters.contains("ThreadFactory"));
        } else if (owner.isEquivalentTo(ThreadPoolExecutor.class)) {
            return constructor && !parameters.contains("ThreadFactory");
        } else if (owner.isEquivalentTo(CompletableFuture.class)) {
            return name.endsWith("Async") && !parameters.contains("Executor");
        }
        return constructor
                && Stream.of(ScheduledThreadPoolExecutor.class, ForkJoinPool.class, java.util.Timer.class)
                        .anyMatch(owner::isEquivalentTo);
    }
}

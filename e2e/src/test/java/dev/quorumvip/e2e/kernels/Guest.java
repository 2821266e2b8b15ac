package dev.quorumvip.e2e.kernels;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs the named test classes or methods ({@code Class#method}) in the emulated machine, without the tags that are named as
 * {@code !tag}. Exits with 0 only if all tests pass, so a skipped test is a failure.
 */
final class Guest implements TestExecutionListener {
    private Guest() {}

    public static void main(String[] names) {
        System.out.println("Linux " + System.getProperty("os.version"));
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .addTestExecutionListeners(listener, new Guest())
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(Arrays.stream(names)
                                .filter(name -> !name.startsWith("!"))
                                .map(name -> name.contains("#")
                                        ? DiscoverySelectors.selectMethod(name)
                                        : DiscoverySelectors.selectClass(name))
                                .toList())
                        .filters(Arrays.stream(names)
                                .filter(name -> name.startsWith("!"))
                                .map(TagFilter::includeTags)
                                .toArray(Filter[]::new))
                        .build());
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8));
        long passed = summary.getTestsSucceededCount();
        System.out.println(passed + " of " + summary.getTestsFoundCount() + " tests passed");
        boolean allPassed = passed == summary.getTestsFoundCount()
                && summary.getContainersSucceededCount() == summary.getContainersFoundCount();
        System.exit(allPassed && passed > 0 ? 0 : 1);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        System.out.println(result.getStatus() + " " + test.getLegacyReportingName()
                + result.getThrowable().map(cause -> ": " + cause).orElse(""));
    }
}

package dev.quorumvip.kubetesting;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Provides one API server that all test classes of a run share. A test must delete objects that could affect other
 * tests. If the binaries are missing, the class is skipped with a message.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final ApiServerExtension KUBE = new ApiServerExtension();
 * </pre>
 *
 * The binaries are in the directory {@code KUBE_ASSETS}, which {@code bin/test} sets.
 */
public final class ApiServerExtension implements BeforeAllCallback, AfterAllCallback {
    private @Nullable ApiServer server;

    @Override
    public void beforeAll(ExtensionContext context) {
        Optional<KubeAssets> assets = KubeAssets.ofEnvironment();
        String test = context.getRequiredTestClass().getSimpleName();
        if (assets.isEmpty()) {
            String why = test + " is skipped: it needs an API server, and " + KubeAssets.VARIABLE
                    + " names no directory with its programs. bin/test makes one; for Maven alone: export "
                    + KubeAssets.VARIABLE + "=$(bin/lib/kube-assets)";
            // Maven does not print why a test was skipped.
            System.err.println(why);
            throw new TestAbortedException(why);
        }
        Path directory = Path.of("target", "kube", test).toAbsolutePath();
        server = context.getRoot()
                .getStore(ExtensionContext.Namespace.create(ApiServerExtension.class))
                .getOrComputeIfAbsent(
                        ApiServer.class,
                        unused -> ApiServer.start(new ApiServerOptions(assets.get(), directory)),
                        ApiServer.class);
    }

    /** The server. It is available only while the test class runs. */
    public ApiServer server() {
        if (server == null) {
            throw new IllegalStateException("no test of the class is running");
        }
        return server;
    }

    /** A client with administrator privileges. */
    public KubernetesClient admin() {
        return server().admin();
    }

    /** The server keeps running until the end of the test run. */
    @Override
    public void afterAll(ExtensionContext context) {
        server = null;
    }
}

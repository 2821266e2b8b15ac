package dev.quorumvip.e2e.consul;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands before the Consul agent of a node, and has three of four requests for keys and sessions refused, as {@code
 * request_limits} of servers since 1.15 do. What agents do themselves no limit of servers counts.
 */
public final class LimitedConsul implements AutoCloseable {
    private static final int PORT = 8499;
    private static final int ONE_OF = 4;
    private static final Pattern LENGTH = Pattern.compile("\r\ncontent-length: *(\\d+)");
    private static final String REFUSAL = "rate limit exceeded, try again later or against a different server";

    /** {@code rpc_hold_timeout}, in milliseconds, and the first wait within it: {@code getWaitTime} in agent/consul/rpc.go. */
    private static final int HELD = 7_000;

    private static final int FIRST_WAIT = HELD / 16;

    /** What becomes of a request that servers refuse. */
    public enum Manner {
        /** It is answered so at once. */
        TOLD,
        /** The agent tries again for a while, and says nothing meanwhile. */
        KEPT
    }

    private final Node node;
    private final int agentsPort;
    private final ServerSocket socket;
    private final Random random = new Random(1);
    private final AtomicInteger refused = new AtomicInteger();
    private volatile Manner manner = Manner.TOLD;
    private volatile boolean limits;

    private LimitedConsul(Node node, int agentsPort, ServerSocket socket) {
        this.node = node;
        this.agentsPort = agentsPort;
        this.socket = socket;
    }

    /** Without limits yet; the agent there speaks HTTP on {@code agentsPort}. */
    public static LimitedConsul before(Node node, int agentsPort) throws Exception {
        ServerSocket socket =
                node.namespace().call(() -> new ServerSocket(PORT, 200, InetAddress.getLoopbackAddress()));
        LimitedConsul consul = new LimitedConsul(node, agentsPort, socket);
        Thread.ofPlatform().daemon().name("limited-consul").start(consul::accept);
        return consul;
    }

    /** What to give for {@code --addr}. */
    public String address() {
        return "http://127.0.0.1:" + PORT;
    }

    /** From now on. */
    public void limit(Manner next) {
        manner = next;
        limits = true;
    }

    /** Refuses nothing any more. */
    public void lift() {
        limits = false;
    }

    /** How often a server would have refused. */
    public int refused() {
        return refused.get();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException closed) {
                // The loop looks whether that was the end.
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            String head = head(client.getInputStream());
            Matcher length = LENGTH.matcher(head.toLowerCase(Locale.ROOT));
            byte[] body = client.getInputStream().readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            boolean counts = head.contains(" /v1/kv/") || head.contains(" /v1/session/");
            if (counts && !passes()) {
                client.getOutputStream()
                        .write(("HTTP/1.1 429 Too Many Requests\r\nConnection: close\r\nContent-Length: "
                                        + REFUSAL.length() + "\r\n\r\n" + REFUSAL)
                                .getBytes(ISO_8859_1));
                return;
            }
            try (Socket agent = node.namespace().call(() -> new Socket(InetAddress.getLoopbackAddress(), agentsPort))) {
                agent.getOutputStream()
                        .write(head.replaceFirst("\r\n", "\r\nConnection: close\r\n")
                                .getBytes(ISO_8859_1));
                agent.getOutputStream().write(body);
                agent.getInputStream().transferTo(client.getOutputStream());
            }
        } catch (IOException gone) {
            // Whoever asked did not wait for the answer, which is his right.
        } catch (Exception e) {
            // A request that was held back may outlive the test, and then its namespace is gone.
            if (!socket.isClosed()) {
                throw new IllegalStateException(e);
            }
        }
    }

    private boolean passes() throws InterruptedException {
        int waited = 0;
        int wait = 0;
        for (int longest = FIRST_WAIT; !isLetThrough(); longest *= 2) {
            if (manner == Manner.TOLD || waited >= HELD) {
                return false;
            }
            synchronized (random) {
                wait += random.nextInt(longest - wait);
            }
            Thread.sleep(wait);
            waited += wait;
        }
        return true;
    }

    private boolean isLetThrough() {
        synchronized (random) {
            boolean passes = !limits || random.nextInt(ONE_OF) == 0;
            refused.addAndGet(passes ? 0 : 1);
            return passes;
        }
    }

    /** Up to the empty line, with it. */
    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int c = in.read();
            if (c < 0) {
                throw new IOException("the request ends within its head");
            }
            head.append((char) c);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

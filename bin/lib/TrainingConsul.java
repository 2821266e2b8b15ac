import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.Executors;

/**
 * usage: java bin/lib/TrainingConsul.java PORT
 *
 * <p>A fake Consul for a single 'quorumvip elect', used to train the ahead-of-time cache. It listens on the loopback
 * interface until it is killed.
 */
final class TrainingConsul {
    private static final String SESSION = "adf4238a-882b-9ddc-4a9d-5b6758e4159e";

    /** How long a blocking query waits. The key never changes meanwhile. */
    private static final long CHANGE_WITHIN_MILLIS = 500;

    /** The key's entry; empty while nobody has the lock. */
    private String entry = "";

    private int index = 1;

    private TrainingConsul() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1) {
            System.err.println("usage: java bin/lib/TrainingConsul.java PORT");
            System.exit(2);
        }
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", new TrainingConsul()::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().getPath();
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            String answer;
            if (!path.startsWith("/v1/kv/")) {
                answer = path.equals("/v1/session/create") ? "{\"ID\": \"" + SESSION + "\"}" : "[{}]";
            } else if (exchange.getRequestMethod().equals("GET")) {
                answer = read(query);
            } else {
                write(path.substring("/v1/kv/".length()), query, body);
                answer = "true";
            }
            byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("X-Consul-Index", Integer.toString(index));
            exchange.sendResponseHeaders(bytes.length == 0 ? 404 : 200, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized String read(String query) throws InterruptedException {
        if (query.contains("index=" + index)) {
            wait(CHANGE_WITHIN_MILLIS);
        }
        return entry;
    }

    private synchronized void write(String key, String query, String value) {
        index++;
        String session = query.contains("acquire=") ? ", \"Session\": \"" + SESSION + "\"" : "";
        String flags = query.replaceFirst(".*flags=([0-9]+).*", "$1");
        entry = "[{\"Key\": \"" + key + "\", \"Flags\": " + flags + ", \"ModifyIndex\": " + index + ", \"Value\": \""
                + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)) + "\"" + session + "}]";
        notifyAll();
    }
}

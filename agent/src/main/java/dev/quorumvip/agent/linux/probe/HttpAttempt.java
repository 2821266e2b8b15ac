package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.probe.HttpAnswerReader.HttpAnswer;
import dev.quorumvip.agent.linux.process.OneLine;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.agent.model.check.HttpCheck.HttpMethod;
import dev.quorumvip.agent.model.check.HttpCheck.HttpScheme;
import dev.quorumvip.api.IpText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Sends one HTTP/1.1 request over a new connection. So a server that does not accept connections any more fails, even
 * if it still serves existing ones. The whole answer, or its first 64 KiB, has to come in time, and not only its head.
 */
final class HttpAttempt implements NetworkProbe.Attempt {
    private static final int LONGEST_LOCATION = 100;

    private final HttpCheck check;
    private final NameLookup names;
    private final TlsContexts contexts;
    private final InetAddress node;
    private final ApiServerToken token;
    private final String request;

    /** Null before the first connection. The contexts keep no reference to it. */
    private @Nullable SSLContext context;

    /** Whether the server has asked for the token, and has not rejected it since. */
    private volatile boolean wantsToken;

    HttpAttempt(HttpCheck check, NameLookup names, TlsContexts contexts, InetAddress node, ApiServerToken token) {
        this.check = check;
        this.names = names;
        this.contexts = contexts;
        this.node = node;
        this.token = token;
        this.request = request(check);
    }

    @Override
    public String make(Deadline deadline) throws IOException, FailedCheckException, InterruptedException {
        List<InetAddress> addresses = names.find(check.host(), deadline);
        boolean mayUseToken = addresses.stream().allMatch(address -> ApiServerToken.suits(check, address, node));
        Optional<String> bearer = mayUseToken && wantsToken ? token.read() : Optional.empty();
        if (bearer.isEmpty()) {
            HttpAnswer anonymous = ask(addresses, "", deadline);
            if (!mayUseToken || !isRefusalOfApiServer(anonymous)) {
                return verdict(anonymous);
            }
            bearer = token.read();
            if (bearer.isEmpty()) {
                String reason = "HTTP " + anonymous.status() + ": no token to ask whether the API server is ready";
                if (check.expects(anonymous.status())) {
                    return reason;
                }
                throw new FailedCheckException(reason);
            }
            wantsToken = true;
        }
        HttpAnswer answer = ask(addresses, "Authorization: Bearer " + bearer.get() + "\r\n", deadline);
        // Earlier releases wrote definitions that expect 401, which says nothing about readiness.
        if (isRefusalOfApiServer(answer)) {
            wantsToken = false;
            throw new FailedCheckException("HTTP " + answer.status() + ": the API server rejects the check's token");
        }
        return verdict(answer);
    }

    private static boolean isRefusalOfApiServer(HttpAnswer answer) {
        return answer.fromApiServer()
                && (answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                        || answer.status() == HttpURLConnection.HTTP_FORBIDDEN);
    }

    private HttpAnswer ask(List<InetAddress> addresses, String moreHeaders, Deadline deadline)
            throws IOException, FailedCheckException {
        byte[] bytes = (request + moreHeaders + "\r\n").getBytes(StandardCharsets.US_ASCII);
        try (DeadlineSocket socket = DeadlineSocket.open(addresses, check.port(), deadline)) {
            return check.scheme() == HttpScheme.HTTPS ? exchangeOverTls(socket, bytes) : exchange(socket, bytes);
        }
    }

    private HttpAnswer exchangeOverTls(DeadlineSocket socket, byte[] bytes) throws IOException, FailedCheckException {
        SSLSocket secured = handshake(socket);
        try {
            return exchange(secured, bytes);
        } finally {
            // A resumed session would hide that the certificate has changed or expired.
            secured.getSession().invalidate();
        }
    }

    /** The caller only has to close the given connection: closing the returned socket could wait for the server. */
    private SSLSocket handshake(Socket connection) throws IOException, FailedCheckException {
        // The name or address in the server's certificate
        String name = check.tls().serverName().orElse(check.host());
        SSLSocket secured = (SSLSocket) context().getSocketFactory().createSocket(connection, name, check.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        if (!IpText.looksLikeAddress(name)) {
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        if (check.tls().verify()) {
            // The certificate must be for this name or address (RFC 2818).
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private synchronized SSLContext context() throws IOException, FailedCheckException {
        SSLContext known = context;
        if (known == null) {
            known = contexts.get(check.tls());
            context = known;
        }
        return known;
    }

    private HttpAnswer exchange(Socket socket, byte[] bytes) throws IOException {
        // This does not wait, because the request fits into the socket's buffer.
        socket.getOutputStream().write(bytes);
        HttpAnswerReader reader = new HttpAnswerReader(new BufferedInputStream(socket.getInputStream()));
        return reader.read(check.method() == HttpMethod.HEAD);
    }

    private String verdict(HttpAnswer answer) throws FailedCheckException {
        String status = "HTTP " + answer.status();
        if (!check.expects(answer.status())) {
            boolean redirect = answer.status() >= 300 && answer.status() < 400;
            throw new FailedCheckException(answer.location()
                    .filter(to -> redirect)
                    .map(to ->
                            "redirect to " + OneLine.of(Credentials.hiddenInPath(to), LONGEST_LOCATION) + ": " + status)
                    .orElse(status));
        }
        if (check.body().isPresent() && !answer.body().contains(check.body().get())) {
            throw new FailedCheckException(
                    status + " without '" + OneLine.of(check.body().get(), 64) + "' in its body");
        }
        return status;
    }

    /** Without the empty line that ends it. */
    private static String request(HttpCheck check) {
        StringBuilder request = new StringBuilder();
        request.append(check.method()).append(' ').append(check.path()).append(" HTTP/1.1\r\n");
        header(request, "Host", check.hostHeader().orElseGet(() -> authority(check)));
        header(request, "Connection", "close");
        headerUnlessGiven(request, check, "User-Agent", "quorumvip-health-check");
        headerUnlessGiven(request, check, "Accept", "*/*");
        if (check.method() == HttpMethod.POST) {
            header(request, "Content-Length", "0");
        }
        check.headers().forEach((name, value) -> header(request, name, value));
        return request.toString();
    }

    /** Host and port, without the scheme's default port (RFC 9112 §3.2). */
    private static String authority(HttpCheck check) {
        String host = check.host().contains(":") ? "[" + check.host() + "]" : check.host();
        return check.port() == check.scheme().port() ? host : host + ":" + check.port();
    }

    private static void headerUnlessGiven(StringBuilder request, HttpCheck check, String name, String value) {
        if (check.headers().keySet().stream().noneMatch(name::equalsIgnoreCase)) {
            header(request, name, value);
        }
    }

    private static void header(StringBuilder request, String name, String value) {
        request.append(name).append(": ").append(value).append("\r\n");
    }
}

package dev.rappel.modules.patroni.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.patroni.host.PatroniConfig;
import dev.rappel.modules.patroni.host.PatroniProcess;
import dev.rappel.modules.tls.TlsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests from a member's host, with the certificates and the password in that member's configuration. */
public final class PatroniApi {
    private static final long MAX_PEM_BYTES = 1 << 20;

    private final HostAccess host;
    private final PatroniProcess process;
    private final PatroniSettings settings;
    private Optional<TlsSettings> tls = Optional.empty();

    /** Whether the REST API accepts changes from a client. */
    public enum WriteAccess {
        GRANTED,
        /** The user name or the password is wrong. */
        UNAUTHORIZED,
        /** The client's address is not allowed, or it has no certificate. */
        FORBIDDEN
    }

    public PatroniApi(HostAccess host, PatroniProcess process, PatroniSettings settings) {
        this.host = host;
        this.process = process;
        this.settings = settings;
    }

    /** Queries the member's own view of itself. */
    public PatroniStatus status() throws Failure, InterruptedException {
        return PatroniStatus.parse(get("/patroni"));
    }

    /** Queries a member at its {@code api_url}; empty if it does not answer. */
    Optional<PatroniStatus> statusAt(String url) throws Failure, InterruptedException {
        try {
            return Optional.of(PatroniStatus.parse(getUrl(url)));
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return Optional.empty();
        }
    }

    JsonNode get(String path) throws Failure, InterruptedException {
        return getUrl(ownUrl(path));
    }

    private JsonNode getUrl(String url) throws Failure, InterruptedException {
        HttpReply reply = send(url, HostHttpClient.Request.GET, settings.apiTimeout());
        try {
            if (reply.status() == 200) {
                return JsonMapper.shared().readTree(reply.text());
            }
            throw Failure.of(Failure.Kind.FAILED, url + " returned status " + reply.status());
        } catch (JacksonException e) {
            throw Failure.of(Failure.Kind.FAILED, url + " did not return JSON");
        }
    }

    /** Posts a request to the member itself, and returns the reply whatever its status. */
    public HttpReply post(String path, Map<String, String> body) throws Failure, InterruptedException {
        return post(path, body, settings.startDeadline());
    }

    /**
     * Checks whether the member would accept a change from this host. Patroni checks access before it validates a
     * request, and a switchover without arguments is invalid, so this changes nothing.
     */
    public WriteAccess writeAccess() throws Failure, InterruptedException {
        return switch (post("/switchover", Map.of(), settings.apiTimeout()).status()) {
            case 401 -> WriteAccess.UNAUTHORIZED;
            case 403 -> WriteAccess.FORBIDDEN;
            default -> WriteAccess.GRANTED;
        };
    }

    private HttpReply post(String path, Map<String, String> body, Duration timeout)
            throws Failure, InterruptedException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        credentials("ctl")
                .or(() -> credentials("restapi"))
                .map(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)))
                .ifPresent(encoded -> headers.put("Authorization", "Basic " + encoded));
        return send(
                ownUrl(path),
                new HostHttpClient.Request(
                        "POST", headers, JsonMapper.shared().valueToTree(body).toString()),
                timeout);
    }

    private Optional<String> credentials(String section) {
        PatroniConfig config = process.config();
        return config.get(section + ".authentication.username")
                .flatMap(
                        user -> config.get(section + ".authentication.password").map(password -> user + ":" + password))
                .or(() -> config.get(section + ".auth"));
    }

    private String ownUrl(String path) {
        return process.config().apiUrl().orElseThrow() + path;
    }

    private HttpReply send(String url, HostHttpClient.Request request, Duration timeout)
            throws Failure, InterruptedException {
        try {
            RequestTarget target = RequestTarget.of(url);
            Optional<TlsSettings> secure = target.tls() ? Optional.of(tls()) : Optional.empty();
            return new HostHttpClient(host, secure::orElseThrow).send(target, request, timeout);
        } catch (IOException | IllegalArgumentException e) {
            throw Failure.of(Failure.Kind.FAILED, "no reply from " + url)
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Without a configured CA the server is not verified, as between Patroni's own members. */
    private synchronized TlsSettings tls() throws Failure, InterruptedException {
        if (tls.isEmpty()) {
            PatroniConfig config = process.config();
            boolean verifies = settings.validateCerts()
                    && config.get("ctl.insecure")
                            .filter(value -> value.matches("(?i)true|on|yes|1"))
                            .isEmpty();
            Optional<String> ca = config.get("ctl.cacert")
                    .or(() -> config.get("restapi.cafile"))
                    .filter(_ -> verifies);
            String section = config.get("ctl.certfile").isPresent() ? "ctl" : "restapi";
            Optional<String> certificate = config.get(section + ".certfile")
                    .filter(_ -> section.equals("ctl")
                            || !config.get("restapi.verify_client")
                                    .orElse("none")
                                    .equals("none"));
            Optional<PrivateKey> key = certificate.isEmpty()
                    ? Optional.empty()
                    : Optional.of(pem(config.get(section + ".keyfile").orElse(certificate.get()))
                            .privateKey(config.get(section + ".keyfile_password")
                                    .or(() -> config.get("restapi.keyfile_password"))));
            tls = Optional.of(TlsSettings.of(certificates(ca), certificates(certificate), key, ca.isPresent()));
        }
        return tls.get();
    }

    private List<X509Certificate> certificates(Optional<String> path) throws Failure, InterruptedException {
        return path.isPresent() ? pem(path.get()).certificates() : List.of();
    }

    private PemReader pem(String path) throws Failure, InterruptedException {
        return new PemReader(
                path,
                host.read(process.hostPath(path), MAX_PEM_BYTES)
                        .orElseThrow(
                                () -> Failure.of(Failure.Kind.FAILED, "cannot read " + path + " on " + host.name())));
    }
}

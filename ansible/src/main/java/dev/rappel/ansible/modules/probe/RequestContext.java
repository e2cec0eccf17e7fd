package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.download.NoProxy;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.probe.UriTls;
import dev.rappel.modules.tls.TlsSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a host contributes to a request: the paths that skip it, its proxies, its CAs and its netrc file. */
record RequestContext(Map<String, String> values) {
    private static final String SCRIPT = ScriptFactory.text(RequestContext.class, "request-context.sh");
    private static final int MAX_FILE_BYTES = 4 << 20;

    static RequestContext of(HostAccess host, ModuleCall<AnsibleUriArguments> call)
            throws Failure, InterruptedException {
        AnsibleUriArguments args = call.args();
        Script script = new Script(
                SCRIPT,
                List.of(ScriptFactory.values(
                        Stream.of(args.creates(), args.removes(), args.dest()).map(path -> path.orElse("")))),
                call.texts("environment", args.environment()),
                Duration.ofSeconds(args.timeout()),
                Script.Impact.NONE);
        return new RequestContext(ScriptFactory.parseOutput(host.run(script), "cannot prepare the request"));
    }

    Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    Optional<UrlParts> proxy(RequestTarget target) {
        boolean direct = new NoProxy(get("no_proxy").orElse("")).matches(target.host(), target.port());
        return get(target.tls() ? "https_proxy" : "http_proxy")
                .filter(_ -> !direct)
                .map(proxy -> UrlParts.of(proxy.contains("://") ? proxy : "http://" + proxy));
    }

    TlsSettings tls(HostAccess host, AnsibleUriArguments args) throws Failure, InterruptedException {
        Optional<PemReader> trusted =
                args.validateCerts() ? pem(host, nonEmpty(args.caPath()).or(() -> get("bundle"))) : Optional.empty();
        Optional<PemReader> certificate = pem(host, nonEmpty(args.clientCert()));
        return UriTls.of(trusted, certificate, pem(host, nonEmpty(args.clientKey())), args.validateCerts());
    }

    private static Optional<String> nonEmpty(Optional<String> path) {
        return path.filter(text -> !text.isEmpty());
    }

    private static Optional<PemReader> pem(HostAccess host, Optional<String> path)
            throws Failure, InterruptedException {
        if (path.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = host.read(path.get(), MAX_FILE_BYTES)
                .orElseThrow(() -> Failure.of(Failure.Kind.FAILED, path.get() + " does not exist on " + host.name()));
        return Optional.of(new PemReader(path.get(), bytes));
    }

    Optional<UrlParts.Credentials> netrc(HostAccess host, String server) throws Failure, InterruptedException {
        Optional<String> path = get("netrc");
        return path.isEmpty()
                ? Optional.empty()
                : host.read(path.get(), MAX_FILE_BYTES)
                        .flatMap(bytes -> netrcEntry(new String(bytes, StandardCharsets.UTF_8), server));
    }

    static Optional<UrlParts.Credentials> netrcEntry(String netrc, String server) {
        List<String> words = Pattern.compile("\"([^\"]*)\"|\\S+")
                .matcher(netrc.replaceAll("(?m)^\\s*#.*", ""))
                .results()
                .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                .toList();
        Map<String, Map<String, String>> entries = new HashMap<>();
        Map<String, String> entry = new HashMap<>();
        for (int i = 0; i + 1 < words.size(); i++) {
            String keyword = words.get(i);
            if (keyword.equals("default") || keyword.equals("machine")) {
                entry = new HashMap<>();
                entries.put(keyword.equals("default") ? "" : words.get(++i), entry);
            } else {
                entry.put(keyword, words.get(++i));
            }
        }
        Map<String, String> found = entries.getOrDefault(server, entries.getOrDefault("", Map.of()));
        return Optional.ofNullable(found.get("login"))
                .flatMap(user -> Optional.ofNullable(found.get("password"))
                        .map(password -> new UrlParts.Credentials(user, password)));
    }
}

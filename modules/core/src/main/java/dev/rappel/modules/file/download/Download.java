package dev.rappel.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.HostPath;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A request that a host makes with curl or wget.
 *
 * @param checksum the expected hash of the response
 * @param secret the names of the arguments that contain a secret
 */
public record Download(
        String url,
        Optional<DownloadChecksum> checksum,
        ClientSettings client,
        Duration deadline,
        Map<String, String> environment,
        Set<String> secret) {

    /** Creates a request with the default settings of Ansible's modules. */
    public static Download of(
            String url, boolean validateCerts, Duration deadline, Map<String, String> environment, Set<String> secret) {
        UrlParts parts = UrlParts.of(url);
        ClientSettings client = new ClientSettings(
                Map.of("User-Agent", "ansible-httpget"),
                parts.credentials(),
                10,
                validateCerts,
                ClientSettings.Options.DEFAULT);
        return new Download(parts.url(), Optional.empty(), client, deadline, withLowercaseProxies(environment), secret);
    }

    /** Python accepts proxy variables in upper case too; wget and, for http_proxy, curl do not. */
    public static Map<String, String> withLowercaseProxies(Map<String, String> environment) {
        Map<String, String> all = new TreeMap<>(environment);
        environment.forEach((name, value) -> {
            if (name.matches("(HTTPS?|FTP|NO)_PROXY")) {
                all.putIfAbsent(name.toLowerCase(Locale.ROOT), value);
            }
        });
        return all;
    }

    /** Returns a copy that rejects a response with another hash. */
    public Download expecting(String sha256) {
        return new Download(
                url, Optional.of(new DownloadChecksum("sha256", sha256, "")), client, deadline, environment, secret);
    }

    /** Returns the step that stores the response at a path, readable only by the task's user. */
    public Step storeAt(HostPath target) {
        return new Step.Run(DownloadScripts.fetch(this, target, 0600, Optional.empty()));
    }

    /**
     * Creates a script that can call the function {@code get}. Its first three parameters are the curl config, the
     * wgetrc and the URL.
     */
    public Script script(String text, List<Value> additional) {
        return new Script(
                DownloadScripts.FUNCTIONS + text,
                Stream.concat(request(url, "url").stream(), additional.stream()).toList(),
                variables(),
                deadline);
    }

    /** The file name on the server. */
    public String name() {
        return name(url);
    }

    public static String name(String url) {
        String path = url.replaceFirst("[?#].*", "").replaceFirst("^[^:]*://[^/]*", "");
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.isEmpty() ? "index.html" : name;
    }

    /** The URL, for display. */
    public String describe() {
        return secret.contains("url") ? "a secret URL" : url;
    }

    /**
     * Returns the curl config, the wgetrc and the address. Credentials and headers are sent only to the server named
     * in {@link #url}.
     */
    List<Value> request(String address, String argument) {
        boolean trusted = server(address).equalsIgnoreCase(server(url));
        return List.of(
                new Value.Secret(new Value.Text(client.curlConfig(address, trusted))),
                new Value.Secret(new Value.Text(client.wgetConfig(trusted))),
                text(argument, address));
    }

    private static String server(String address) {
        return address.replaceFirst("(?<=://)([^/?#]*).*", "$1");
    }

    SequencedMap<String, Value> variables() {
        SequencedMap<String, Value> variables = new LinkedHashMap<>();
        environment.forEach((name, value) -> variables.put(name, text("environment", value)));
        return variables;
    }

    Value text(String argument, String text) {
        return secret.contains(argument) ? new Value.Secret(new Value.Text(text)) : new Value.Text(text);
    }
}

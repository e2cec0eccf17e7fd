package dev.rappel.ansible.modules.probe;

import dev.rappel.ansible.modules.file.download.DownloadTarget;
import dev.rappel.ansible.modules.file.download.RequestedPermissions;
import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.probe.HttpCall;
import dev.rappel.modules.probe.UriArguments;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Arguments of {@code ansible.builtin.uri}. All paths are on the task's host. */
public record AnsibleUriArguments(
        @Doc("The http or https URL, as seen from the task's host.") @ExampleValue("http://127.0.0.1:8080/health")
        String url,

        @Doc("The HTTP method.") @DefaultValue("GET") String method,

        @Doc("The statuses that count as success; -1 stands for no response.") @DefaultValue("[200]")
        List<Integer> statusCode,

        @Doc("The request body.") @ExampleValue("{drain: true}")
        Optional<Value> body,

        @Doc("`raw`, `json` or `form-urlencoded`.") @DefaultValue("raw")
        String bodyFormat,

        @Doc("HTTP request headers.") @DefaultValue("{}") Map<String, String> headers,

        @Doc("The headers that are not sent again after a redirect.") @DefaultValue("[]")
        List<String> unredirectedHeaders,

        @Doc("The User-Agent header.") @DefaultValue("ansible-httpget")
        String httpAgent,

        @Doc("Which redirects to follow; `safe` means those of GET and HEAD.") @DefaultValue("safe")
        Redirects followRedirects,

        @Doc("The user name for Basic authentication.") @ExampleValue("deploy")
        Optional<String> urlUsername,

        @Doc("The password for Basic authentication.") @ExampleValue("secret")
        Optional<String> urlPassword,

        @Doc("Whether to send the credentials before the server asks for them.") @DefaultValue("false")
        boolean forceBasicAuth,

        @Doc("Whether to bypass caches.") @DefaultValue("false")
        boolean force,

        @Doc("The timeout of each request, in seconds.") @DefaultValue("30")
        int timeout,

        @Doc("Whether to return the response body as `content`.") @DefaultValue("false")
        boolean returnContent,

        @Doc("Whether to verify the server's certificate and host name.") @DefaultValue("true")
        boolean validateCerts,

        @Doc("The CA certificates to trust instead of the host's.") @ExampleValue("/etc/app/ca.pem")
        Optional<String> caPath,

        @Doc("The client certificate.") @ExampleValue("/etc/app/client.pem")
        Optional<String> clientCert,

        @Doc("The client's private key. Default: `client_cert`.") @ExampleValue("/etc/app/client.key")
        Optional<String> clientKey,

        @Doc("Whether to use the proxy that the environment names.") @DefaultValue("true")
        boolean useProxy,

        @Doc("Whether to look up credentials in ~/.netrc.") @DefaultValue("true")
        boolean useNetrc,

        @Doc("If this path exists, no request is sent.") @ExampleValue("/var/lib/app/joined")
        Optional<String> creates,

        @Doc("If this path does not exist, no request is sent.") @ExampleValue("/run/app.pid")
        Optional<String> removes,

        @Doc("A file to store the response in, which must be UTF-8 text.") @ExampleValue("/etc/app/peers.json")
        Optional<String> dest,

        @FlattenedRecord RequestedPermissions permissions,

        @Doc("Environment variables, of which the proxy settings are used.") @DefaultValue("{}")
        Map<String, String> environment)
        implements HttpCall {

    private static final Set<String> RESERVED_HEADERS = Set.of("transfer-encoding", "expect", "upgrade");

    /** The redirects to follow. */
    public enum Redirects {
        ALL,
        YES,
        SAFE,
        URLLIB2,
        NONE,
        NO
    }

    public AnsibleUriArguments {
        RequestTarget.of(UrlParts.of(url).url());
        var _ = UrlParts.Credentials.of(urlUsername, urlPassword, UrlParts.of(url));
        method = method.toUpperCase(Locale.ROOT);
        if (!method.matches("[A-Z]+") || method.equals("CONNECT")) {
            throw new IllegalArgumentException("`method` must be an HTTP method such as `GET`, not `" + method + "`");
        }
        RequestBody.of(body, bodyFormat);
        headers.forEach((name, value) -> UriArguments.checkHeader(name, value, RESERVED_HEADERS));
        UriArguments.checkHeader("User-Agent", httpAgent, RESERVED_HEADERS);
        if (timeout < 1) {
            throw new IllegalArgumentException("`timeout` must be greater than 0");
        }
        Stream.of(creates, removes, dest, caPath, clientCert, clientKey)
                .flatMap(Optional::stream)
                .filter(path -> !path.isEmpty() && !path.startsWith("/"))
                .forEach(path -> {
                    throw new IllegalArgumentException("`" + path + "` must be an absolute path on the host");
                });
        dest.ifPresent(DownloadTarget::check);
        EnvironmentNames.check(environment.keySet());
    }

    boolean follows(String requestMethod, int status) {
        boolean safe = requestMethod.equals("GET") || requestMethod.equals("HEAD");
        return REDIRECT_STATUSES.contains(status)
                && switch (followRedirects) {
                    case ALL, YES -> true;
                    case NONE, NO -> false;
                    case SAFE -> safe;
                    case URLLIB2 -> safe || (requestMethod.equals("POST") && status <= 303);
                };
    }
}

package dev.rappel.modules.probe;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.net.RequestTarget;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Arguments of {@code uri}. Names follow Ansible where the meaning is the same. */
public record UriArguments(
        @Doc("The http or https URL, which must be reachable from the task's host.")
        @ExampleValue("http://127.0.0.1:8080/health")
        String url,

        @Doc("The HTTP method. GET and HEAD requests count as read-only and may be sent at any time, including"
                + " during planning; other methods count as changes.")
        @DefaultValue("GET")
        @ExampleValue("POST")
        String method,

        @Doc("The statuses that count as success.") @DefaultValue("[200]") @ExampleValue("[200, 204]")
        List<Integer> statusCode,

        @Doc("The request body.") @ExampleValue("{drain: true}")
        Optional<Value> body,

        @Doc("The format of the body.") @DefaultValue("raw") @ExampleValue("json")
        BodyFormat bodyFormat,

        @Doc("HTTP request headers.") @DefaultValue("{}") @ExampleValue("{Accept: application/json}")
        Map<String, String> headers,

        @Doc("The request timeout in seconds.") @DefaultValue("30") @ExampleValue("5")
        int timeout,

        @Doc("Whether to include the response body in the result.") @DefaultValue("false")
        boolean returnContent,

        @Doc("Whether to verify the server's certificate and host name.") @DefaultValue("true")
        boolean validateCerts,

        @InterpretedAs(ArgumentTextKind.FILE)
        @Doc("A local file with the CA certificates to trust.")
        @ExampleValue("certs/ca.pem")
        Optional<String> caPath,

        @InterpretedAs(ArgumentTextKind.FILE)
        @Doc("A local file with the client certificate.")
        @ExampleValue("certs/client.pem")
        Optional<String> clientCert,

        @InterpretedAs(ArgumentTextKind.FILE)
        @Doc("A local file with the client's private key. Default: `client_cert`.")
        @ExampleValue("certs/client.key")
        Optional<String> clientKey,

        @Doc("Whether sending the request twice does no harm. If a kill cuts it off, it is then sent again unasked.")
        @DefaultValue("false")
        boolean repeatable)
        implements HttpCall {

    private static final String TOKEN = "[A-Za-z0-9!#$%&'*+.^_`|~-]+";
    private static final Set<String> RESERVED_HEADERS =
            Set.of("content-length", "transfer-encoding", "connection", "expect", "upgrade");

    public UriArguments {
        RequestTarget.of(url);
        if (!method.matches("[A-Z]{1,20}")) {
            throw new IllegalArgumentException(
                    "`method` must be an uppercase HTTP method such as `GET`, not `" + method + "`");
        }
        if (method.equals("CONNECT") || method.equals("TRACE")) {
            throw new IllegalArgumentException("`" + method + "` is not a supported method");
        }
        statusCode = List.copyOf(statusCode);
        if (statusCode.isEmpty() || statusCode.stream().anyMatch(s -> s < 200 || s > 599)) {
            throw new IllegalArgumentException("`status_code` must list one or more statuses from 200 to 599");
        }
        headers.forEach((name, value) -> checkHeader(name, value, RESERVED_HEADERS));
        if (timeout < 1 || timeout > 3600) {
            throw new IllegalArgumentException("`timeout` must be 1 to 3600 seconds");
        }
        if (clientKey.isPresent() && clientCert.isEmpty()) {
            throw new IllegalArgumentException("`client_key` needs `client_cert`");
        }
        if (bodyFormat == BodyFormat.RAW
                && body.isPresent()
                && !(body.get() instanceof Value.Scalar || body.get() instanceof Value.Secret)) {
            throw new IllegalArgumentException("a `body` that is a list or a map needs `body_format: json`");
        }
    }

    public static void checkHeader(String name, String value, Set<String> reserved) {
        if (!name.matches(TOKEN) || !value.matches("[^\\x00-\\x08\\x0a-\\x1f]*")) {
            throw new IllegalArgumentException("`" + name + "` is not a valid header");
        }
        if (reserved.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("the header `" + name + "` is managed by Rappel: remove it");
        }
    }

    /** The format of a request's body. */
    public enum BodyFormat {
        RAW,
        JSON
    }
}

package dev.rappel.ansible.modules.probe;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.net.HostHttpClient;
import dev.rappel.modules.net.HttpReply;
import dev.rappel.modules.net.RequestTarget;
import dev.rappel.modules.probe.RedirectFollower;
import dev.rappel.modules.tls.TlsSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One task's request, with the authentication, proxies, cookies and redirects of Ansible's HTTP client. */
final class UriExchange {
    private static final int MAX_REDIRECTS = 10;
    private static final int UNAUTHORIZED = 401;
    private static final String AUTHORIZATION = "Authorization";
    private static final Pattern COOKIE = Pattern.compile("(?:^|, )([^\\s=;,]+)=([^;]*?)(?=;|$|, [^\\s=;,]+=)");

    private final HostAccess host;
    private final AnsibleUriArguments args;
    private final RequestContext context;
    private final RequestTarget first;
    private final Optional<UrlParts.Credentials> credentials;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> cookies = new LinkedHashMap<>();

    /** The local file that receives the body of the last response. */
    private final Optional<Path> download;

    private RequestTarget target;

    UriExchange(HostAccess host, AnsibleUriArguments args, RequestContext context, Optional<Path> download) {
        this.download = download;
        UrlParts url = UrlParts.of(args.url());
        this.host = host;
        this.args = args;
        this.context = context;
        this.first = RequestTarget.of(url.url());
        this.target = first;
        this.credentials = UrlParts.Credentials.of(args.urlUsername(), args.urlPassword(), url);
    }

    /** The URL of the last request. */
    RequestTarget target() {
        return target;
    }

    boolean wasRedirected() {
        return !target.equals(first);
    }

    /** The cookies that the task's server has set. */
    Map<String, String> cookies() {
        return cookies;
    }

    /**
     * Sends the request and returns the final response.
     *
     * @throws IOException with a user-facing message if there is no complete response in time
     */
    HttpReply send() throws Failure, IOException, InterruptedException {
        RequestBody body = RequestBody.of(args.body(), args.bodyFormat());
        prepareHeaders(body);
        String method = args.method();
        String text = body.text();
        for (int redirects = 0; ; redirects++) {
            HttpReply reply = sendAuthenticated(method, text);
            Optional<String> location = reply.header("location");
            if (location.isEmpty() || !args.follows(method, reply.status()) || redirects == MAX_REDIRECTS) {
                return reply;
            }
            target = RedirectFollower.resolve(target, location.get().replace(" ", "%20"));
            args.unredirectedHeaders().forEach(headers::remove);
            if (reply.status() < 307) {
                text = "";
                List.of("Content-Type", "Content-Length").forEach(headers::remove);
                boolean keepsMethod = method.equals("HEAD") || (reply.status() == 301 && !method.equals("POST"));
                method = keepsMethod ? method : "GET";
            }
        }
    }

    private void prepareHeaders(RequestBody body) throws Failure, InterruptedException {
        headers.put("User-Agent", args.httpAgent());
        headers.put("Accept-Encoding", "identity");
        body.contentType().ifPresent(type -> headers.put("Content-Type", type));
        if (args.force()) {
            headers.put("Cache-Control", "no-cache");
        } else {
            context.get("modified").ifPresent(time -> headers.put("If-Modified-Since", time));
        }
        args.headers().forEach((name, value) -> headers.put(name, value.strip()));
        Optional<UrlParts.Credentials> preemptive = credentials.isEmpty() && args.useNetrc()
                ? context.netrc(host, first.host())
                : credentials.filter(_ -> args.forceBasicAuth());
        preemptive.ifPresent(login -> headers.put(AUTHORIZATION, login.basic()));
    }

    /** Repeats a request with the credentials if the task's server asks for them. */
    private HttpReply sendAuthenticated(String method, String body) throws Failure, IOException, InterruptedException {
        HttpReply reply = sendOnce(method, body, Map.of());
        if (reply.status() != UNAUTHORIZED
                || credentials.isEmpty()
                || args.forceBasicAuth()
                || !target.sameServer(first)) {
            return reply;
        }
        String challenge = reply.header("www-authenticate").orElse("");
        if (challenge.matches("(?i)(.*, *)?basic\\b.*")) {
            return sendOnce(
                    method, body, Map.of(AUTHORIZATION, credentials.get().basic()));
        }
        if (challenge.matches("(?i)digest\\b.*")) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the server asks for Digest authentication, which `uri` does not support")
                    .help("send the request with `command: curl --digest`");
        }
        return reply;
    }

    private HttpReply sendOnce(String method, String body, Map<String, String> additional)
            throws Failure, IOException, InterruptedException {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        boolean sharesCookies = target.host().equalsIgnoreCase(first.host());
        if (sharesCookies && !cookies.isEmpty()) {
            all.put("Cookie", cookieHeader());
        }
        all.putAll(headers);
        all.putAll(additional);
        HostAccess route = host;
        RequestTarget next = target;
        Optional<UrlParts> proxy = args.useProxy() ? context.proxy(target) : Optional.empty();
        if (proxy.isPresent()) {
            RequestTarget server = RequestTarget.of(proxy.get().url());
            Optional<String> authorization = proxy.get().credentials().map(UrlParts.Credentials::basic);
            if (target.tls()) {
                route = new ProxyTunnel(host, server, authorization);
            } else {
                String authority = target.uri().getRawAuthority();
                next = new RequestTarget(
                        target.uri(),
                        server.tls(),
                        server.host(),
                        server.port(),
                        "http://" + authority + target.path());
                all.putIfAbsent("Host", authority);
                authorization.ifPresent(value -> all.put("Proxy-Authorization", value));
            }
        }
        Optional<TlsSettings> tls = next.tls() ? Optional.of(context.tls(host, args)) : Optional.empty();
        HttpReply reply;
        try (OutputStream out =
                download.isPresent() ? Files.newOutputStream(download.get()) : OutputStream.nullOutputStream()) {
            reply = new HostHttpClient(route, tls::orElseThrow)
                    .send(
                            next,
                            new HostHttpClient.Request(method, all, body),
                            Duration.ofSeconds(args.timeout()),
                            download.map(_ -> out));
        }
        if (sharesCookies) {
            COOKIE.matcher(reply.header("set-cookie").orElse(""))
                    .results()
                    .forEach(cookie -> cookies.put(cookie.group(1), cookie.group(2)));
        }
        if (reply.header("content-encoding").equals(Optional.of("gzip"))) {
            throw Failure.of(Failure.Kind.REFUSED, "the response is compressed, which `uri` does not support")
                    .help("remove the Accept-Encoding header, or use `get_url`");
        }
        return reply;
    }

    String cookieHeader() {
        return cookies.entrySet().stream()
                .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
    }
}

package dev.rappel.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of curl and wget for a download.
 *
 * @param timeout the connect and idle timeout, in seconds
 */
public record ClientSettings(
        Map<String, String> headers,
        Optional<UrlParts.Credentials> credentials,
        int timeout,
        boolean validateCerts,
        Options options) {

    /**
     * Settings that only Ansible's modules have.
     *
     * @param preemptiveAuth whether credentials are sent before the server asks for them
     * @param decompress whether curl decodes a response that has a Content-Encoding
     */
    public record Options(
            boolean preemptiveAuth,
            boolean useProxy,
            boolean useNetrc,
            boolean decompress,
            Optional<String> clientCert,
            Optional<String> clientKey) {
        static final Options NATIVE = new Options(true, true, false, false, Optional.empty(), Optional.empty());
        static final Options DEFAULT = new Options(false, true, true, true, Optional.empty(), Optional.empty());

        public Options {
            if (!isLine(clientCert.orElse("") + clientKey.orElse(""))) {
                throw new IllegalArgumentException("`client_cert` and `client_key` must be paths on the host");
            }
        }
    }

    public ClientSettings {
        headers.forEach((name, value) -> {
            if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+") || !isLine(value)) {
                throw new IllegalArgumentException("`" + name + "` is not a valid header");
            }
        });
    }

    /** Whether a text can be a value in a config file. */
    public static boolean isLine(String text) {
        return text.matches("[^\\x00-\\x08\\x0a-\\x1f]*");
    }

    /** Returns curl's config; it has the headers and credentials only for a trusted server. */
    String curlConfig(String url, boolean trusted) {
        StringBuilder config = new StringBuilder();
        config.append("url = ").append(quoted(url));
        config.append("connect-timeout = ").append(timeout).append('\n');
        config.append("speed-limit = 1\nspeed-time = ").append(timeout).append('\n');
        if (trusted) {
            headers.forEach((name, value) -> config.append("header = ").append(quoted(name + ": " + value)));
            credentials.ifPresent(login -> config.append("user = ")
                    .append(quoted(login.user() + ":" + login.password()))
                    .append(options.preemptiveAuth() ? "" : "anyauth\n"));
        }
        options.clientCert().ifPresent(path -> config.append("cert = ").append(quoted(path)));
        options.clientKey().ifPresent(path -> config.append("key = ").append(quoted(path)));
        return config.append(options.useProxy() ? "" : "noproxy = \"*\"\n")
                .append(options.useNetrc() && credentials.isEmpty() ? "netrc-optional\n" : "")
                .append(options.decompress() ? "compressed\nheader = \"Accept-Encoding: identity\"\n" : "")
                .append(validateCerts ? "" : "insecure\n")
                .toString();
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n";
    }

    /** Like {@link #curlConfig}, for wget. */
    String wgetConfig(boolean trusted) {
        StringBuilder config = new StringBuilder();
        config.append("timeout = ").append(timeout).append('\n');
        if (trusted) {
            headers.forEach((name, value) -> config.append("header = %s: %s\n".formatted(name, value)));
            credentials.ifPresent(login -> config.append(
                            "http_user = %s\nhttp_password = %s\n".formatted(login.user(), login.password()))
                    .append(options.preemptiveAuth() ? "auth_no_challenge = on\n" : ""));
        }
        options.clientCert().ifPresent(path -> config.append("certificate = %s\n".formatted(path)));
        options.clientKey().ifPresent(path -> config.append("private_key = %s\n".formatted(path)));
        return config.append(options.useProxy() ? "" : "use_proxy = off\n")
                .append(validateCerts ? "" : "check_certificate = off\n")
                .toString();
    }
}

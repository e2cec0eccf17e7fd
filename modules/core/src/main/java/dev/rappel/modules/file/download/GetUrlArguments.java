package dev.rappel.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileDestinationArguments;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Arguments of {@code get_url}. Names follow Ansible where the meaning is the same. */
public record GetUrlArguments(
        @Doc("The http, https or ftp URL, which must be reachable from the host.")
        @ExampleValue("https://example.org/app-7.tar.gz")
        String url,

        @Doc("The absolute path of the file on the host. If it ends with `/`, the last segment of `url` is used as"
                + " the file name.")
        @ExampleValue("/opt/app-7.tar.gz")
        String dest,

        @Doc("The expected hash: `sha256:HASH`, or likewise `sha512`, `sha1` or `md5`. `sha256:URL` names a"
                + " checksum file, which must contain a bare hash or a line `HASH NAME` or `SHA256 (NAME) = HASH`"
                + " for the last segment of `url`. Credentials and headers are sent to the checksum URL only if it is on the same server as `url`. With a checksum, a plan can detect that the file is already present, and a"
                + " download that does not match is rejected.")
        @ExampleValue("sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824")
        Optional<String> checksum,

        @Doc("Whether to download an existing file again when there is no `checksum`. This counts as a change on"
                + " every run.")
        @DefaultValue("false")
        boolean force,

        @FlattenedRecord FileOwnership ownership,

        @Doc("HTTP request headers.") @DefaultValue("{}") @ExampleValue("{Accept: application/json}")
        Map<String, String> headers,

        @Doc("The user name for authentication.") @ExampleValue("deploy")
        Optional<String> urlUsername,

        @Doc("The password for authentication. It does not appear in the host's process list.")
        @ExampleValue("\"{{password}}\"")
        Optional<Value.Secret> urlPassword,

        @Doc("The connect and idle timeout, in seconds.") @DefaultValue("10")
        int timeout,

        @Doc("The time limit for the whole download.") @DefaultValue("1h") @ExampleValue("5m")
        Duration deadline,

        @Doc("Whether to verify the server's certificate and host name.") @DefaultValue("true")
        boolean validateCerts,

        @Doc("Environment variables for curl or wget, such as proxy settings.")
        @DefaultValue("{}")
        @ExampleValue("{https_proxy: \"http://proxy:3128\"}")
        Map<String, String> environment) {

    private static final Pattern URL = Pattern.compile("(?i)(https?|ftp)://([^/?#\\s]+)\\S*");

    public GetUrlArguments {
        var address = URL.matcher(url);
        if (!address.matches()) {
            throw new IllegalArgumentException(
                    "`url` must start with `http://`, `https://` or `ftp://` and contain no spaces");
        }
        if (address.group(2).contains("@")) {
            throw new IllegalArgumentException(
                    "`url` is shown in plans: pass credentials in `url_username` and `url_password`");
        }
        if (checksum.isPresent() && checksum.flatMap(DownloadChecksum::parse).isEmpty()) {
            throw new IllegalArgumentException(
                    "`checksum` must be `sha256:` followed by 64 hexadecimal digits, as printed by `sha256sum`, or by"
                            + " the URL of a checksum file");
        }
        ClientSettings _ = client(headers, urlUsername, urlPassword, timeout, validateCerts);
        if (urlPassword.isPresent() && urlUsername.isEmpty()) {
            throw new IllegalArgumentException("`url_password` needs `url_username`");
        }
        if (timeout < 1 || timeout > 3600) {
            throw new IllegalArgumentException("`timeout` must be 1 to 3600 seconds");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be greater than 0");
        }
        dest = FileDestinationArguments.named(dest, Optional.of(Download.name(url)));
        var _ = new FileDestinationArguments(
                dest, ownership.owner(), ownership.group(), ownership.mode(), Optional.empty(), true);
    }

    private static String password(Optional<Value.Secret> secret) {
        return secret.map(Value.Secret::reveal)
                .map(open -> open instanceof Value.Scalar scalar ? scalar.written() : "")
                .orElse("");
    }

    private static ClientSettings client(
            Map<String, String> headers,
            Optional<String> user,
            Optional<Value.Secret> password,
            int timeout,
            boolean validateCerts) {
        return new ClientSettings(
                headers,
                user.map(name -> new UrlParts.Credentials(name, password(password))),
                timeout,
                validateCerts,
                ClientSettings.Options.NATIVE);
    }

    Download download(Set<String> secret) {
        return new Download(
                url,
                sum(),
                client(headers, urlUsername, urlPassword, timeout, validateCerts),
                deadline,
                environment,
                secret);
    }

    HostPath path() {
        return HostPath.of("dest", dest);
    }

    Optional<DownloadChecksum> sum() {
        return checksum.flatMap(DownloadChecksum::parse);
    }

    /** Whether the string is a URL without embedded credentials. */
    static boolean isAddress(String text) {
        Matcher address = URL.matcher(text);
        return address.matches() && !address.group(2).contains("@");
    }
}

package dev.rappel.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Arguments of {@code get_url}; Ansible's names where the meaning is Ansible's. */
public record GetUrlArguments(
        @Doc("The address, as the host can reach it: http, https or ftp.")
                @ExampleValue("https://example.org/app-7.tar.gz")
                String url,
        @Doc(
                        "The absolute path of the file on the host. Where it ends with `/`, the last part"
                                + " of `url` is the file's name there.")
                @ExampleValue("/opt/app-7.tar.gz")
                String dest,
        @Doc(
                        "The hash that the file must have: `sha256:HASH`, or `sha512`, `sha1` and `md5`"
                                + " likewise. Or `sha256:URL`, a file of hashes: the line `HASH NAME` or `SHA256 (NAME) = HASH` with the"
                                + " last part of `url` counts, or a hash alone. The user and headers go along"
                                + " only where it is on the same server. With it a plan can tell whether the file is there"
                                + " already, and what comes with another one is refused.")
                @ExampleValue(
                        "sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824")
                Optional<String> checksum,
        @Doc(
                        "Whether a file that is there is fetched again, without a `checksum`. That counts"
                                + " as a change each time.")
                @DefaultValue("false")
                boolean force,
        @FlattenedRecord FileOwnership rights,
        @Doc("Header fields.") @DefaultValue("{}") @ExampleValue("{Accept: application/json}")
                Map<String, String> headers,
        @Doc("The user for the server.") @ExampleValue("deploy") Optional<String> urlUsername,
        @Doc("The password for the server. It stays out of the host's process list.")
                @ExampleValue("\"{{password}}\"")
                Optional<Value.Secret> urlPassword,
        @Doc("How long the server may keep silent, in seconds.") @DefaultValue("10") int timeout,
        @Doc("How long all of it may take.") @DefaultValue("1h") @ExampleValue("5m")
                Duration deadline,
        @Doc("Whether the server's certificate must be valid and hold the address's name.")
                @DefaultValue("true")
                boolean validateCerts,
        @Doc("Variables for the program that fetches, such as the proxy.")
                @DefaultValue("{}")
                @ExampleValue("{https_proxy: \"http://proxy:3128\"}")
                Map<String, String> environment) {

    private static final Pattern URL = Pattern.compile("(?i)(https?|ftp)://([^/?#\\s]+)\\S*");
    private static final Pattern LINE = Pattern.compile("[^\\x00-\\x08\\x0a-\\x1f]*");

    public GetUrlArguments {
        var address = URL.matcher(url);
        if (!address.matches()) {
            throw new IllegalArgumentException(
                    "`url` begins with `http://`, `https://` or `ftp://`, and has no blanks");
        }
        if (address.group(2).contains("@")) {
            throw new IllegalArgumentException(
                    "`url` is shown in plans: give the user and password as `url_username` and"
                            + " `url_password`");
        }
        if (checksum.isPresent() && checksum.flatMap(DownloadChecksum::parse).isEmpty()) {
            throw new IllegalArgumentException(
                    "`checksum` is `sha256:` and 64 hexadecimal digits, as `sha256sum` prints them,"
                            + " or `sha256:` and the address of a file with hashes");
        }
        headers.forEach((name, value) -> {
            if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+") || !LINE.matcher(value).matches()) {
                throw new IllegalArgumentException("`" + name + "` is not a header field");
            }
        });
        if (!LINE.matcher(urlUsername.orElse("") + password(urlPassword)).matches()
                || urlUsername.filter(u -> u.contains(":")).isPresent()) {
            throw new IllegalArgumentException(
                    "`url_username` and `url_password` are one line each, and the first has no `:`");
        }
        if (urlPassword.isPresent() && urlUsername.isEmpty()) {
            throw new IllegalArgumentException("`url_password` needs `url_username`");
        }
        if (timeout < 1 || timeout > 3600) {
            throw new IllegalArgumentException("`timeout` is 1 to 3600 seconds");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be more than 0");
        }
        dest = FileDestinationArguments.named(dest, Optional.of(name(url)));
        var _ =
                new FileDestinationArguments(
                        dest,
                        rights.owner(),
                        rights.group(),
                        rights.mode(),
                        Optional.empty(),
                        true);
    }

    private static String password(Optional<Value.Secret> secret) {
        return secret.map(Value.Secret::reveal)
                .map(open -> open instanceof Value.Scalar scalar ? scalar.written() : "")
                .orElse("");
    }

    String password() {
        return password(urlPassword);
    }

    HostPath path() {
        return HostPath.of("dest", dest);
    }

    /** The name that the server has for the file. */
    String name() {
        return name(url);
    }

    private static String name(String url) {
        String path = url.replaceFirst("[?#].*", "").replaceFirst("^[^:]*://[^/]*", "");
        String name = path.substring(path.lastIndexOf('/') + 1);
        return name.isEmpty() ? "index.html" : name;
    }

    Optional<DownloadChecksum> sum() {
        return checksum.flatMap(DownloadChecksum::parse);
    }

    /** Whether the user and headers may be sent there: only the server of {@code url} gets them. */
    boolean trusts(String address) {
        return server(address).equalsIgnoreCase(server(url));
    }

    private static String server(String address) {
        return address.replaceFirst("(?<=://)([^/?#]*).*", "$1");
    }

    /** Whether a text is an address without a user or password in it. */
    static boolean isAddress(String text) {
        Matcher address = URL.matcher(text);
        return address.matches() && !address.group(2).contains("@");
    }
}

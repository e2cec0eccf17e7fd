package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.download.UrlParts;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.file.download.ClientSettings;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.download.DownloadChecksum;
import dev.rappel.modules.file.path.ExpandedPath;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Arguments of {@code ansible.builtin.get_url}. */
public record AnsibleGetUrlArguments(
        @Doc("The http, https, ftp or file URL, as seen from the host.") @ExampleValue("https://example.org/app.tar.gz")
        String url,

        @Doc("The path of the file, or of a directory to store it in under the server's name for it.")
        @ExampleValue("/opt/app.tar.gz")
        String dest,

        @Doc("`ALGORITHM:HASH` or `ALGORITHM:URL`. A file that matches is not downloaded again.")
        @ExampleValue("sha256:https://example.org/SHA256SUMS")
        Optional<String> checksum,

        @Doc("Whether to compare an existing file even if the server's is not newer.") @DefaultValue("false")
        boolean force,

        @FlattenedRecord RequestedPermissions permissions,

        @Doc("HTTP request headers.") @DefaultValue("{}") Map<String, String> headers,

        @Doc("The User-Agent header.") @DefaultValue("ansible-httpget")
        String httpAgent,

        @Doc("The user name for authentication.") @ExampleValue("deploy")
        Optional<String> urlUsername,

        @Doc("The password for authentication.") @ExampleValue("secret")
        Optional<String> urlPassword,

        @Doc("Whether to send the credentials before the server asks for them.") @DefaultValue("false")
        boolean forceBasicAuth,

        @Doc("The path of a client certificate on the host.") @ExampleValue("/etc/app/client.pem")
        Optional<String> clientCert,

        @Doc("The path of its private key.") @ExampleValue("/etc/app/client.key")
        Optional<String> clientKey,

        @Doc("The connect and idle timeout, in seconds.") @DefaultValue("10")
        int timeout,

        @Doc("Whether to verify the server's certificate and host name.") @DefaultValue("true")
        boolean validateCerts,

        @Doc("Whether to use the proxy that the environment names.") @DefaultValue("true")
        boolean useProxy,

        @Doc("Whether to look up credentials in ~/.netrc.") @DefaultValue("true")
        boolean useNetrc,

        @Doc("Whether to decode a response that has a Content-Encoding.") @DefaultValue("true")
        boolean decompress,

        @Doc("`true` needs ansible-core. The previous file is kept for rollback until the run ends.")
        @DefaultValue("false")
        @UnimplementedValues("true")
        boolean backup,

        @Doc("Has no effect: the download is staged next to `dest`.") @ExampleValue("/var/tmp")
        Optional<String> tmpDest,

        @Doc("The time limit for the whole download.") @DefaultValue("1h")
        Duration deadline,

        @Doc("Environment variables for curl or wget.") @DefaultValue("{}")
        Map<String, String> environment) {

    public AnsibleGetUrlArguments {
        UrlParts.of(url);
        ExpandedPath.check("dest", dest);
        EnvironmentNames.check(environment.keySet());
        checksum = checksum.filter(text -> !text.isEmpty());
        checksum.ifPresent(DownloadChecksum::parseLeniently);
        new ClientSettings(
                headers,
                UrlParts.Credentials.of(urlUsername, urlPassword, UrlParts.of(url)),
                timeout,
                validateCerts,
                new ClientSettings.Options(forceBasicAuth, useProxy, useNetrc, decompress, clientCert, clientKey));
        if (timeout < 1 || !ClientSettings.isLine(httpAgent)) {
            throw new IllegalArgumentException("`timeout` must be greater than 0, and `http_agent` a single line");
        }
        if (backup) {
            throw new IllegalArgumentException("`backup: true` is not supported: copy the old file in an earlier task");
        }
    }

    Download download(Set<String> secret) {
        UrlParts parts = UrlParts.of(url);
        Map<String, String> allHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        allHeaders.put("User-Agent", httpAgent);
        if (force) {
            allHeaders.put("Cache-Control", "no-cache");
        }
        allHeaders.putAll(headers);
        ClientSettings client = new ClientSettings(
                allHeaders,
                UrlParts.Credentials.of(urlUsername, urlPassword, parts),
                timeout,
                validateCerts,
                new ClientSettings.Options(forceBasicAuth, useProxy, useNetrc, decompress, clientCert, clientKey));
        return new Download(
                parts.url(),
                checksum.map(DownloadChecksum::parseLeniently),
                client,
                deadline,
                Download.withLowercaseProxies(environment),
                secret);
    }
}

package dev.rappel.ansible.modules.file.download;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.NameValueParser;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.path.HostPath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The response to a request whose body was only hashed.
 *
 * @param status the HTTP status; 200 for other protocols
 * @param name the file name that the server suggests, or else the last segment of the URL after redirects
 */
record DownloadProbe(int status, String name, String sha256) {
    static final int NOT_MODIFIED = 304;

    private static final String SCRIPT = ScriptFactory.text(DownloadProbe.class, "probe.sh");
    private static final Pattern STATUS = Pattern.compile("HTTP/\\S+ (\\d{3}).*");
    private static final Pattern LOCATION = Pattern.compile("(?i)location: *(\\S+)");
    private static final Pattern DISPOSITION =
            Pattern.compile("(?i)content-disposition:.*?;\\s*filename=(?:\"([^\"]+)\"|([^;\\s]+)).*");

    /** Sends the request; with {@code unlessOlderThan}, only a newer file is transferred. */
    static DownloadProbe of(HostAccess host, Download download, Optional<HostPath> unlessOlderThan)
            throws Failure, InterruptedException {
        return read(
                download,
                request(host, download, unlessOlderThan.map(HostPath::text).orElse("")));
    }

    /** Sends the request and returns its status if that is an HTTP error. */
    static Optional<Integer> errorStatus(HostAccess host, Download download) throws Failure, InterruptedException {
        return request(host, download, "").lines().stream()
                .map(line -> STATUS.matcher(line.strip()))
                .filter(Matcher::matches)
                .map(line -> Integer.parseInt(line.group(1)))
                .reduce((_, last) -> last)
                .filter(status -> status >= 400);
    }

    private static ScriptResult request(HostAccess host, Download download, String file)
            throws Failure, InterruptedException {
        return host.run(download.script(SCRIPT, List.of(new Value.Text(file))).withImpact(Script.Impact.NONE));
    }

    static DownloadProbe read(Download download, ScriptResult reply) throws Failure {
        List<String> lines = reply.lines().stream().map(String::strip).toList();
        int status = 200;
        String urlName = download.name();
        Optional<String> suggested = Optional.empty();
        for (String line : lines) {
            Matcher start = STATUS.matcher(line);
            Matcher location = LOCATION.matcher(line);
            Matcher disposition = DISPOSITION.matcher(line);
            if (start.matches()) {
                status = Integer.parseInt(start.group(1));
                suggested = Optional.empty();
            } else if (location.matches() && status / 100 == 3) {
                urlName = Download.name(location.group(1));
            } else if (disposition.matches()) {
                String path = Objects.requireNonNullElse(disposition.group(1), disposition.group(2));
                suggested =
                        Optional.of(path.substring(path.lastIndexOf('/') + 1)).filter(name -> !name.isEmpty());
            }
        }
        Map<String, String> output = NameValueParser.pairs(reply);
        if (status != NOT_MODIFIED && (status != 200 || !"0".equals(output.get("exit")))) {
            String error = lines.stream()
                    .filter(line -> !line.matches("(exit|sha256)=.*"))
                    .reduce("", (_, last) -> last);
            throw Failure.of(Failure.Kind.FAILED, "cannot download " + download.describe())
                    .why(status == 200 ? error : "the server returned status " + status)
                    .help("check that the host can reach `url`");
        }
        String name = suggested.orElse(urlName);
        if (name.equals(".") || name.equals("..")) {
            throw Failure.of(Failure.Kind.FAILED, "the server named the file `" + name + "`")
                    .help("give the file name in `dest`");
        }
        return new DownloadProbe(status, name, output.getOrDefault("sha256", ""));
    }
}

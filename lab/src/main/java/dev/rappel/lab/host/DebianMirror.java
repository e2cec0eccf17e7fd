package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Debian mirror, signing keys and proxy that apt uses on this machine. Reusing these settings lets the lab work
 * with a corporate mirror. The settings are queried from apt, because only apt reliably interprets its one-line
 * lists, deb822 files, preferences and proxy settings.
 *
 * @param url the mirror URL, or empty if apt has no Debian mirror (as on Ubuntu), in which case the installer uses
 *     its default
 * @param keys the mirror's signing key files; empty for Debian's own keys
 * @param proxy the proxy URL, or empty if there is none
 */
record DebianMirror(String url, List<Path> keys, String proxy) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /**
     * Matches a package URL as printed by apt-get(8), such as {@code
     * 'http://mirror.example/debian/pool/main/b/base-files/…'}.
     */
    private static final Pattern PACKAGE = Pattern.compile("(?m)^'(https?://[^']+?)/+pool/");

    private static final Pattern PROXY = Pattern.compile("proxy[ =]'([^']*)'");
    private static final Path HELPER = Path.of("/usr/lib/apt/apt-helper");

    /** Matches the signing key option in both the one-line and deb822 formats; see sources.list(5). */
    private static final Pattern SIGNED_BY = Pattern.compile("(?im)signed-by\\s*[:=]\\s*(/[^\\s\\],]+)");

    DebianMirror {
        keys = List.copyOf(keys);
    }

    /**
     * Determines the mirror settings for this machine.
     *
     * @param userMirror the mirror specified by the user, or empty to use apt's mirror
     * @param work a scratch directory for package lists, used if apt has none
     */
    static DebianMirror of(LocalMachine machine, String userMirror, Path work) throws Failure, InterruptedException {
        if (!machine.has("apt-get")) {
            return new DebianMirror(userMirror, List.of(), "");
        }
        if (!userMirror.isBlank()) {
            return new DebianMirror(userMirror, List.of(), proxy(machine, userMirror));
        }
        // The mirrors of Ubuntu and other derivatives do not carry Debian.
        String url = machine.distribution().equals(List.of("debian")) ? url(machine, work) : "";
        return new DebianMirror(url, url.isEmpty() ? List.of() : keys(machine, url), proxy(machine, url));
    }

    /** Derives the mirror URL from apt's download URL for base-files. */
    private static String url(LocalMachine machine, Path work) throws Failure, InterruptedException {
        List<String> query = List.of("-qq", "--print-uris", "download", "base-files");
        Matcher found = PACKAGE.matcher(apt(machine, List.of(), query));
        if (found.find()) {
            return found.group(1);
        }
        // Container images ship without package lists.
        List<String> listOptions = List.of("-o", "Dir::State::Lists=" + work + "/lists", "-o", "Dir::Cache=" + work);
        try {
            Files.createDirectories(work.resolve("lists/partial"));
            Files.createDirectories(work.resolve("archives/partial"));
        } catch (IOException e) {
            return "";
        }
        apt(machine, listOptions, List.of("-qq", "update"));
        found = PACKAGE.matcher(apt(machine, listOptions, query));
        return found.find() ? found.group(1) : "";
    }

    private static String apt(LocalMachine machine, List<String> options, List<String> words)
            throws Failure, InterruptedException {
        List<String> all = new ArrayList<>(List.of("apt-get"));
        all.addAll(options);
        all.addAll(words);
        return machine.run(all, LocalCommand.of(all).with("LC_ALL", "C").within(TIMEOUT))
                .out();
    }

    /** Returns the keys referenced by the mirror's sources entry. */
    private static List<Path> keys(LocalMachine machine, String url) throws Failure, InterruptedException {
        List<String> query = List.of("indextargets", "--format", "$(REPO_URI) $(SOURCESENTRY)");
        List<Path> keys = new ArrayList<>();
        for (String line : apt(machine, List.of(), query).lines().distinct().toList()) {
            String[] words = line.split(" ", 2);
            if (words.length == 2 && words[0].replaceAll("/+$", "").equals(url)) {
                SIGNED_BY
                        .matcher(read(Path.of(words[1].replaceAll(":\\d+$", ""))))
                        .results()
                        .map(found -> Path.of(found.group(1)))
                        .filter(key -> Files.isReadable(key) && !keys.contains(key))
                        .forEach(keys::add);
            }
        }
        return keys;
    }

    private static String read(Path list) {
        try {
            return Files.readString(list);
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Returns apt's proxy for the URL. A per-host or auto-detected proxy takes precedence over the proxy for the URL
     * scheme. See apt.conf(5).
     */
    private static String proxy(LocalMachine machine, String url) throws Failure, InterruptedException {
        String target = url.isEmpty() ? "http://debian.example/" : url;
        List<String> found = new ArrayList<>();
        if (Files.exists(HELPER)) {
            List<String> query = List.of(HELPER.toString(), "auto-detect-proxy", target);
            found.addAll(
                    quoted(machine.run(query, TIMEOUT).out().lines().findFirst().orElse("")));
        }
        List<String> settings = new ArrayList<>(List.of("apt-config", "shell"));
        if (target.startsWith("https:")) {
            settings.addAll(List.of("proxy", "Acquire::https::Proxy"));
        }
        settings.addAll(List.of("proxy", "Acquire::http::Proxy"));
        found.addAll(quoted(machine.run(settings, TIMEOUT).out()));
        String first =
                found.stream().filter(text -> !text.isEmpty()).findFirst().orElse("");
        return first.equals("DIRECT") ? "" : first;
    }

    private static List<String> quoted(String text) {
        return PROXY.matcher(text).results().map(found -> found.group(1)).toList();
    }
}

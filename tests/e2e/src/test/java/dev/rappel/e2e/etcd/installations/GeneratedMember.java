package dev.rappel.e2e.etcd.installations;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files and directories of one member. Everything is below {@code /srv/gen}, apart from units and the usual binaries.
 *
 * @param number 1 for the first member on the host
 * @param old whether it runs 3.5, rather than 3.7
 */
record GeneratedMember(Traits traits, int number, boolean old) {
    static final String PKI = "/srv/gen/pki";
    static final String SOCKET = ",unix:///tmp/gen-";

    private static final String DEFAULT_WRITTEN_OUT = "written-out";

    /** Returns the same member with an option that names its data directory. */
    GeneratedMember withDataOption() {
        return traits.has(Trait.DATA, "default")
                ? new GeneratedMember(traits.with(Trait.DATA, DEFAULT_WRITTEN_OUT), number, old)
                : this;
    }

    String unit() {
        if (traits.has(Trait.UNIT, "instance")) {
            return "etcd@m" + number;
        }
        String first = traits.has(Trait.UNIT, "etcd") ? "etcd" : traits.has(Trait.UNIT, "renamed") ? "kv" : "etcd3";
        return number == 1 ? first : first + "-m" + number;
    }

    private String home() {
        return "/srv/gen/m" + number;
    }

    String clientUrl() {
        return (traits.has(Trait.TLS, "none") ? "http://" : "https://")
                + (traits.has(Trait.URLS, "names") ? "localhost:" : "127.0.0.1:")
                + port(number, 79);
    }

    private static int port(int number, int suffix) {
        return (number == 1 ? 0 : number * 10_000) + 2_300 + suffix;
    }

    String binaries() {
        if (traits.has(Trait.BINARIES, "shared") || (number == 1 && traits.has(Trait.BINARIES, "in-place"))) {
            return "/usr/local/bin";
        }
        return home() + (traits.has(Trait.BINARIES, "linked") ? "/current" : "/bin");
    }

    /** Returns the data directory as etcd names it. */
    String data() {
        return switch (traits.get(Trait.DATA)) {
            case "default", DEFAULT_WRITTEN_OUT -> home() + "/work/m" + number + ".etcd";
            case "moved" -> home() + "/data";
            default -> home() + "/" + traits.get(Trait.DATA) + "-data";
        };
    }

    String wal() {
        return traits.has(Trait.WAL, "separate") ? home() + "/wal" : data() + "/member/wal";
    }

    /** Returns the call of {@code installation.sh} that creates its directories and binaries. It can be repeated. */
    String preparation() {
        return "prepare_member %s %s %s %s %s"
                .formatted(home(), traits.get(Trait.BINARIES), binaries(), traits.get(Trait.DATA), data());
    }

    private SequencedMap<String, String> options() {
        int members = traits.has(Trait.NEIGHBOUR, "members") ? 3 : 1;
        String socket = traits.has(Trait.URLS, "socket") ? SOCKET + number : "";
        SequencedMap<String, String> options = new LinkedHashMap<>();
        options.put("name", "m" + number);
        if (!traits.has(Trait.DATA, "default")) {
            options.put("data-dir", data());
        }
        if (traits.has(Trait.WAL, "separate")) {
            options.put("wal-dir", wal());
        }
        // Each downgrade has to rewrite one of these.
        options.put(
                old ? "experimental-compaction-sleep-interval" : "feature-gates",
                old ? "20ms" : "FastLeaseKeepAlive=true");
        options.put("listen-client-urls", clientUrl() + socket);
        options.put("advertise-client-urls", clientUrl() + (old ? "" : socket));
        options.put("listen-peer-urls", "http://127.0.0.1:" + port(number, 80));
        options.put("initial-advertise-peer-urls", "http://127.0.0.1:" + port(number, 80));
        options.put(
                "initial-cluster",
                IntStream.rangeClosed(1, members)
                        .mapToObj(each -> "m" + each + "=http://127.0.0.1:" + port(each, 80))
                        .collect(Collectors.joining(",")));
        if (!traits.has(Trait.TLS, "none")) {
            String directory = traits.has(Trait.TLS, "files") ? PKI : "/run/credentials/" + unit() + ".service";
            options.put("cert-file", directory + "/server.pem");
            options.put("key-file", directory + "/server-key.pem");
            options.put("trusted-ca-file", directory + "/ca.pem");
        }
        return options;
    }

    /** Returns the content of each of its files, by path. */
    SequencedMap<String, String> files() {
        SequencedMap<String, String> files = new LinkedHashMap<>();
        String lineEnd = traits.has(Trait.TEXT, "crlf") ? "\r\n" : "\n";
        String command;
        switch (traits.get(Trait.OPTIONS)) {
            case "variables" -> {
                files.put(
                        home() + "/etcd.env",
                        joined(
                                options(),
                                (name, value) -> "ETCD_"
                                        + name.toUpperCase(Locale.ROOT).replace('-', '_') + "=" + value + lineEnd));
                command = "EnvironmentFile=" + home() + "/etcd.env\n" + execStart(binaries() + "/etcd");
            }
            case "file" -> {
                files.put(home() + "/etcd.yml", yaml().replace("\n", lineEnd));
                command = execStart(binaries() + "/etcd" + gap() + "--config-file " + home() + "/etcd.yml");
            }
            case "wrapper" -> {
                files.put(
                        home() + "/start.sh",
                        "#!/bin/sh\nexec " + binaries() + "/etcd" + joined(options(), " \\\n  --%s=%s"::formatted)
                                + "\n");
                command = execStart(home() + "/start.sh");
            }
            default ->
                command = execStart(
                        binaries() + "/etcd" + joined(options(), (name, value) -> gap() + "--" + name + "=" + value));
        }
        addUnit(files, "WorkingDirectory=" + home() + "/work\n" + command);
        return files;
    }

    private String gap() {
        return traits.has(Trait.TEXT, "continued") || traits.has(Trait.TEXT, "crlf") ? " \\\n  " : " ";
    }

    private String execStart(String command) {
        return traits.has(Trait.MAIN_PROCESS, "shell")
                ? "ExecStart=/bin/sh -c \"" + command + "; exit\"\n"
                : "ExecStart=" + command + "\n";
    }

    private String yaml() {
        SequencedMap<String, String> options = options();
        SequencedMap<String, String> security = new LinkedHashMap<>(options);
        security.keySet().removeIf(name -> !name.endsWith("-file"));
        options.keySet().removeAll(security.keySet());
        // A file has durations in nanoseconds.
        options.replaceAll((_, value) -> value.equals("20ms") ? "20000000" : value);
        return joined(options, "%s: %s\n"::formatted)
                + (security.isEmpty()
                        ? ""
                        : "client-transport-security:\n" + joined(security, "  %s: %s\n"::formatted));
    }

    private void addUnit(Map<String, String> files, String command) {
        boolean template = traits.has(Trait.UNIT, "instance");
        // A template is shared, so each of several instances has its command in a drop-in.
        String dropIn = traits.has(Trait.DROP_IN, "none") && template && traits.has(Trait.NEIGHBOUR, "members")
                ? "member"
                : traits.get(Trait.DROP_IN);
        String credentials = traits.has(Trait.TLS, "credentials")
                ? Stream.of("server.pem", "server-key.pem", "ca.pem")
                        .map(name -> "LoadCredential=%s:%s/%s\n".formatted(name, PKI, name))
                        .collect(Collectors.joining())
                : "";
        files.put("/etc/systemd/system/" + (template ? "etcd@" : unit()) + ".service", encoded("""
                [Unit]
                %s
                [Service]
                Type=%s
                NotifyAccess=all
                User=etcd
                %s%s
                [Install]
                WantedBy=multi-user.target
                """.formatted(
                        traits.has(Trait.UNIT, "beside-unused") ? "Conflicts=etcd.service\n" : "",
                        traits.get(Trait.TYPE),
                        credentials,
                        dropIn.equals("none") ? command : "ExecStart=/bin/false\n")));
        if (!dropIn.equals("none")) {
            files.put(dropIn(dropIn), encoded("[Service]\nExecStart=\n" + command));
        }
    }

    /** Returns the files that make its start outlast its timeout. They are added once it runs. */
    Map<String, String> slowStart() {
        return traits.has(Trait.START, "slow")
                ? Map.of(dropIn("zzzz-slow"), encoded("[Service]\nTimeoutStartSec=1\nExecStartPre=/bin/sleep 1.6\n"))
                : Map.of();
    }

    private String dropIn(String name) {
        return "/etc/systemd/system/" + unit() + ".service.d/" + name + ".conf";
    }

    private String encoded(String unitFile) {
        return switch (traits.get(Trait.TEXT)) {
            case "crlf" -> unitFile.replace("\n", "\r\n");
            case "bom" -> "\uFEFF" + unitFile;
            default -> unitFile;
        };
    }

    private static String joined(Map<String, String> options, BinaryOperator<String> format) {
        return options.entrySet().stream()
                .map(option -> format.apply(option.getKey(), option.getValue()))
                .collect(Collectors.joining());
    }
}

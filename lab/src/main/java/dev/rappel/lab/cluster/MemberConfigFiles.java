package dev.rappel.lab.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Generates a member's unit and configuration files for each style. No option is set twice, because
 * etcd refuses to start if a flag and a variable set the same option.
 */
final class MemberConfigFiles {
    /** The options that the RHEL and Fedora wrapper passes as flags. */
    private static final Set<String> WRAPPER_FLAGS = Set.of("name", "data-dir", "listen-client-urls");

    /** Where the Podman style mounts the host's directories. */
    private static final Map<String, String> PODMAN_TARGETS = Map.of(
            "/var/lib/etcd", "/etcd-data", MemberFileLayout.WAL_HOME, "/etcd-wal", MemberFileLayout.PKI, "/etcd-certs");

    private final ClusterSpec spec;
    private final MemberFileLayout layout;
    private final Map<String, String> options;

    private MemberConfigFiles(ClusterSpec spec, MemberOptions options) {
        this.spec = spec;
        this.layout = MemberFileLayout.of(spec.style());
        this.options = options.byFlag();
    }

    static List<InstalledFile> of(ClusterSpec spec, MemberOptions options) {
        MemberConfigFiles files = new MemberConfigFiles(spec, options);
        return switch (spec.style()) {
            case FLAGS -> files.flags();
            case DEBIAN -> files.debian();
            case ENV -> files.env();
            case FILE -> files.file();
            case WRAPPER -> files.wrapper();
            case DROPIN -> files.dropin();
            case KUBEADM -> List.of();
            case DOCKER -> files.docker();
            case PODMAN -> files.podman();
        };
    }

    private List<InstalledFile> flags() {
        return List.of(
                unit("""
                    [Unit]
                    Description=etcd
                    After=network-online.target
                    Wants=network-online.target

                    [Service]
                    Type=notify
                    User=etcd
                    %sExecStart=%s %s
                    Restart=%s
                    LimitNOFILE=40000

                    [Install]
                    WantedBy=multi-user.target
                    """.formatted(environmentLines(), layout.etcd(), arguments(options, " \\\n  "), restart())));
    }

    /**
     * Returns the files for the Debian style. The unit is a verbatim copy from etcd-server 3.4.23-4, except for
     * {@code Restart=}.
     */
    private List<InstalledFile> debian() {
        Map<String, String> variables = new LinkedHashMap<>();
        Map<String, String> arguments = new LinkedHashMap<>(options);
        // The unit sets both as variables, so passing them as flags would set them twice.
        variables.put("ETCD_NAME", arguments.remove("name"));
        variables.put("ETCD_DATA_DIR", arguments.remove("data-dir"));
        variables.put("DAEMON_ARGS", arguments(arguments, " "));
        variables.putAll(spec.environment());
        return List.of(InstalledFile.ofRoot("/etc/default/etcd", quoted(variables)), unit("""
            [Unit]
            Description=etcd - highly-available key value store
            Documentation=https://etcd.io/docs
            Documentation=man:etcd
            After=network.target
            Wants=network-online.target

            [Service]
            Environment=DAEMON_ARGS=
            Environment=ETCD_NAME=%%H
            Environment=ETCD_DATA_DIR=/var/lib/etcd/default
            EnvironmentFile=-/etc/default/%%p
            Type=notify
            User=etcd
            PermissionsStartOnly=true
            #ExecStart=/bin/sh -c "GOMAXPROCS=$(nproc) /usr/bin/etcd $DAEMON_ARGS"
            ExecStart=/usr/bin/etcd $DAEMON_ARGS
            Restart=%s
            #RestartSec=10s
            LimitNOFILE=65536

            [Install]
            WantedBy=multi-user.target
            Alias=etcd2.service
            """.formatted(restart())));
    }

    /** Returns kubespray's {@code /etc/etcd.env}. */
    private InstalledFile environmentFile() {
        Map<String, String> variables = variables(options);
        // kubespray writes these for every version; 3.6 and 3.7 warn about the ones they removed.
        variables.putIfAbsent("ETCD_METRICS", "basic");
        variables.putIfAbsent("ETCD_PROXY", "off");
        variables.putIfAbsent("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK", "true");
        variables.putAll(spec.environment());
        variables.put("ETCDCTL_ENDPOINTS", MemberOptions.loopback(spec.tls()));
        if (spec.tls() instanceof TlsMode.Mutual) {
            variables.put("ETCDCTL_CACERT", MemberFileLayout.PKI + "/ca.pem");
            variables.put("ETCDCTL_KEY", MemberFileLayout.PKI + "/server-key.pem");
            variables.put("ETCDCTL_CERT", MemberFileLayout.PKI + "/server.pem");
        }
        return InstalledFile.ofRoot(
                "/etc/etcd.env",
                "# Environment file for etcd v" + spec.version() + "\n" + joined(variables, "%s=%s\n"));
    }

    private List<InstalledFile> env() {
        return List.of(environmentFile(), unit("""
                    [Unit]
                    Description=etcd
                    After=network.target

                    [Service]
                    Type=notify
                    User=root
                    EnvironmentFile=/etc/etcd.env
                    ExecStart=/usr/local/bin/etcd
                    NotifyAccess=all
                    Restart=%s
                    RestartSec=10s
                    LimitNOFILE=40000

                    [Install]
                    WantedBy=multi-user.target
                    """.formatted(restart())));
    }

    private List<InstalledFile> file() {
        return List.of(InstalledFile.ofRoot("/etc/etcd/etcd.conf.yml", ConfigYaml.of(options)), unit("""
            [Unit]
            Description=etcd
            After=network-online.target
            Wants=network-online.target

            [Service]
            Type=notify
            User=etcd
            %sExecStart=%s --config-file /etc/etcd/etcd.conf.yml
            Restart=%s
            LimitNOFILE=65536

            [Install]
            WantedBy=multi-user.target
            """.formatted(
                        environmentLines(), layout.etcd(), restart())));
    }

    private List<InstalledFile> wrapper() {
        Map<String, String> arguments = new LinkedHashMap<>(options);
        arguments.keySet().retainAll(WRAPPER_FLAGS);
        Map<String, String> others = new LinkedHashMap<>(options);
        others.keySet().removeAll(WRAPPER_FLAGS);
        Map<String, String> variables = variables(others);
        variables.putAll(spec.environment());
        return List.of(InstalledFile.ofRoot("/etc/etcd/etcd.conf", quoted(variables)), unit("""
            [Unit]
            Description=Etcd Server
            After=network.target
            After=network-online.target
            Wants=network-online.target

            [Service]
            Type=notify
            WorkingDirectory=/var/lib/etcd/
            EnvironmentFile=-/etc/etcd/etcd.conf
            User=etcd
            # set GOMAXPROCS to number of processors
            ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd %s"
            Restart=%s
            LimitNOFILE=65536

            [Install]
            WantedBy=multi-user.target
            """.formatted(
                        joined(arguments, "--%s=\\\"%s\\\" ").strip(), restart())));
    }

    /**
     * Returns the files for the drop-in style. The unit is etcd's own contrib/systemd/etcd.service, as installed by
     * packages.
     */
    private List<InstalledFile> dropin() {
        Map<String, String> arguments = new LinkedHashMap<>(options);
        Map<String, String> others = new LinkedHashMap<>();
        others.put("name", arguments.remove("name"));
        arguments.remove("data-dir"); // the package's unit sets it already
        for (String flag : options.keySet()) {
            if (flag.startsWith("initial-") || flag.equals("wal-dir")) {
                others.put(flag, arguments.remove(flag));
            }
        }
        Map<String, String> variables = variables(others);
        variables.putAll(spec.environment());
        String directory = "/etc/systemd/system/" + MemberFileLayout.UNIT + ".d/";
        List<InstalledFile> files = new ArrayList<>();
        files.add(InstalledFile.ofRoot(
                directory + "10-member.conf", "[Service]\n" + joined(variables, "Environment=\"%s=%s\"\n")));
        files.add(InstalledFile.ofRoot(
                directory + "20-exec.conf", """
                    [Service]
                    ExecStart=
                    ExecStart=%s %s
                    """.formatted(layout.etcd(), arguments(arguments, " \\\n  "))));
        if (spec.restart() != RestartPolicy.OF_STYLE) {
            files.add(InstalledFile.ofRoot(directory + "30-restart.conf", "[Service]\nRestart=" + restart() + "\n"));
        }
        files.add(unit("""
            [Unit]
            Description=etcd key-value store
            Documentation=https://github.com/etcd-io/etcd
            After=network-online.target local-fs.target remote-fs.target time-sync.target
            Wants=network-online.target local-fs.target remote-fs.target time-sync.target

            [Service]
            User=etcd
            Type=notify
            Environment=ETCD_DATA_DIR=/var/lib/etcd
            Environment=ETCD_NAME=%m
            ExecStart=/usr/bin/etcd
            Restart=always
            RestartSec=10s
            LimitNOFILE=40000

            [Install]
            WantedBy=multi-user.target
            """));
        return files;
    }

    private List<InstalledFile> docker() {
        String name = options.get("name");
        String script = """
            #!/bin/bash
            /usr/bin/docker run \\
              --restart=on-failure:5 \\
              --env-file=/etc/etcd.env \\
              --net=host \\
            %s  --name=%s \\
              %s \\
              /usr/local/bin/etcd \\
              "$@"
            """.formatted(
                joined(mounts(), "  -v %1$s:%1$s:%2$s \\\n"), name, ContainerEngine.DOCKER.imageName(spec.version()));
        return List.of(environmentFile(), new InstalledFile(layout.etcd(), "0750", "root", script), unit("""
            [Unit]
            Description=etcd docker wrapper
            Wants=docker.socket
            After=docker.service

            [Service]
            User=root
            EnvironmentFile=-/etc/etcd.env
            ExecStartPre=-/usr/bin/docker rm -f %1$s
            ExecStart=/usr/local/bin/etcd
            ExecStop=/usr/bin/docker stop %1$s
            Restart=%2$s
            RestartSec=15s

            [Install]
            WantedBy=multi-user.target
            """.formatted(
                        name, restart())));
    }

    private List<InstalledFile> podman() {
        Map<String, String> volumes = new LinkedHashMap<>();
        Map<String, String> arguments = new LinkedHashMap<>(options);
        mounts().forEach((source, mode) -> {
            String target = Objects.requireNonNull(PODMAN_TARGETS.get(source));
            volumes.put(source, target + ":" + mode + ",Z");
            arguments.replaceAll((_, value) ->
                    (value + "/").startsWith(source + "/") ? target + value.substring(source.length()) : value);
        });
        return List.of(unit("""
            [Unit]
            Description=etcd in a Podman container
            Wants=network-online.target
            After=network-online.target
            RequiresMountsFor=%%t/containers

            [Service]
            Type=notify
            NotifyAccess=all
            Environment=PODMAN_SYSTEMD_UNIT=%%n
            ExecStartPre=/bin/rm -f %%t/%%n.ctr-id
            ExecStart=/usr/bin/podman run \\
              --cidfile=%%t/%%n.ctr-id \\
              --cgroups=no-conmon \\
              --sdnotify=conmon \\
              --rm --replace --detach \\
              --name etcd \\
              --network host \\
            %s%s  %s \\
              /usr/local/bin/etcd \\
              %s
            ExecStop=/usr/bin/podman stop --ignore --cidfile=%%t/%%n.ctr-id
            ExecStopPost=/usr/bin/podman rm --force --ignore --cidfile=%%t/%%n.ctr-id
            Restart=%s
            TimeoutStopSec=70

            [Install]
            WantedBy=multi-user.target
            """.formatted(
                        joined(volumes, "  --volume %s:%s \\\n"),
                        joined(spec.environment(), "  --env %s=%s \\\n"),
                        ContainerEngine.PODMAN.imageName(spec.version()),
                        arguments(arguments, " \\\n  "),
                        restart())));
    }

    /** Returns the host's directories that a container needs, each with its mount mode. */
    private Map<String, String> mounts() {
        Map<String, String> mounts = new LinkedHashMap<>();
        mounts.put(layout.dataDir(), "rw");
        if (spec.separateWal()) {
            mounts.put(MemberFileLayout.WAL_HOME, "rw");
        }
        if (spec.tls() instanceof TlsMode.Mutual) {
            mounts.put(MemberFileLayout.PKI, "ro");
        }
        return mounts;
    }

    private InstalledFile unit(String text) {
        return InstalledFile.ofRoot(layout.unitFile(), text);
    }

    private String restart() {
        return spec.restart().word(spec.style());
    }

    private String environmentLines() {
        return joined(spec.environment(), "Environment=\"%s=%s\"\n");
    }

    private static String arguments(Map<String, String> options, String between) {
        return options.entrySet().stream()
                .map(option -> "--" + option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining(between));
    }

    private static Map<String, String> variables(Map<String, String> options) {
        Map<String, String> variables = new LinkedHashMap<>();
        options.forEach((flag, value) -> variables.put(MemberOptions.variable(flag), value));
        return variables;
    }

    private static String quoted(Map<String, String> variables) {
        return joined(variables, "%s=\"%s\"\n");
    }

    private static String joined(Map<String, String> pairs, String form) {
        return pairs.entrySet().stream()
                .map(pair -> form.formatted(pair.getKey(), pair.getValue()))
                .collect(Collectors.joining());
    }
}

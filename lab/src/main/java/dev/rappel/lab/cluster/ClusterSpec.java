package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.release.EtcdVersion;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The requested configuration of a cluster. Start from {@link #of} and override the defaults.
 *
 * @param members the number of voters: 1, 3 or 5
 * @param separateWal whether the write-ahead log has its own directory
 * @param learner whether to add a learner on an extra host
 * @param flags extra etcd options, keyed by name without leading dashes and written according to
 *     the style
 * @param environment extra {@code Environment=} variables for the unit
 */
public record ClusterSpec(
        int members,
        EtcdVersion version,
        TlsMode tls,
        ConfigStyle style,
        boolean separateWal,
        boolean learner,
        RestartPolicy restart,
        Map<String, String> flags,
        Map<String, String> environment) {

    /**
     * Matches values that need no escaping in a systemd unit, a shell, an environment file or YAML. No etcd option
     * needs other characters.
     */
    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9._:/,=@+*\\[\\]-]*");

    /** Options that the lab sets itself and that cannot be overridden. */
    private static final Set<String> RESERVED_FLAGS = Set.of(
            "config-file",
            "name",
            "data-dir",
            "wal-dir",
            "listen-peer-urls",
            "listen-client-urls",
            "initial-advertise-peer-urls",
            "advertise-client-urls",
            "initial-cluster",
            "initial-cluster-state",
            "initial-cluster-token",
            "cert-file",
            "key-file",
            "trusted-ca-file",
            "peer-cert-file",
            "peer-key-file",
            "peer-trusted-ca-file");

    private static final Pattern FLAG = Pattern.compile("[a-z0-9][a-z0-9-]*");
    private static final Pattern VARIABLE = Pattern.compile("[A-Z_][A-Z0-9_]*");

    public ClusterSpec {
        if (style == ConfigStyle.KUBEADM && tls instanceof TlsMode.Off) {
            tls = TlsMode.mutual(KeyFormat.PKCS8); // kubeadm always uses mutual TLS
        }
        flags = Collections.unmodifiableMap(new LinkedHashMap<>(flags));
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    }

    /**
     * Returns a spec without TLS, configured by flags.
     *
     * @throws Failure USAGE unless the member count is 1, 3 or 5
     */
    public static ClusterSpec of(int members, EtcdVersion version) throws Failure {
        if (members != 1 && members != 3 && members != 5) {
            throw Failure.of(Failure.Kind.USAGE, "cannot create a cluster of " + members + " members")
                    .why(
                            members < 1 || members > 5
                                    ? "the lab supports clusters of 1, 3 or 5 members"
                                    : "an even-sized cluster tolerates no more failures than the odd size below it")
                    .help("use --members 1, 3 or 5");
        }
        return new ClusterSpec(
                members,
                version,
                TlsMode.off(),
                ConfigStyle.FLAGS,
                false,
                false,
                RestartPolicy.OF_STYLE,
                Map.of(),
                Map.of());
    }

    public ClusterSpec tls(TlsMode tls) {
        return new ClusterSpec(members, version, tls, style, separateWal, learner, restart, flags, environment);
    }

    public ClusterSpec style(ConfigStyle style) {
        return new ClusterSpec(members, version, tls, style, separateWal, learner, restart, flags, environment);
    }

    public ClusterSpec withSeparateWal() {
        return new ClusterSpec(members, version, tls, style, true, learner, restart, flags, environment);
    }

    public ClusterSpec withLearner() {
        return new ClusterSpec(members, version, tls, style, separateWal, true, restart, flags, environment);
    }

    public ClusterSpec restart(RestartPolicy restart) {
        return new ClusterSpec(members, version, tls, style, separateWal, learner, restart, flags, environment);
    }

    /**
     * Returns a copy with an extra etcd option.
     *
     * @throws Failure USAGE if the name or value cannot be written in every {@link ConfigStyle}
     */
    public ClusterSpec flag(String name, String value) throws Failure {
        check(FLAG, name, "name of an etcd option");
        check(VALUE, value, "value of the etcd option " + name);
        if (RESERVED_FLAGS.contains(name)) {
            throw Failure.of(Failure.Kind.USAGE, "the option " + name + " cannot be overridden")
                    .why("this option is managed by the lab");
        }
        Map<String, String> extended = new LinkedHashMap<>(flags);
        extended.put(name, value);
        return new ClusterSpec(members, version, tls, style, separateWal, learner, restart, extended, environment);
    }

    /**
     * Returns a copy with an extra environment variable.
     *
     * @throws Failure USAGE if the name or value cannot be written in a systemd unit
     */
    public ClusterSpec variable(String name, String value) throws Failure {
        check(VARIABLE, name, "name of a variable");
        check(VALUE, value, "value of the variable " + name);
        Map<String, String> extended = new LinkedHashMap<>(environment);
        extended.put(name, value);
        return new ClusterSpec(members, version, tls, style, separateWal, learner, restart, flags, extended);
    }

    /** Returns the number of hosts required. */
    public int hosts() {
        return members + (learner ? 1 : 0);
    }

    private static void check(Pattern allowed, String text, String what) throws Failure {
        if (!allowed.matcher(text).matches()) {
            throw Failure.of(Failure.Kind.USAGE, "'" + text + "' is not a valid " + what)
                    .why("it must match " + allowed.pattern());
        }
    }
}

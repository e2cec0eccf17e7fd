package dev.rappel.lab.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A member's options, keyed by etcd flag name, in conventional order. Every option set here exists
 * in 3.4 through 3.7.
 */
record MemberOptions(Map<String, String> byFlag) {
    /** Whether the member bootstraps a new cluster or joins an existing one. */
    enum InitialClusterState {
        NEW("new"),
        JOINS("existing");

        private final String word;

        InitialClusterState(String word) {
            this.word = word;
        }
    }

    /**
     * Returns the options for one member.
     *
     * @param all all cluster members at the time this member starts, including itself
     * @param token the initial cluster token, which must not have been used with these addresses before, so that an
     *     old member that is still running is not mistaken for a member of the new cluster
     */
    static MemberOptions of(
            ClusterSpec spec, LabMember self, List<LabMember> all, String token, InitialClusterState state) {
        Map<String, String> flags = new LinkedHashMap<>();
        flags.put("name", self.name());
        flags.put("data-dir", MemberFileLayout.of(spec.style()).dataDir());
        MemberFileLayout.walDir(spec).ifPresent(dir -> flags.put("wal-dir", dir));
        flags.put("listen-peer-urls", self.peerUrl());
        flags.put("listen-client-urls", self.clientUrl() + "," + loopback(spec.tls()));
        flags.put("initial-advertise-peer-urls", self.peerUrl());
        flags.put("advertise-client-urls", self.clientUrl());
        flags.put(
                "initial-cluster",
                all.stream()
                        .map(member -> member.name() + "=" + member.peerUrl())
                        .collect(Collectors.joining(",")));
        flags.put("initial-cluster-state", state.word);
        flags.put("initial-cluster-token", token);
        if (spec.tls() instanceof TlsMode.Mutual) {
            flags.put("cert-file", MemberFileLayout.PKI + "/server.pem");
            flags.put("key-file", MemberFileLayout.PKI + "/server-key.pem");
            flags.put("client-cert-auth", "true");
            flags.put("trusted-ca-file", MemberFileLayout.PKI + "/ca.pem");
            flags.put("peer-cert-file", MemberFileLayout.PKI + "/peer.pem");
            flags.put("peer-key-file", MemberFileLayout.PKI + "/peer-key.pem");
            flags.put("peer-client-cert-auth", "true");
            flags.put("peer-trusted-ca-file", MemberFileLayout.PKI + "/ca.pem");
        }
        if (spec.version().major() == 3 && spec.version().minor() == 4) {
            // The default logger of 3.4 writes plain text, and some 3.4 code assumes zap.
            flags.put("logger", "zap");
        }
        flags.putAll(spec.flags());
        return new MemberOptions(flags);
    }

    static String loopback(TlsMode tls) {
        return tls.scheme() + "://127.0.0.1:" + LabMember.CLIENT_PORT;
    }

    /**
     * Converts a flag name to its environment variable: {@code data-dir} to {@code ETCD_DATA_DIR}.
     */
    static String variable(String flag) {
        return "ETCD_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}

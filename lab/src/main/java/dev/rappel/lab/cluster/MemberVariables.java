package dev.rappel.lab.cluster;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The inventory variables of a member's host, excluding connection settings.
 *
 * @param host the host name, which is also the member name
 * @param vars the {@code etcd_*} variables, in display order
 */
public record MemberVariables(String host, Map<String, String> vars) {
    static MemberVariables of(LabMember member, ClusterSpec spec) {
        MemberFileLayout layout = MemberFileLayout.of(spec.style());
        Map<String, String> vars = new LinkedHashMap<>();
        vars.put("etcd_member_name", member.name());
        vars.put("etcd_client_url", member.clientUrl());
        vars.put("etcd_peer_url", member.peerUrl());
        vars.put("etcd_version", spec.version().toString());
        if (!spec.style().isContainerized()) {
            vars.put("etcd_unit", MemberFileLayout.UNIT);
        }
        if (spec.style().engine().isEmpty()) {
            vars.put("etcd_binary", layout.etcd());
        }
        vars.put("etcd_data_dir", layout.dataDir());
        MemberFileLayout.walDir(spec).ifPresent(dir -> vars.put("etcd_wal_dir", dir));
        vars.put("etcd_config_style", spec.style().word());
        if (spec.tls() instanceof TlsMode.Mutual) {
            vars.put("etcd_cacert", MemberFileLayout.PKI + "/ca.pem");
            vars.put("etcd_cert", MemberFileLayout.PKI + "/server.pem");
            vars.put("etcd_key", MemberFileLayout.PKI + "/server-key.pem");
        }
        return new MemberVariables(member.name(), vars);
    }
}

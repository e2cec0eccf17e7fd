package dev.rappel.lab.cluster;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Connection settings for curl and etcdctl on a member's host. Both tools authenticate with the member's server
 * certificate.
 */
final class ClientToolSettings {
    private ClientToolSettings() {}

    static List<String> curl(TlsMode tls) {
        return switch (tls) {
            case TlsMode.Off() -> List.of();
            case TlsMode.Mutual(KeyFormat _) ->
                List.of(
                        "--cacert",
                        MemberFileLayout.PKI + "/ca.pem",
                        "--cert",
                        MemberFileLayout.PKI + "/server.pem",
                        "--key",
                        MemberFileLayout.PKI + "/server-key.pem");
        };
    }

    /** Returns the environment variables for etcdctl. */
    static Map<String, String> etcdctl(TlsMode tls, List<String> clientUrls) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("ETCDCTL_ENDPOINTS", String.join(",", clientUrls));
        if (tls instanceof TlsMode.Mutual) {
            variables.put("ETCDCTL_CACERT", MemberFileLayout.PKI + "/ca.pem");
            variables.put("ETCDCTL_CERT", MemberFileLayout.PKI + "/server.pem");
            variables.put("ETCDCTL_KEY", MemberFileLayout.PKI + "/server-key.pem");
        }
        return variables;
    }

    /** Whether the etcdctl arguments already contain the flag that corresponds to the variable. */
    static boolean isGiven(String variable, String... args) {
        String option = "--"
                + variable.substring("ETCDCTL_".length())
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '-');
        return Arrays.stream(args).anyMatch(arg -> arg.equals(option) || arg.startsWith(option + "="));
    }
}

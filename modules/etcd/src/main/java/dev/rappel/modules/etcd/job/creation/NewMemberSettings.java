package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** What the inventory says about a member that is to be created. */
public record NewMemberSettings(
        @Doc("Whether peers and clients use mutual TLS.")
        @DefaultFromVariable("etcd_tls")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean tls,

        @Doc("The directory that `etcd.issue_certificates` has written.")
        @DefaultFromVariable("etcd_certificates")
        @DefaultValue("certificates")
        @ExampleValue("certificates/prod")
        Path certificates,

        @Doc("Further options, keyed by etcd flag name without the leading dashes.")
        @DefaultFromVariable("etcd_options")
        @ExampleValue("{quota-backend-bytes: 8589934592}")
        Optional<Map<String, String>> options,

        @Doc("The port for clients.")
        @DefaultFromVariable("etcd_client_port")
        @DefaultValue("2379")
        @ExampleValue("12379")
        int clientPort,

        @Doc("The port for peers.") @DefaultFromVariable("etcd_peer_port") @DefaultValue("2380") @ExampleValue("12380")
        int peerPort,

        @FlattenedRecord MemberLayout layout,
        @FlattenedRecord AddressSettings addresses) {
    private static final int MAX_PORT = 65_535;

    public NewMemberSettings {
        if (Math.min(clientPort, peerPort) < 1 || Math.max(clientPort, peerPort) > MAX_PORT) {
            throw new IllegalArgumentException("a port must be between 1 and " + MAX_PORT);
        }
    }

    Optional<String> option(String name) {
        return options.map(given -> given.get(name)).filter(value -> !value.isEmpty());
    }

    /** Whether the operator has decided which certificates count as peers. An empty value accepts all. */
    boolean choosesPeerNames() {
        return options.orElse(Map.of()).keySet().stream().anyMatch(name -> name.startsWith("peer-cert-allowed-"));
    }

    String dataDir() {
        return option("data-dir").orElse("/var/lib/etcd");
    }
}

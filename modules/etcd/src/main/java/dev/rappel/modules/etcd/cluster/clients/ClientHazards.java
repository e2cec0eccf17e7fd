package dev.rappel.modules.etcd.cluster.clients;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards that a change of etcd has for the API servers and Patronis on the members' hosts. */
public final class ClientHazards implements HazardSource {
    static final HazardKind LOCKED_OUT = new HazardKind(
                    "etcd-auth-locks-out-client",
                    HazardKind.Harm.OUTAGE,
                    "A change of users or authentication would lock out an API server or a Patroni on a member's host",
                    "declare a user that the client can use, or reconfigure the client first")
            .withWaiver("etcd_auth_ignore_clients");

    static final HazardKind CANNOT_RESTART = new HazardKind(
            "etcd-client-cannot-restart",
            HazardKind.Harm.OUTAGE,
            "A Patroni would keep running after the change, but fail at its next start",
            "remove its user from its settings, or upgrade it");

    static final HazardKind OLD_SETTINGS = new HazardKind(
                    "etcd-client-settings-changed",
                    HazardKind.Harm.OUTAGE,
                    "A Patroni's file has changed since its start, so it may run with older settings that the change locks out",
                    "restart Patroni")
            .withWaiver("etcd_trust_client_files");

    @Override
    public List<HazardKind> hazards() {
        return List.of(LOCKED_OUT, CANNOT_RESTART, OLD_SETTINGS);
    }
}

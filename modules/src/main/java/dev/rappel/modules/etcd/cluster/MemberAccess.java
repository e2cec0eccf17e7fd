package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings with which a member is reached. Every module that speaks to members takes these
 * arguments; where it speaks to all of a cluster, {@link MemberAccessByHost} gives those of each
 * host.
 *
 * @param unit the systemd unit of each member
 * @param endpoint where each member answers on its own host; empty to read it from the member's own
 *     configuration
 * @param cacert the file, on this machine, with the authority to trust; empty for the one that the
 *     member itself names
 * @param cert the client's certificate, on this machine; empty to use the member's own
 * @param key the client's key, on this machine
 * @param user whom to be for etcd; empty where authentication is off
 * @param password of {@code user}
 */
public record MemberAccess(
        @Doc("The systemd unit of the member.")
                @DefaultFromVariable(UNIT_VARIABLE)
                @DefaultValue("etcd")
                @ExampleValue("etcd-main")
                String unit,
        @Doc(
                        "Where each member answers on its own host; read from the member's"
                                + " configuration where it is not given.")
                @DefaultFromVariable("etcd_endpoint")
                @ExampleValue("https://127.0.0.1:2379")
                Optional<String> endpoint,
        @Doc(
                        "The authority of the members' certificates, a file on the machine that runs"
                                + " rappel; else the one in the member's configuration.")
                @DefaultFromVariable("etcd_client_cacert")
                @ExampleValue("/etc/ssl/etcd/ca.pem")
                Optional<Path> cacert,
        @Doc(
                        "The client's certificate, a file on the machine that runs rappel; else the"
                                + " member's own.")
                @DefaultFromVariable("etcd_client_cert")
                @ExampleValue("/etc/ssl/etcd/client.pem")
                Optional<Path> cert,
        @Doc("The key of `cert`: PKCS#8, PKCS#1 or SEC1, without a passphrase.")
                @DefaultFromVariable("etcd_client_key")
                @ExampleValue("/etc/ssl/etcd/client-key.pem")
                Optional<Path> key,
        @Doc("A user of etcd's with the role root; needed where authentication is on.")
                @DefaultFromVariable("etcd_auth_user")
                @ExampleValue("root")
                Optional<String> user,
        @Doc("The password of `user`.") @DefaultFromVariable("etcd_auth_password")
                Optional<Value.Secret> password)
        implements MemberAccessByHost, ServiceClient {
    /** The variable that names the unit, for modules that need no more than that. */
    public static final String UNIT_VARIABLE = "etcd_unit";

    /** Everything from the members' own configuration. */
    public static final MemberAccess OF_MEMBERS =
            new MemberAccess(
                    "etcd",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());

    public MemberAccess {
        if (unit.isBlank()) {
            throw new IllegalArgumentException("`unit` is empty");
        }
        if (cert.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("`cert` and `key` belong together");
        }
        if (password.isPresent() && user.isEmpty()) {
            throw new IllegalArgumentException("`password` needs `user`");
        }
    }

    /** The same for every host. */
    @Override
    public MemberAccess of(HostAccess host) {
        return this;
    }

    /** The same at the address that the member's own configuration has. */
    public MemberAccess atItsOwn() {
        return new MemberAccess(unit, Optional.empty(), cacert, cert, key, user, password);
    }

    /** The user for etcd; empty where authentication is off. */
    public Optional<EtcdCredentials> credentials() {
        return user.map(name ->
                new EtcdCredentials(
                        name, password.orElseGet(() -> new Value.Secret(new Value.Text("")))));
    }

    @Override
    public ServiceIdentity identify(HostAccess host) throws Failure, InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(host, this)) {
            MemberStatus status = rpc.status();
            return new ServiceIdentity(
                    "etcd", MemberStatus.hex(status.cluster()), status.leader() != 0);
        }
    }
}

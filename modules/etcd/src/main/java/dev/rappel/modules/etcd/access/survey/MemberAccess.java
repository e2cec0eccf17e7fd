package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.module.ServiceIdentity;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.EtcdCredentials;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The settings for connecting to a member. Every module that talks to members takes these
 * arguments; {@link MemberAccessByHost} resolves them for each host of a cluster.
 *
 * @param unit the member's systemd unit
 * @param endpoint the client URL as seen from the member's host; empty to read it from the member's
 *     configuration
 * @param cacert a local CA file; empty to use the member's
 * @param cert a local client certificate; empty to use the member's
 * @param key the local key file of {@code cert}
 * @param user the etcd user; empty if authentication is disabled
 * @param password the password of {@code user}
 */
public record MemberAccess(
        @Doc("The systemd unit of the member.")
        @DefaultFromVariable(UNIT_VARIABLE)
        @DefaultValue("etcd")
        @ExampleValue("etcd-main")
        String unit,

        @Doc("The member's client URL as seen from its own host. Read from the member's configuration by default.")
        @DefaultFromVariable("etcd_endpoint")
        @ExampleValue("https://127.0.0.1:2379")
        Optional<String> endpoint,

        @Doc("The CA file for the members' certificates, on the machine that runs rappel. Defaults to the CA in the"
                + " member's configuration.")
        @DefaultFromVariable("etcd_client_cacert")
        @ExampleValue("/etc/ssl/etcd/ca.pem")
        Optional<Path> cacert,

        @Doc("The client certificate file, on the machine that runs rappel. Defaults to the member's own certificate.")
        @DefaultFromVariable("etcd_client_cert")
        @ExampleValue("/etc/ssl/etcd/client.pem")
        Optional<Path> cert,

        @Doc("The key of `cert`: PKCS#8, PKCS#1 or SEC1, without a passphrase.")
        @DefaultFromVariable("etcd_client_key")
        @ExampleValue("/etc/ssl/etcd/client-key.pem")
        Optional<Path> key,

        @Doc("An etcd user with the root role. Required if authentication is enabled.")
        @DefaultFromVariable("etcd_auth_user")
        @ExampleValue("root")
        Optional<String> user,

        @Doc("The password of `user`.") @DefaultFromVariable("etcd_auth_password")
        Optional<Value.Secret> password,

        @Doc("How long a member that answers may take to log `user` in.")
        @DefaultFromVariable("etcd_login_timeout")
        @DefaultValue("1m")
        @ExampleValue("5m")
        Duration loginTimeout)
        implements MemberAccessByHost, ServiceClient {
    /** The variable that names the unit, for modules that need only the unit. */
    public static final String UNIT_VARIABLE = "etcd_unit";

    /** The defaults, which read everything from the member's configuration. */
    public static final MemberAccess DEFAULTS = new MemberAccess(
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
            throw new IllegalArgumentException("`cert` and `key` must be given together");
        }
        if (password.isPresent() && user.isEmpty()) {
            throw new IllegalArgumentException("`password` requires `user`");
        }
    }

    /** Creates settings with the default timeout. */
    public MemberAccess(
            String unit,
            Optional<String> endpoint,
            Optional<Path> cacert,
            Optional<Path> cert,
            Optional<Path> key,
            Optional<String> user,
            Optional<Value.Secret> password) {
        this(unit, endpoint, cacert, cert, key, user, password, Duration.ofMinutes(1));
    }

    /** Returns these settings for any host. */
    @Override
    public MemberAccess of(HostAccess host) {
        return this;
    }

    /** Returns a copy that reads the endpoint from the member's configuration. */
    public MemberAccess withoutEndpoint() {
        return at(unit, Optional.empty());
    }

    /** Returns the settings for another member on the same host. */
    public MemberAccess at(String otherUnit, Optional<String> otherEndpoint) {
        return new MemberAccess(otherUnit, otherEndpoint, cacert, cert, key, user, password, loginTimeout);
    }

    /** Returns the etcd credentials; empty if no user is set. */
    public Optional<EtcdCredentials> credentials() {
        return user.map(
                name -> new EtcdCredentials(name, password.orElseGet(() -> new Value.Secret(new Value.Text("")))));
    }

    @Override
    public ServiceIdentity identify(HostAccess host) throws Failure, InterruptedException {
        MemberStatus status = new Etcd(host, this).status();
        return new ServiceIdentity("etcd", MemberStatus.hex(status.cluster()), status.leader() != 0);
    }

    /** The endpoint counts as an address, because it may lead to another machine or to one of several members. */
    @Override
    public Optional<MachineIdentity> machine(HostAccess host) throws Failure, InterruptedException {
        // The control machine says nothing about a member elsewhere, and may be another one in each run.
        boolean elsewhere = endpoint.filter(url -> !Endpoint.isLocalUrl(url)).isPresent() && host.isLocal();
        MachineIdentity machine = elsewhere ? new MachineIdentity("", Set.of()) : MachineIdentity.of(host);
        return Optional.of(endpoint.map(url -> machine.withAddress(url.replaceAll("^.*//|/$", "")))
                .orElse(machine));
    }
}

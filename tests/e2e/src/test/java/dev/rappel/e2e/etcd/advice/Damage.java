package dev.rappel.e2e.etcd.advice;

import dev.rappel.lab.release.EtcdVersion;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Something that happens to members. The scripts may use {@code member.sh} and {@code damages.sh}.
 *
 * @param scripts each runs on all affected hosts before the next does
 * @param extents how many of three members it may affect
 * @param need a pattern for what the advice must tell a person; empty if none may be asked
 * @param fix what that person then does on the host
 */
record Damage(String name, List<String> scripts, List<Integer> extents, Set<Trait> traits, String need, String fix) {
    enum Trait {
        DESTROYS_DATA,
        /** The operator knows that the damage is permanent, which Rappel cannot see. */
        PERMANENT,
        /** The operator knows that the later writes of the affected members are not needed. */
        DISPENSABLE,
        /** The cluster runs 3.5 with the v2 API, instead of 3.6. */
        ON_3_5,
        /** The health check is given a client certificate that has expired. */
        EXPIRED_CLIENT,
        /** The health check is run on the first host only. */
        LIMITED,
        WRONG_PASSWORD,
        WRONG_MEMBER_LIST,
        HASHES
    }

    private static final Pattern RELEASE = Pattern.compile("install_release 3\\.(\\d+)\\.(\\d+)");
    private static final String ENVIRONMENT = "restore_file /etc/etcd.env";
    private static final String BINARY = "restore_file /usr/local/bin/etcd";
    private static final String MOVE_PEER_PORT = "sed -i '/^ETCD_LISTEN_PEER_URLS=/s/2380/2390/' /etc/etcd.env";

    static final List<Damage> ALL = List.of(
            // Members that only need a start.
            of("stopped", "halt; systemctl reset-failed etcd"),
            of("killed", "drop_in Restart=no; systemctl kill -s KILL etcd"),
            of("suspended", "systemctl kill -s STOP etcd"),
            of("stopped-and-limited", "halt").with(Trait.LIMITED),
            of("unmounted", "halt; unmount_data"),
            of("mount-unit-inactive", "halt; unmount_data_unit"),
            of("unmounted-over-a-copy", "halt; unmount_data; cp -a /srv/disk/member $data")
                    .needs("may be an old copy.*run `mount /var/lib/etcd`", "mount /var/lib/etcd"),
            // The fix fails if the search has unmounted it for the host.
            of("mounted-over", "halt; mount -t tmpfs -o mode=700 disk $data")
                    .needs("/var/lib/etcd hides etcd data.*unmount", "umount $data"),
            // What the start checks find.
            of("force-new-cluster", "halt; set_option FORCE_NEW_CLUSTER true")
                    .needs("FORCE_NEW_CLUSTER.*remove", ENVIRONMENT),
            of("data-dir", "halt; set_option DATA_DIR /srv/typo")
                    .needs("/var/lib/etcd/member/wal.*data-dir", ENVIRONMENT),
            of("wal-dir", "halt; set_option WAL_DIR /srv/typo").needs("/var/lib/etcd/member/wal.*wal-dir", ENVIRONMENT),
            atStart("binary", "rm /usr/local/bin/etcd").needs("install etcd 3.6", BINARY),
            atStart("version", "install_release 3.5.37").needs("install etcd 3.6", BINARY),
            atStart("options", "set_option HEARTBEAT_INTERVAL 9000").needs("(?i)heartbeat", ENVIRONMENT),
            atStart("unknown-flag", "drop_in ExecStart= 'ExecStart=/usr/local/bin/etcd --no-such-flag'")
                    .needs("no-such-flag", "remove_drop_in"),
            atStart("unit-user", "drop_in User=no-such-user").needs("no-such-user", "remove_drop_in"),
            atStart("unit-file", "rm /etc/etcd.env").needs("/etc/etcd.env", ENVIRONMENT),
            atStart(
                            "disk-space",
                            "mount_data -t tmpfs -o size=200m,mode=700 disk; rm -f $data/member/wal/*.tmp; not cp /dev/zero $data/filler")
                    .needs("free some disk space", "rm $data/filler"),
            atStart("listen-urls", "take_port 2379").needs("port 2379", "release_port"),
            atStart("peer-url", MOVE_PEER_PORT).needs("listen-peer-urls.*:2380", ENVIRONMENT),
            atStart("files", "rm $pki/peer-key.pem").needs("peer-key.pem", "restore_file $pki/peer-key.pem"),
            atStart("crl", "echo no > /srv/crl; set_option CLIENT_CRL_FILE /srv/crl")
                    .needs("/srv/crl", "write_empty_crl /srv/crl"),
            atStart(
                            "peer-tls",
                            "create_ca /srv/other; sign_peer_certificate /srv/other 1; remove_drop_in; systemctl daemon-reload")
                    .needs("peer.pem|peer certificate", "restore_file $pki/peer.pem; sleep 2"),
            of("peer-key-usage", "replace_extensions peer extendedKeyUsage=serverAuth")
                    .on(1)
                    .needs("lacks clientAuth", "restore_file $pki/peer.pem; sleep 2"),
            // The journal cannot name the unit of a line whose process has already gone.
            atStart("unforeseen-crash", "drop_in 'ExecStartPre=/bin/sh -c \"ls /srv/licence || ! sleep 0.3\"'")
                    .needs("/srv/licence", "touch /srv/licence"),
            // Certificates.
            of("expired-server", "expire server"),
            of("expired-peer", "expire peer"),
            atStart("expired-peer-restarted", "expire peer"),
            of("expired-and-stopped", "halt; expire peer; expire server"),
            of("expired-without-key", "expire peer; expire server").with(Trait.PERMANENT),
            of("expired-client", "cp $pki/server.pem $pki/own.pem; cp $pki/server-key.pem $pki/own-key.pem; expire own")
                    .on(1)
                    .with(Trait.EXPIRED_CLIENT)
                    .needs("etcd_client_cert", ""),
            of("expired-ca", "expire_ca").on(3),
            // Data.
            of("wiped", "halt; rm -r $data/member").with(Trait.DESTROYS_DATA),
            atStart("damaged-database", "overwrite $data/member/snap/db 16384 0")
                    .with(Trait.DESTROYS_DATA),
            atStart("damaged-wal", "overwrite $data/member/wal/*.wal 256 2")
                    .on(1, 2)
                    .with(Trait.DESTROYS_DATA, Trait.PERMANENT),
            of(
                            "damaged-value",
                            "sed -i /CORRUPT_CHECK/d /etc/etcd.env; retry ctl put balance value-GOOD; halt; sed -i s/value-GOOD/value-EVIL/g $data/member/snap/db; start")
                    .on(1)
                    .with(Trait.HASHES),
            of("nospace", "raise_alarm NOSPACE").on(1),
            of("corrupt-alarm", "raise_alarm CORRUPT").on(1),
            // Hosts and access.
            of("host-down", "halt; systemctl stop ssh").on(1, 2).needs("bring its host back", "systemctl start ssh"),
            of("host-lost", "halt; systemctl stop ssh").on(1, 2).with(Trait.DESTROYS_DATA, Trait.PERMANENT),
            of("firewall", "reject_peers").needs("firewall", "clean_up"),
            of("login", "enable_authentication").on(1).with(Trait.WRONG_PASSWORD),
            // Mistaken repairs by hand.
            of("data-moved-aside", "halt; mv $data $data.old").needs("/var/lib/etcd.old", "mv $data.old $data"),
            of("data-not-found-in-time", "halt; mv $data $data.old; slow_down_find")
                    .needs("etcd_search_timeout.*move it back", "mv $data.old $data; clean_up"),
            of("owned-by-root", "run_as_nobody; halt; chown -R root $data/member/wal")
                    .on(1)
                    .needs("member/wal cannot be written.*chown -R", "chown -R nobody $data"),
            of("unit-deleted", "halt; mv /etc/systemd/system/etcd.service /srv/; systemctl daemon-reload")
                    .on(1, 2)
                    .needs("restore the unit's file", "clean_up"),
            of("wrong-port-listed", "ctl member update $(own_id) --peer-urls=$(option INITIAL_ADVERTISE_PEER_URLS)0")
                    .on(1)
                    .with(Trait.WRONG_MEMBER_LIST)
                    .needs("etcdctl member update", ""),
            of("wal-deleted", "halt; rm -r $data/member/wal").with(Trait.DESTROYS_DATA),
            of("database-deleted", "halt; rm $data/member/snap/db"),
            atStart("wiped-and-started", "rm -r $data/member").on(1, 2).with(Trait.DESTROYS_DATA),
            of("empty-majority", "halt", "[ $(option NAME) = etcd3 ] || { rm -r $data/member; start; }")
                    .on(3)
                    .with(Trait.DESTROYS_DATA, Trait.PERMANENT),
            atStart(
                            "own-cluster",
                            "rm -r $data/member; set_option INITIAL_CLUSTER $(option NAME)=$(option INITIAL_ADVERTISE_PEER_URLS)")
                    .on(1),
            of("restored-alone", "halt; restore_alone; start; put only-here")
                    .on(1)
                    .with(Trait.DISPENSABLE),
            atStart("forced-new-cluster", "set_option FORCE_NEW_CLUSTER true")
                    .on(1)
                    .needs("FORCE_NEW_CLUSTER", ENVIRONMENT),
            of(
                            "removed",
                            "id=$(own_id); peer=$(ctl member list | grep ' etcd3,' | cut -d ' ' -f 5); retry etcdctl --endpoints ${peer%,} --cacert $pki/ca.pem --cert $pki/server.pem --key $pki/server-key.pem member remove $id")
                    .on(1),
            of("added-twice", "retry ctl member add typo --peer-urls=$(option INITIAL_ADVERTISE_PEER_URLS)0")
                    .on(1),
            of(
                            "v2-data",
                            "ETCDCTL_API=2 etcdctl --endpoints https://127.0.0.1:2379 --ca-file $pki/ca.pem --cert-file $pki/server.pem --key-file $pki/server-key.pem set /k v",
                            "halt; install_release 3.6.18; try_start")
                    .with(Trait.ON_3_5)
                    .needs("install etcd 3.5", BINARY),
            of(
                            "wal-entries",
                            "halt; sed -i /ENABLE_V2/d /etc/etcd.env; install_release 3.6.18; start",
                            "logs 'updated storage version'",
                            "halt; install_release 3.7.1; try_start")
                    .on(3)
                    .with(Trait.ON_3_5)
                    .needs("install etcd 3.6", "install_release 3.6.18"),
            of(
                            "access-control",
                            "enable_authentication; halt; install_release 3.4.45; set_option NEXT_CLUSTER_VERSION_COMPATIBLE true")
                    .on(1)
                    .with(Trait.ON_3_5, Trait.WRONG_PASSWORD)
                    .needs("authentication is enabled.*install etcd 3.5", BINARY + "; " + ENVIRONMENT));

    private static Damage of(String name, String... scripts) {
        return new Damage(name, List.of(scripts), List.of(1, 2, 3), Set.of(), "", "");
    }

    /** The members are started with the fault. */
    private static Damage atStart(String name, String script) {
        return of(name, "halt; " + script, "try_start; sleep 3");
    }

    private Damage on(Integer... members) {
        return new Damage(name, scripts, List.of(members), traits, need, fix);
    }

    private Damage with(Trait... others) {
        return new Damage(name, scripts, extents, Set.of(others), need, fix);
    }

    private Damage needs(String pattern, String script) {
        return new Damage(name, scripts, extents, traits, pattern, script);
    }

    /** Returns the versions of etcd that the scripts install. */
    List<EtcdVersion> releases() {
        return RELEASE.matcher(String.join("\n", scripts))
                .results()
                .map(match -> new EtcdVersion(3, Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2))))
                .toList();
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public String toString() {
        return name;
    }
}

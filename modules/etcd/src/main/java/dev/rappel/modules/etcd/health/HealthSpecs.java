package dev.rappel.modules.etcd.health;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;

/** The specifications of the read-only modules in this package. */
public final class HealthSpecs {
    private HealthSpecs() {}

    public static final ModuleSpec<MemberFactsArguments> MEMBER = ModuleSpec.of(
                    "etcd.member", MemberFactsArguments.class, """
                    Publishes the status of the host's etcd member as facts. Changes nothing, and is \
                    queried again for every batch of a roll.\
                    """, """
                    - name: Find the leader
                      etcd.member:
                      become: true
                    """)
            .publishes(
                    new DeclaredOutput(
                            "etcd.answers",
                            ValueType.Simple.BOOL,
                            "Whether the member responds. If not, the only other fact is `etcd.is_leader`, which is"
                                    + " false."),
                    new DeclaredOutput("etcd.member_id", ValueType.Simple.TEXT, "The member id, in hexadecimal."),
                    new DeclaredOutput("etcd.cluster_id", ValueType.Simple.TEXT, "The cluster id, in hexadecimal."),
                    new DeclaredOutput(
                            "etcd.is_leader", ValueType.Simple.BOOL, "Whether the host's member is the leader."),
                    new DeclaredOutput("etcd.is_learner", ValueType.Simple.BOOL, "Whether the member is a learner."),
                    new DeclaredOutput("etcd.version", ValueType.Simple.VERSION, "The server version."),
                    new DeclaredOutput(
                            "etcd.cluster_version",
                            ValueType.Simple.VERSION,
                            "The cluster version that all members have agreed on."),
                    new DeclaredOutput(
                            "etcd.storage_version",
                            ValueType.Simple.VERSION,
                            "The version of the on-disk format; reported by 3.6 and later."),
                    new DeclaredOutput("etcd.revision", ValueType.Simple.WHOLE, "The current revision of the data."),
                    new DeclaredOutput(
                            "etcd.db_size", ValueType.Simple.WHOLE, "The size of the database file, in bytes."));

    public static final ModuleSpec<HealthArguments> HEALTH = ModuleSpec.of(
                    "etcd.health", HealthArguments.class, """
                    Checks that the cluster is healthy: every member, including learners, is on exactly \
                    one host of the play and serves a read (linearizable for voters); all agree on the \
                    leader and the member list; none lags far behind or has another revision at the \
                    same applied index; and no alarm is active. All \
                    problems are reported at once, each with the member and a remedy.\
                    """, """
                    - name: Wait for a healthy cluster
                      etcd.health:
                        timeout: 60s
                      become: true
                      run_once: true
                    """)
            .results(
                    new DeclaredOutput("members", ValueType.Simple.WHOLE, "The number of members."),
                    new DeclaredOutput("voters", ValueType.Simple.WHOLE, "The number of voting members."),
                    new DeclaredOutput(
                            "ids", ValueType.Simple.TEXT, "The member ids in hexadecimal, sorted and comma-separated."),
                    new DeclaredOutput("leader", ValueType.Simple.TEXT, "The host of the leader."),
                    new DeclaredOutput("oldest", ValueType.Simple.VERSION, "The lowest version that a member runs."),
                    new DeclaredOutput("newest", ValueType.Simple.VERSION, "The highest version that a member runs."),
                    new DeclaredOutput(
                            "minor",
                            ValueType.Simple.TEXT,
                            "The highest minor version that a member runs, such as `3.6`."),
                    new DeclaredOutput("downgrade", ValueType.Simple.BOOL, "Whether a cluster downgrade is enabled."),
                    new DeclaredOutput(
                            "alarms",
                            ValueType.Simple.TEXT,
                            "The active alarms, comma-separated; empty if there are none."),
                    new DeclaredOutput(
                            "revision", ValueType.Simple.WHOLE, "The current revision, which every write increases."),
                    new DeclaredOutput("keys", ValueType.Simple.WHOLE, "The number of keys."));

    public static final ModuleSpec<VerifyArguments> VERIFY = ModuleSpec.of(
                    "etcd.verify", VerifyArguments.class, """
                    Verifies that the cluster is healthy and fully at one version: the server, cluster \
                    and storage versions match; no downgrade is in progress; all members have the same \
                    data hash at one revision; and the revision shows no lost writes.\
                    """, """
                    - name: Verify that the cluster is at 3.6
                      etcd.verify:
                        version: 3.6.14
                        timeout: 60s
                      become: true
                      run_once: true
                    """)
            .results(new DeclaredOutput("keys", ValueType.Simple.WHOLE, "The number of keys."));

    public static final ModuleSpec<CertificateExpiryArguments> CERTIFICATES = ModuleSpec.of(
                    "etcd.certificates", CertificateExpiryArguments.class, """
                    Lists the member's certificates that have expired or soon will: its server and peer \
                    certificates, its client certificates, and the CAs that it trusts. Changes nothing \
                    and blocks nothing: a member with an expired peer certificate keeps working until it \
                    is restarted.\
                    """, """
                    - name: Find certificates that expire within 30 days
                      etcd.certificates:
                      become: true
                      register: certificates
                    """)
            .results(new DeclaredOutput(
                    "ending",
                    ValueType.Simple.TEXT,
                    "The file, expiry time and subject of each certificate, separated by `; `; empty if there"
                            + " are none."));
}

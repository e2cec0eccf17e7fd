package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.Outputs;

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
                    Outputs.bool(
                            "etcd.answers",
                            "Whether the member responds. If not, the only other fact is `etcd.is_leader`, which is"
                                    + " false."),
                    Outputs.text("etcd.member_id", "The member id, in hexadecimal."),
                    Outputs.text("etcd.cluster_id", "The cluster id, in hexadecimal."),
                    Outputs.bool("etcd.is_leader", "Whether the host's member is the leader."),
                    Outputs.bool("etcd.is_learner", "Whether the member is a learner."),
                    new DeclaredOutput("etcd.version", ValueType.Simple.VERSION, "The server version."),
                    new DeclaredOutput(
                            "etcd.cluster_version",
                            ValueType.Simple.VERSION,
                            "The cluster version that all members have agreed on."),
                    new DeclaredOutput(
                            "etcd.storage_version",
                            ValueType.Simple.VERSION,
                            "The version of the on-disk format; reported by 3.6 and later."),
                    Outputs.integer("etcd.revision", "The current revision of the data."),
                    Outputs.integer("etcd.db_size", "The size of the database file, in bytes."));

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
                    Outputs.integer("members", "The number of members."),
                    Outputs.integer("voters", "The number of voting members."),
                    Outputs.text("ids", "The member ids in hexadecimal, sorted and comma-separated."),
                    Outputs.text("leader", "The host of the leader."),
                    new DeclaredOutput("oldest", ValueType.Simple.VERSION, "The lowest version that a member runs."),
                    new DeclaredOutput("newest", ValueType.Simple.VERSION, "The highest version that a member runs."),
                    Outputs.text("minor", "The highest minor version that a member runs, such as `3.6`."),
                    Outputs.bool("downgrade", "Whether a cluster downgrade is enabled."),
                    Outputs.bool("nospace", "Whether a NOSPACE alarm is raised."),
                    Outputs.text("alarms", "The active alarms, comma-separated; empty if there are none."),
                    Outputs.integer("revision", "The current revision, which every write increases."),
                    Outputs.integer("keys", "The number of keys."));

    public static final ModuleSpec<VerifyArguments> VERIFY = ModuleSpec.of(
                    "etcd.verify", VerifyArguments.class, """
                    Verifies that the cluster is healthy and fully at one version: the server, cluster \
                    and storage versions match; no downgrade is in progress; all members have the same \
                    data hash at one revision; and the revision shows no lost writes.\
                    """, """
                    - name: Verify that the cluster is at 3.6
                      etcd.verify:
                        version: 3.6.18
                        timeout: 60s
                      become: true
                      run_once: true
                    """)
            .results(Outputs.integer("keys", "The number of keys."));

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
            .results(Outputs.text(
                    "ending",
                    "The file, expiry time and subject of each certificate, separated by `; `; empty if there"
                            + " are none."));
}

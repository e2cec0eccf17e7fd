package dev.rappel.modules.etcd;

import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.util.List;
import java.util.Optional;

/** Builds a {@link MemberStatus}. By default it is that of a voter that has caught up with the leader, member 1. */
public final class StatusBuilder {
    private long id;
    private long cluster = ClusterStates.CLUSTER;
    private String version = "3.6.14";
    private long leader = 1;
    private long raftTerm = 2;
    private long raftIndex = 100;
    private long raftApplied = 100;
    private long revision = 50;
    private long dbSize = 1;
    private long dbInUse = 1;
    private boolean learner;
    private List<String> errors = List.of();
    private Optional<String> storage = Optional.empty();
    private Optional<MemberStatus.Downgrade> downgrade = Optional.empty();

    private StatusBuilder() {}

    public static StatusBuilder member(long id) {
        return new StatusBuilder().id(id);
    }

    public static StatusBuilder from(MemberStatus status) {
        return member(status.id())
                .cluster(status.cluster())
                .version(status.version())
                .leader(status.leader())
                .raftTerm(status.raftTerm())
                .raftIndex(status.raftIndex())
                .raftApplied(status.raftApplied())
                .revision(status.revision())
                .dbSize(status.dbSize())
                .dbInUse(status.dbInUse())
                .learner(status.learner())
                .errors(status.errors())
                .storage(status.storage())
                .downgrade(status.downgrade());
    }

    public StatusBuilder id(long value) {
        id = value;
        return this;
    }

    public StatusBuilder cluster(long value) {
        cluster = value;
        return this;
    }

    public StatusBuilder version(String value) {
        version = value;
        return this;
    }

    public StatusBuilder leader(long value) {
        leader = value;
        return this;
    }

    public StatusBuilder raftTerm(long value) {
        raftTerm = value;
        return this;
    }

    public StatusBuilder raftIndex(long value) {
        raftIndex = value;
        return this;
    }

    public StatusBuilder raftApplied(long value) {
        raftApplied = value;
        return this;
    }

    public StatusBuilder revision(long value) {
        revision = value;
        return this;
    }

    public StatusBuilder dbSize(long value) {
        dbSize = value;
        return this;
    }

    public StatusBuilder dbInUse(long value) {
        dbInUse = value;
        return this;
    }

    public StatusBuilder learner(boolean value) {
        learner = value;
        return this;
    }

    public StatusBuilder errors(List<String> value) {
        errors = value;
        return this;
    }

    public StatusBuilder storage(Optional<String> value) {
        storage = value;
        return this;
    }

    public StatusBuilder downgrade(Optional<MemberStatus.Downgrade> value) {
        downgrade = value;
        return this;
    }

    public MemberStatus build() {
        return new MemberStatus(
                id,
                cluster,
                version,
                leader,
                raftTerm,
                raftIndex,
                raftApplied,
                revision,
                dbSize,
                dbInUse,
                learner,
                errors,
                storage,
                downgrade);
    }
}

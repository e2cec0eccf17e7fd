package dev.rappel.modules.etcd.job.membership;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import java.util.List;
import java.util.Optional;

/** The result of checking, from the cluster state alone, whether a member named by the operator is lost. */
public sealed interface LostMemberSearch {
    /**
     * No member is lost, or the named member is serving.
     *
     * @param note a message for the operator if no member has the given name
     */
    record None(Optional<String> note) implements LostMemberSearch {}

    /**
     * The named members are not serving.
     *
     * @param others the number of other voters
     * @param healthy how many of those are serving
     * @param needed how many must serve for the removal to be committed
     */
    record Named(List<ListedMember> members, int others, int healthy, int needed) implements LostMemberSearch {
        public Named {
            members = List.copyOf(members);
        }
    }

    /** The named members are not serving, and the others may differ: a lost member's data may be needed to decide. */
    record Disputed(Named named) implements LostMemberSearch {}

    /**
     * A member is not serving, and the operator has named no member to remove.
     *
     * @param selector what would name it
     */
    record Unnamed(ListedMember member, String selector) implements LostMemberSearch {}

    /** A member cannot be queried, but is still in contact with its peers. */
    record Heard(ListedMember member) implements LostMemberSearch {}

    /** The members that this result considers lost. */
    default List<ListedMember> suspects() {
        return switch (this) {
            case Named named -> named.members();
            case Disputed(Named named) -> named.members();
            case Unnamed(ListedMember member, var _) -> List.of(member);
            case None _, Heard _ -> List.of();
        };
    }

    /** Searches the cluster state for lost members. Has no side effects. */
    static LostMemberSearch in(MembersToRemove named) {
        ClusterState cluster = named.cluster();
        List<String> names = named.names();
        if (names.isEmpty()) {
            return cluster.voters().stream()
                    .filter(m -> MembersToRemove.isUnavailable(m, cluster))
                    .findFirst()
                    .<LostMemberSearch>map(m -> new Unnamed(m, MembersToRemove.selector(m, cluster)))
                    .orElseGet(() -> new None(Optional.empty()));
        }

        List<ListedMember> lost = named.lost();
        if (lost.isEmpty()) {
            return new None(
                    named.listed().isEmpty()
                            ? Optional.of("no member is named %s; the members are %s"
                                    .formatted(String.join(" or ", names), MembersToRemove.names(cluster.listed())))
                            : Optional.empty());
        }
        List<ListedMember> others =
                cluster.voters().stream().filter(m -> !lost.contains(m)).toList();
        int unavailable = (int) others.stream()
                .filter(m -> MembersToRemove.isUnavailable(m, cluster))
                .count();
        return new Named(lost, others.size(), others.size() - unavailable, cluster.quorum());
    }
}

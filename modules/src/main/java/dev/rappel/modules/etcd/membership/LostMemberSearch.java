package dev.rappel.modules.etcd.membership;

import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.rpc.ListedMember;
import java.util.List;
import java.util.Optional;

/** Whether a member that an operator names is lost; worked out from the cluster alone. */
public sealed interface LostMemberSearch {
    /**
     * No member is lost, or the one that is named serves.
     *
     * @param note for the operator where no member has the name that was given
     */
    record None(Optional<String> note) implements LostMemberSearch {}

    /**
     * Named members do not serve.
     *
     * @param others how many others have a vote
     * @param well how many of these serve
     * @param needed how many of these must serve for the cluster to agree to the removal
     */
    record Named(List<ListedMember> members, int others, int well, int needed)
            implements LostMemberSearch {
        public Named {
            members = List.copyOf(members);
        }
    }

    /** A member does not serve, and none was named. */
    record Unnamed(ListedMember member) implements LostMemberSearch {}

    /** A member cannot be queried, but its peers still hear it. */
    record Heard(ListedMember member) implements LostMemberSearch {}

    /** The members that this result takes for lost. */
    default List<ListedMember> suspects() {
        return switch (this) {
            case Named named -> named.members();
            case Unnamed(ListedMember member) -> List.of(member);
            case None _, Heard _ -> List.of();
        };
    }

    /** Searches the cluster's state; pure. */
    static LostMemberSearch in(MembersToRemove named) {
        ClusterState cluster = named.cluster();
        List<String> names = named.names();
        if (names.isEmpty()) {
            return cluster.voters().stream()
                    .filter(m -> MembersToRemove.isAway(m, cluster))
                    .findFirst()
                    .<LostMemberSearch>map(Unnamed::new)
                    .orElseGet(() -> new None(Optional.empty()));
        }

        List<ListedMember> lost = named.lost();
        if (lost.isEmpty()) {
            return new None(
                    named.listed().isEmpty()
                            ? Optional.of(
                                    "no member is called %s; there are %s"
                                            .formatted(
                                                    String.join(" or ", names),
                                                    MembersToRemove.names(cluster.listed())))
                            : Optional.empty());
        }
        List<ListedMember> others =
                cluster.voters().stream().filter(m -> !lost.contains(m)).toList();
        int away = (int) others.stream().filter(m -> MembersToRemove.isAway(m, cluster)).count();
        return new Named(
                lost, others.size(), others.size() - away, cluster.voters().size() / 2 + 1);
    }
}

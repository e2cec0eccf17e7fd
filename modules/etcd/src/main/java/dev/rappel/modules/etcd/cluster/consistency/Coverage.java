package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a comparison without differences has covered.
 *
 * @param detail how the data was compared, and what was left out; may be empty
 * @param confirmed the IDs of the members whose values a peer has confirmed
 */
public record Coverage(Level level, String detail, Set<Long> confirmed) {
    public static final Coverage REVISIONS = new Coverage(Level.REVISIONS, "", Set.of());

    public Coverage {
        confirmed = Set.copyOf(confirmed);
    }

    public enum Level {
        REVISIONS("no difference in the revisions"),
        KEYS("identical keys and revisions"),
        VALUES("identical data");

        private final String verdict;

        Level(String verdict) {
            this.verdict = verdict;
        }

        public String verdict() {
            return verdict;
        }
    }

    static Coverage ofValues(Collection<MemberReport.Answered> members, String detail) {
        return new Coverage(Level.VALUES, detail, ids(members));
    }

    static Set<Long> ids(Collection<MemberReport.Answered> members) {
        return members.stream().map(member -> member.status().id()).collect(Collectors.toSet());
    }
}

package dev.rappel.modules.guards;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** A cluster's members, with the guard file's conditions applied to each. */
record ClusterView(GuardDefinition file, MemberList list, List<Member> members) {

    /** A member and its state. */
    record Member(ListedMember listed, boolean healthy, boolean leader) {

        String name() {
            return listed.name();
        }

        boolean isNamed() {
            return !name().equals(GuardReport.Member.UNNAMED);
        }

        boolean answers() {
            return listed.answers();
        }

        Value value() {
            SequencedMap<String, Value> fields = listed.fields();
            fields.put("healthy", new Value.Bool(healthy));
            return new Value.MapValue(fields);
        }

        /** Says why it is not healthy. */
        String problem() {
            return name() + (answers() ? " is unhealthy" : " does not answer");
        }
    }

    /** @throws Failure if a condition cannot be evaluated for a member that answers */
    static ClusterView of(GuardDefinition file, MemberList printed) throws Failure {
        MemberList list = printed.withAbsent();
        Value all = new Value.ListValue(list.members().stream()
                .<Value>map(member -> new Value.MapValue(member.fields()))
                .toList());
        NameBindings cluster = NameBindings.of(Map.of("out", list.out(), "members", all));
        List<Member> members = new ArrayList<>();
        for (ListedMember member : list.members()) {
            NameBindings names = cluster.with("m", new Value.MapValue(member.fields()));
            String subject = "member " + member.name();
            members.add(new Member(
                    member,
                    member.answers() && file.holds(file.healthy(), names, subject),
                    member.answers()
                            && file.leader().isPresent()
                            && file.holds(file.leader().get(), names, subject)));
        }
        return new ClusterView(file, printed, members);
    }

    String id() {
        return list.cluster();
    }

    Member self() {
        return members.stream()
                .filter(member -> member.name().equals(list.self()))
                .findFirst()
                .orElseThrow();
    }

    List<Member> others() {
        return members.stream()
                .filter(member -> !member.name().equals(list.self()))
                .toList();
    }

    /** Returns the names of the members that answer. */
    List<String> answering() {
        return members.stream().filter(Member::answers).map(Member::name).toList();
    }

    /** Whether no member answers, which may be the fault of the probe. */
    boolean isSilent() {
        return members.stream().noneMatch(Member::answers);
    }

    /** Whether no member is healthy or leads. */
    boolean isDown() {
        return members.stream().noneMatch(member -> member.healthy() || member.leader());
    }

    /** Returns the healthy members that remain without this one and the stopped ones. */
    List<Member> rest(Set<String> stopped) {
        return others().stream()
                .filter(member -> member.healthy() && !stopped.contains(member.name()))
                .toList();
    }

    /** Returns the members of {@link #rest} that may take over the leadership. */
    List<Member> successors(Set<String> stopped) throws Failure {
        NameBindings names = names();
        List<Member> successors = new ArrayList<>();
        for (Member member : rest(stopped)) {
            if (file.successor().isEmpty()
                    || file.holds(file.successor().get(), names.with("m", member.value()), "member " + member.name())) {
                successors.add(member);
            }
        }
        return successors;
    }

    /** Evaluates a rule of {@code spare}; empty if it needs an answer that this member has not given. */
    Optional<Boolean> holds(Expression rule, Set<String> stopped) throws Failure {
        Member self = self();
        try {
            return Optional.of(file.holds(
                    rule,
                    names().with("self", self.value()).with("rest", values(rest(stopped))),
                    "member " + self.name()));
        } catch (Failure failure) {
            if (!self.answers()
                    && file.document().keys().answer().keySet().stream().anyMatch(key -> rule.selects("self", key))) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private NameBindings names() {
        return NameBindings.of(Map.of("out", list.out(), "members", values(members)));
    }

    private static Value values(List<Member> members) {
        return new Value.ListValue(members.stream().map(Member::value).toList());
    }
}

package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** Collects what a plan shows about one cluster while a play is simulated. */
final class ClusterSummary {
    private static final NoteKind SEVERAL_SWITCHOVERS = new NoteKind("several-switchovers");

    private final SequencedSet<String> hosts = new LinkedHashSet<>();
    private final SequencedSet<Note> notes = new LinkedHashSet<>();
    private Optional<String> leader = Optional.empty();
    private Optional<Handover> handover = Optional.empty();
    private final Set<Integer> handoverTasks = new HashSet<>();

    boolean hasHosts() {
        return !hosts.isEmpty();
    }

    /** Records a host whose member is interrupted. */
    void addHost(String host, boolean leads) {
        hosts.add(host);
        if (leads) {
            leader = Optional.of(host);
        }
    }

    void add(Note note) {
        notes.add(note);
    }

    /** Records that the leader passes on its role before a task. */
    void handsOver(AffectedMember member, int task, boolean serial) {
        handover = Optional.of(member.member().handover());
        handoverTasks.add(task);
        if (!serial
                && !member.member().handoverRewritesConfig()
                && handoverTasks.size() > 1
                && handover.get() == Handover.SWITCHOVER) {
            notes.add(SEVERAL_SWITCHOVERS.of("each task that interrupts " + member.service()
                    + " may cause its own switchover; with `serial: 1` on the play there is only one"));
        }
    }

    GuardedCluster toPlan(AffectedMember.ClusterKey key) {
        return new GuardedCluster(
                key.service(),
                key.id(),
                List.copyOf(hosts),
                leader,
                handover,
                notes.stream().map(Note::line).toList());
    }
}

package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ResumePoint;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.plan.resolve.CallHistory;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets the restarts that a killed run has left to the hosts end before the resumed run is planned. Until then, any
 * check of the cluster would see a member down, and block the plan.
 */
public final class RestartingMembers {
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(2);

    private static final NoteKind NOT_BACK = new NoteKind("member-not-back");

    private RestartingMembers() {}

    /** Waits for each member up to its guard's deadline. Returns a note for each that has not come back. */
    public static Notices await(List<Play> plays, CallResolver calls, Hosts hosts, Consumer<String> progress)
            throws InterruptedException {
        List<Note> notes = new ArrayList<>();
        Set<Interruption.Member> pending = new HashSet<>(calls.ledger().restartingMembers(_ -> true));
        for (Entry change : calls.ledger().entries().reversed()) {
            for (Interruption interruption : change.interruptions()) {
                if (!interruption.down() || !pending.remove(interruption.member())) {
                    continue;
                }
                MemberFinder finder =
                        new MemberFinder(calls, plays.get(change.place().play()), new LearnedValues());
                HostAccess host = reporting(hosts, interruption, progress);
                try {
                    // A supervisor that the change has started may not have replaced the old process yet.
                    StepRunner.run(
                            host,
                            "cannot tell whether the start has taken effect",
                            ImpliedDisruptions.waits(finder.impliedByStart(change, host)));
                    Optional<AffectedMember> found =
                            finder.findRecorded(interruption, host, finder.settings(change, Optional.empty()));
                    if (found.isPresent()) {
                        awaitBack(found.get(), host, change);
                    }
                } catch (Failure notBack) {
                    // The resumed run may be what repairs it.
                    notes.add(NOT_BACK.of(notBack.getMessage()));
                }
            }
        }
        return Notices.of(notes);
    }

    /** The host may go down meanwhile, if the change was a reboot that logind has delayed. */
    private static void awaitBack(AffectedMember member, HostAccess host, Entry change)
            throws Failure, InterruptedException {
        Duration timeout = CallHistory.pointOf(change).map(ResumePoint::timeout).orElse(Duration.ZERO);
        Duration end = host.monotonicTime().plus(timeout);
        boolean wasUnreachable = false;
        while (true) {
            try {
                boolean _ = member.member().awaitBack(host);
                return;
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.UNREACHABLE
                        || host.monotonicTime().compareTo(end) >= 0) {
                    throw failure;
                }
            }
            if (!wasUnreachable) {
                host.reportProgress("waiting up to " + DurationText.print(timeout) + " for the reboot");
            }
            wasUnreachable = true;
            host.pause(RECONNECT_INTERVAL);
        }
    }

    private static HostAccess reporting(Hosts hosts, Interruption interruption, Consumer<String> progress) {
        String name = interruption.member().host();
        HostAccess host = HostAccessWithPeers.partitionHosts(hosts, List.of(name), interruption.user())
                .getFirst();
        return new HostAccessWithPeers(host, () -> List.of(host)) {
            @Override
            public void reportProgress(String text) {
                progress.accept(name + ": " + text);
            }
        };
    }
}

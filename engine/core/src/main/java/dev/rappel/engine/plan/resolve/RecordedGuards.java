package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Checks that a run which continues or reverts another one still has the guards of the members that it interrupted. */
final class RecordedGuards {
    private RecordedGuards() {}

    /** @param ledger aligned with the plays */
    static void requireEnabled(Ledger ledger, List<Play> plays, CallResolver calls) throws Failure {
        SortedSet<String> services = new TreeSet<>();
        SortedSet<String> hosts = new TreeSet<>();
        for (Entry entry : plays.isEmpty() ? List.<Entry>of() : ledger.entries()) {
            Play play = plays.get(entry.place().play());
            List<String> selected = ledger.undoing().isEmpty() ? play.hosts() : ledger.undoing();
            if (play.allowOutage() || !selected.contains(entry.place().host())) {
                continue;
            }
            for (Interruption interruption : entry.interruptions()) {
                Interruption.Member member = interruption.member();
                if (calls.guards(play, member.host()).stream()
                        .noneMatch(guard -> guard.service().equals(member.service()))) {
                    services.add(member.service());
                    hosts.add(member.host());
                }
            }
        }
        if (!services.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the guard of " + String.join(", ", services) + " is no longer enabled on "
                                    + String.join(", ", hosts))
                    .why("the run has interrupted a member there under that guard; nothing was touched")
                    .help(
                            "add its name or file to `" + EnabledGuards.VARIABLE
                                    + "` again, in the inventory or with -e; `rappel check` reports errors in the playbook or the file");
        }
    }
}

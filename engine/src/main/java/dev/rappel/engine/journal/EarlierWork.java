package dev.rappel.engine.journal;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import java.util.HashSet;
import java.util.Set;

/** Which hosts the runs before a resumed one have changed, and which plays those hosts have finished. */
final class EarlierWork {
    private record HostPlay(String host, int play) {}

    private final Set<String> changed = new HashSet<>();
    private final Set<HostPlay> finished = new HashSet<>();

    private EarlierWork() {}

    static EarlierWork of(Ledger resumed) {
        EarlierWork work = new EarlierWork();
        if (resumed.isUndo()) {
            return work; // Its summary says what has been undone, not what the playbook had done.
        }
        Set<HostPlay> unsettled = new HashSet<>();
        for (Entry entry : resumed.entries()) {
            if (entry.isInHook() || entry.onlyRead() || entry.isFailedCheck()) {
                continue;
            }
            HostPlay turn = new HostPlay(entry.place().host(), entry.place().play());
            work.changed.add(turn.host());
            boolean isSettled = entry.has(Entry.Mark.COMMITTED) && !entry.has(Entry.Mark.OUTDATED);
            (isSettled && !entry.isReverting() ? work.finished : unsettled).add(turn);
        }
        work.finished.removeAll(unsettled);
        // A change is also committed when another host relies on it, so only the end of its batch is evidence.
        Set<HostPlay> inEndedBatch = new HashSet<>();
        for (Ledger.Batch batch : resumed.batches()) {
            if (batch.ended()) {
                batch.hosts().forEach(host -> inEndedBatch.add(new HostPlay(host, batch.play())));
            }
        }
        work.finished.retainAll(inEndedBatch);
        return work;
    }

    boolean hasChanged(String host) {
        return changed.contains(host);
    }

    /** Whether the host was changed in this play and has finished it, and none of that must be repeated. */
    boolean hasFinished(String host, int play) {
        return finished.contains(new HostPlay(host, play));
    }
}

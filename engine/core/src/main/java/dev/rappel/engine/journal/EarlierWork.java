package dev.rappel.engine.journal;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.plan.PlayPlan;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How far the runs before a resumed one have got with each host. A resumed run starts at the first play again, and says
 * nothing new about a host until it gets to the last play that those runs had begun for it.
 */
final class EarlierWork {
    static final int NO_PLAY = -1;
    static final EarlierWork NONE = new EarlierWork();

    private final Set<String> changed = new HashSet<>();
    private final Map<String, Integer> lastPlays = new HashMap<>();

    /** The hosts whose batch of their last play has ended. */
    private final Set<String> inEndedBatch = new HashSet<>();

    private EarlierWork() {}

    static EarlierWork of(Ledger resumed, List<PlayPlan> plays) {
        if (resumed.isUndo()) {
            return NONE; // Its summary says what has been undone, not what the playbook had done.
        }
        EarlierWork work = new EarlierWork();
        resumed.entries().stream()
                .filter(EarlierWork::isChange)
                .forEach(entry -> work.changed.add(entry.place().host()));
        int begun =
                resumed.batches().stream().mapToInt(Ledger.Batch::play).max().orElse(NO_PLAY);
        for (PlayPlan play : plays) {
            if (play.number() <= begun) {
                play.hosts().forEach(host -> work.lastPlays.put(host, play.number()));
            }
        }
        for (Ledger.Batch batch : resumed.batches()) {
            batch.hosts().stream()
                    .filter(host -> batch.ended() && work.lastPlay(host) == batch.play())
                    .forEach(work.inEndedBatch::add);
        }
        return work;
    }

    private static boolean isChange(Entry entry) {
        return !entry.isInHook() && !entry.onlyRead() && !entry.isFailedCheck();
    }

    boolean hasChanged(String host) {
        return changed.contains(host);
    }

    /** Returns the last of a host's plays that had begun, perhaps only on other hosts, or {@link #NO_PLAY}. */
    int lastPlay(String host) {
        return lastPlays.getOrDefault(host, NO_PLAY);
    }

    /**
     * Whether a host had finished its {@link #lastPlay}, and none of that must be repeated.
     *
     * @param entries the host's, as they are now
     */
    boolean hasFinished(String host, List<Entry> entries) {
        List<Entry> changes = entries.stream()
                .filter(entry -> isChange(entry) && entry.place().play() == lastPlay(host))
                .toList();
        // A host that crashes after its batch is rolled back, and then has no changes. And a change is also committed
        // when another host relies on it. So neither the batch nor the changes are evidence by themselves.
        return inEndedBatch.contains(host)
                && !changes.isEmpty()
                && changes.stream().allMatch(EarlierWork::isSettled);
    }

    private static boolean isSettled(Entry change) {
        return change.has(Entry.Mark.COMMITTED) && !change.has(Entry.Mark.OUTDATED) && !change.isReverting();
    }
}

package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DataCalls;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.KeyPage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Compares the voters' keys and revisions page by page, and the newer values among them. No page holds a transaction
 * open for long, and after a compaction the remaining pages are read at a newer revision.
 */
final class KeyPages {
    /** Up to 3.6, a member reads the values of a page even if it returns only the keys. */
    private static final long PAGE_BYTES = 32 << 20;

    private static final int MIN_PAGE_KEYS = 100;
    private static final int MAX_PAGE_KEYS = 5_000;

    /** A request for values has this fraction of a page's keys, which keeps it within etcd's default of 128 operations. */
    private static final int VALUE_REQUESTS_PER_PAGE = 40;

    /** More would come close to a copy of the database. */
    private static final long MAX_VALUE_BYTES = 256 << 20;

    private static final int MAX_COMPACTIONS_PER_PAGE = 5;

    enum Outcome {
        EQUAL,
        DIFFERENT,
        /** The keys are equal, but there were too many newer values to compare. */
        TOO_MANY_VALUES,
        OUT_OF_TIME
    }

    private final Voters voters;
    private final int pageKeys;
    private final long valuesAfter;
    private long revision;
    private long valueBytes;
    private boolean hasSkippedValues;

    /** @param valuesAfter the values with a later revision are compared too */
    KeyPages(Voters voters, long bytesPerKey, long valuesAfter) {
        this.voters = voters;
        this.pageKeys = Math.clamp(PAGE_BYTES / Math.max(1, bytesPerKey), MIN_PAGE_KEYS, MAX_PAGE_KEYS);
        this.valuesAfter = valuesAfter;
    }

    /** @param first a revision that all voters have applied */
    Outcome compare(long first, Countdown countdown) throws Failure, InterruptedException {
        revision = first;
        Optional<KeyRange> range = Optional.of(KeyRange.ALL);
        while (range.isPresent()) {
            if (countdown.isOver()) {
                return Outcome.OUT_OF_TIME;
            }
            Optional<KeyPage> page = commonPageAcrossCompactions(range.get());
            if (page.isEmpty()) {
                return Outcome.DIFFERENT;
            }
            range = range.get().after(page.get());
        }
        return hasSkippedValues ? Outcome.TOO_MANY_VALUES : Outcome.EQUAL;
    }

    private Optional<KeyPage> commonPageAcrossCompactions(KeyRange range) throws Failure, InterruptedException {
        for (int compactions = 0; ; compactions++) {
            try {
                return commonPage(range);
            } catch (Failure failure) {
                if (!failure.is(EtcdError.COMPACTED) || compactions == MAX_COMPACTIONS_PER_PAGE) {
                    throw failure;
                }
                revision = voters.commonRevision();
            }
        }
    }

    /** Returns the page, or empty if the voters disagree about it. */
    private Optional<KeyPage> commonPage(KeyRange range) throws Failure, InterruptedException {
        List<KeyPage> pages = voters.ask(voter -> voter.data().keys(range.start(), range.end(), pageKeys, revision));
        KeyPage page = pages.getFirst();
        boolean isCommon = pages.stream().allMatch(page::equals) && haveSameNewerValues(page);
        return isCommon ? Optional.of(page) : Optional.empty();
    }

    private boolean haveSameNewerValues(KeyPage page) throws Failure, InterruptedException {
        List<List<String>> requests = page.entries().stream()
                .filter(entry -> entry.modRevision() > valuesAfter)
                .map(KeyPage.Entry::key)
                .gather(Gatherers.windowFixed(pageKeys / VALUE_REQUESTS_PER_PAGE))
                .toList();
        for (List<String> keys : requests) {
            if (valueBytes > MAX_VALUE_BYTES) {
                hasSkippedValues = true;
                break;
            }
            List<DataCalls.Values> values = voters.ask(voter -> voter.data().values(keys, revision));
            if (Set.copyOf(values).size() > 1) {
                return false;
            }
            valueBytes += values.getFirst().bytes();
        }
        return true;
    }
}

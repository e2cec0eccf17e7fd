package dev.rappel.modules.etcd.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.rpc.KeyPage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyRangeTest {
    private static final int LIMIT = 100;

    /** @param walked how many entries of the index all requests have visited */
    private record Scan(List<String> keys, long requests, long walked) {}

    private static Scan scan(NavigableSet<String> index) {
        List<String> keys = new ArrayList<>();
        long requests = 0;
        long walked = 0;
        for (Optional<KeyRange> next = Optional.of(KeyRange.ALL); next.isPresent(); requests++) {
            KeyRange range = next.get();
            Set<String> inRange =
                    range.end().equals("\0") ? index.tailSet(range.start()) : index.subSet(range.start(), range.end());
            List<String> page = inRange.stream().limit(LIMIT).toList();
            keys.addAll(page);
            walked += inRange.size();
            next = range.after(new KeyPage(
                    page.stream().map(key -> new KeyPage.Entry(key, 1, 1, 1)).toList(), inRange.size() > LIMIT));
        }
        return new Scan(keys, requests, walked);
    }

    @Test
    void every_key_is_visited_once_whatever_its_bytes() {
        Random random = new Random(1);
        char[] bytes = {0, 1, '/', 'a', 0xfe, 0xff};
        for (int trial = 0; trial < 200; trial++) {
            NavigableSet<String> index = new TreeSet<>();
            for (int count = random.nextInt(1_500); count > 0; count--) {
                StringBuilder key = new StringBuilder();
                random.ints(random.nextInt(1, 8), 0, bytes.length).forEach(i -> key.append(bytes[i]));
                index.add(key.toString());
            }
            assertThat(scan(index).keys()).isEqualTo(List.copyOf(index));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/registry/pods/default/web-%07d", "/locks/%x/holder"})
    void the_requests_do_not_each_walk_the_whole_index(String format) {
        NavigableSet<String> index =
                IntStream.range(0, 50_000).mapToObj(format::formatted).collect(Collectors.toCollection(TreeSet::new));

        Scan scan = scan(index);

        // With open ends, they would walk it 250 times.
        assertThat(scan.walked()).isLessThan(40L * index.size());
        assertThat(scan.requests()).isLessThan(3L * index.size() / LIMIT);
    }
}

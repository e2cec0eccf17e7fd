package dev.rappel.modules.etcd.access.database;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The top of a database's tree, read in one request. A member under load replaces these pages with each commit and
 * reuses them two commits later, which can be sooner than a second request arrives.
 *
 * @param ranges the bytes at each offset
 */
record RootPages(Map<Long, ByteBuffer> ranges) {
    static final RootPages NONE = new RootPages(Map.of());

    /** Whatever this misses is read by a request of its own. */
    static RootPages read(HostAccess host, String path) throws Failure, InterruptedException {
        Map<Long, ByteBuffer> ranges = new HashMap<>();
        BestEffortQuery.output(host, ScriptFactory.reading(ScriptFactory.text(RootPages.class, "root-pages.sh"), path))
                .lines()
                .filter(line -> line.matches("\\d{1,18}(?: \\p{XDigit}{16})++"))
                .forEach(line -> {
                    String[] words = line.split(" ", -1);
                    ByteBuffer bytes =
                            ByteBuffer.allocate((words.length - 1) * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
                    Stream.of(words)
                            .skip(1)
                            .mapToLong(HexFormat::fromHexDigitsToLong)
                            .forEach(bytes::putLong);
                    ranges.put(Long.parseLong(words[0]), bytes);
                });
        return new RootPages(ranges);
    }

    Optional<byte[]> find(long offset, int count) {
        return ranges.entrySet().stream()
                .filter(range -> range.getKey() <= offset
                        && offset + count <= range.getKey() + range.getValue().capacity())
                .findFirst()
                .map(range -> {
                    byte[] bytes = new byte[count];
                    range.getValue().get((int) (offset - range.getKey()), bytes);
                    return bytes;
                });
    }
}

package dev.rappel.modules.etcd.access.rpc;

import java.util.List;

/**
 * Some of a member's keys at one revision, without their values.
 *
 * @param more whether the limit has cut the requested range short
 */
public record KeyPage(List<Entry> entries, boolean more) {
    public KeyPage {
        entries = List.copyOf(entries);
    }

    /** @param key one character for each byte, so that keys sort as they do in etcd */
    public record Entry(String key, long createRevision, long modRevision, long version) {}
}

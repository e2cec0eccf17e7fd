package dev.rappel.lab.load;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An acknowledged write that could not be read back.
 *
 * @param expected the start of the expected value
 * @param found the value returned by a linearizable read from the first of {@code members}; empty
 *     if the key does not exist
 * @param members the endpoints on which the write was missing
 * @param acknowledged the time of the acknowledgement
 * @param revision the revision in the acknowledgement
 */
public record LostWrite(
        String key, String expected, Optional<String> found, List<URI> members, Instant acknowledged, long revision) {
    public LostWrite {
        members = List.copyOf(members);
    }

    LostWrite alsoThrough(URI member) {
        List<URI> extended = new ArrayList<>(members);
        extended.add(member);
        return new LostWrite(key, expected, found, extended, acknowledged, revision);
    }
}

package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Marks an act that empties a file. It stays the same act while a service appends to that file.
 *
 * @param inode the file's inode before the act
 * @param size its size then
 */
public record Emptying(String inode, long size) implements Effect {
    private static final String INODE = "emptied_inode";
    private static final String SIZE = "emptied_size";

    @Override
    public Map<String, String> details() {
        return Map.of(INODE, inode, SIZE, Long.toString(size));
    }

    public static boolean isIn(Act act) {
        return act.details().containsKey(INODE);
    }

    /** Whether an act empties the file that a planned one would have emptied, which has at most grown since. */
    public static boolean continues(Act planned, Act act) {
        if (!isIn(planned) || !isIn(act) || !planned.place().equals(act.place()) || planned.kind() != act.kind()) {
            return false;
        }
        Map<String, String> before = planned.details();
        Map<String, String> now = act.details();
        boolean appended = (text(planned).isPresent() && text(act).isPresent())
                ? text(act).get().startsWith(text(planned).get())
                : Long.parseLong(now.getOrDefault(SIZE, "0")) > Long.parseLong(before.getOrDefault(SIZE, "0"));
        Stream.of(before, now).forEach(details -> details.keySet().removeAll(Set.of(SIZE, "sha256_before")));
        return appended && now.equals(before);
    }

    private static Optional<String> text(Act act) {
        return act.difference()
                .flatMap(diff ->
                        diff.before() instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty());
    }
}

package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import java.util.List;

/**
 * A host in the inventory.
 *
 * @param name the inventory name, which need not be the address
 * @param declared where the host is first declared
 * @param groups all groups that contain it directly or indirectly, except {@code all}, in ascending
 *     order of precedence
 */
public record Host(String name, SourceSpan declared, List<String> groups) {
    public Host {
        groups = List.copyOf(groups);
    }

    /** Hashes only the name, which is unique within an inventory. */
    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}

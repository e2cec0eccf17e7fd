package dev.rappel.engine.playbook.model;

import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Variables that are predefined in every play, named as in Ansible. */
public final class BuiltInNames {
    static final String GROUPS = "groups";

    /** The loop variable. */
    public static final String ITEM = "item";

    /** The zero-based index of the loop's iteration. No variable can have this name. */
    public static final String ITEM_INDEX = "item index";

    /** The list that the loop iterates over. No variable can have this name. */
    public static final String ITEMS = "item list";

    /** The hosts of the current batch, which only a run has. No variable can have this name. */
    public static final String BATCH = "batch hosts";

    private static final ValueType TEXTS = new ValueType.ListType(ValueType.Simple.TEXT);

    private static final List<NameScope.Declared> NAMES = List.of(
            declared("inventory_hostname", ValueType.Simple.TEXT),
            declared("inventory_hostname_short", ValueType.Simple.TEXT),
            declared("group_names", TEXTS),
            declared(GROUPS, new ValueType.MapType(TEXTS)),
            declared("playbook_dir", ValueType.Simple.TEXT));

    private BuiltInNames() {}

    private static NameScope.Declared declared(String name, ValueType type) {
        return new NameScope.Declared(name, type, Optional.empty());
    }

    public static List<NameScope.Declared> names() {
        return NAMES;
    }

    /** Names that user variables must not have. */
    public static final Set<String> RESERVED = Set.of(
            "inventory_hostname", "inventory_hostname_short", "group_names", GROUPS, "hostvars", "playbook_dir", ITEM);
}

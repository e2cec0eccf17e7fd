package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlScalarRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Refuses operations whose result depends on the type of a key such as {@code 80} or {@code yes}. The keys of variables
 * are always strings here, while in Ansible their type depends on whether they were quoted.
 */
public final class KeyTypes {
    private final Set<String> ambiguous = new HashSet<>();

    void noteExternal(String key) {
        if (!key.isEmpty() && !(YamlScalarRules.resolve(key) instanceof Value.Text)) {
            ambiguous.add(key);
        }
    }

    /** Returns the key if its type is certain. */
    public Object requireCertain(Object key) {
        if (key instanceof String text && ambiguous.contains(text)) {
            throw refusal(text);
        }
        return key;
    }

    /** Checks that the keys of every dictionary in the value have the same order as strings and as numbers. */
    public void requireSortable(Object value) {
        if (value instanceof List<?> list) {
            list.forEach(this::requireSortable);
        } else if (value instanceof Map<?, ?> map) {
            requireSortableKeys(map);
            map.values().forEach(this::requireSortable);
        }
    }

    public void requireSortableKeys(Map<?, ?> map) {
        List<String> keys = map.keySet().stream().map(Printer::str).toList();
        if (ambiguous.containsAll(keys)
                && keys.stream().map(String::length).distinct().count() > 1) {
            throw refusal(keys.getFirst());
        }
    }

    /** Checks a key that is about to be looked up, and returns it. */
    static Object forLookup(Map<?, ?> map, Object key) {
        if (Py.isInteger(Py.key(key)) && !map.containsKey(key) && map.containsKey(key.toString())) {
            throw refusal(key.toString());
        }
        return key;
    }

    private static JinjaException refusal(String key) {
        return new JinjaException(
                JinjaErrorCode.UNSUPPORTED,
                "the result depends on whether the key `" + key + "` is a string, which is not recorded for variables");
    }
}

package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Methods of strings, lists and dictionaries. */
final class Methods {
    private static final Set<String> DICT =
            Set.of("clear copy fromkeys get items keys pop popitem setdefault update values".split(" ", -1));
    private static final Set<String> LIST =
            Set.of("append clear copy count extend index insert pop remove reverse sort".split(" ", -1));
    private static final Pattern STRING =
            Pattern.compile("capitalize|casefold|center|count|encode|(end|start)swith|expandtabs"
                    + "|r?(find|index|partition|split)|format(_map)?|is[a-z]+|join|[lr]just|lower|[lr]?strip|remove(pre|suf)fix"
                    + "|replace|splitlines|swapcase|title|translate|upper|zfill");

    private Methods() {}

    /** Whether Python has the method, so that an unsupported one is refused and not mistaken for undefined. */
    static boolean exists(Object owner, String name) {
        if (owner instanceof String || owner instanceof Value.Text) {
            return STRING.matcher(name).matches();
        }
        if (owner instanceof List || owner instanceof Value.ListValue) {
            return LIST.contains(name);
        }
        boolean lazy = owner instanceof Binding.Mapping;
        return (lazy || owner instanceof Map || owner instanceof Value.MapValue) && DICT.contains(name);
    }

    static Object call(Object owner, String name, Arguments arguments) {
        if (owner instanceof String text) {
            return Strings.call(text, name, arguments);
        }
        return switch (name) {
            case "items" -> new Py.View(Py.pairs(owner));
            case "keys" -> new Py.View(Py.items(Py.dict(owner)));
            case "values" -> new Py.View(new ArrayList<>(Py.dict(owner).values()));
            case "get" ->
                Py.dict(owner).getOrDefault(Py.key(arguments.get("key")), arguments.get("default", Py.Constant.NONE));
            case "index" -> {
                Object item = arguments.get("value");
                List<Object> items = Py.items(owner);
                yield (long) IntStream.range(0, items.size())
                        .filter(i -> Py.areEqual(items.get(i), item))
                        .findFirst()
                        .orElseThrow(() -> JinjaException.badValue("the item is not in the list"));
            }
            case "append", "extend", "update" -> mutate(owner, name, arguments);
            default -> throw JinjaException.unsupported("the method `" + name + "`");
        };
    }

    @SuppressWarnings("unchecked") // Every mutable container is created with Object elements.
    private static Object mutate(Object owner, String name, Arguments arguments) {
        Object value = arguments.get("value");
        switch (owner) {
            case ArrayList<?> list ->
                ((List<Object>) list).addAll(name.equals("append") ? List.of(value) : Py.items(value));
            case LinkedHashMap<?, ?> map -> ((Map<Object, Object>) map).putAll(Py.dict(value));
            default -> throw JinjaException.unsupported("modifying a value that the template did not create");
        }
        arguments.evaluation().budget().charge(owner);
        return Py.Constant.NONE;
    }
}

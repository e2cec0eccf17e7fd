package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Methods of strings, lists and dictionaries. */
final class Methods {
    private static final Set<String> DICT =
            Set.of("clear copy fromkeys get items keys pop popitem setdefault update values".split(" ", -1));
    private static final Set<String> LIST =
            Set.of("append clear copy count extend index insert pop remove reverse sort".split(" ", -1));
    private static final Set<String> MUTATORS =
            Set.of("append", "extend", "insert", "pop", "remove", "setdefault", "update");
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

        if (owner instanceof Py.Frozen) {
            return name.equals("count") || name.equals("index");
        }
        return (owner instanceof List && LIST.contains(name)) || (owner instanceof Map && DICT.contains(name));
    }

    @SuppressWarnings("unchecked") // Every container is created with Object elements.
    static Object call(Object owner, String name, Arguments arguments) {
        if (owner instanceof String text) {
            return Strings.call(text, name, arguments);
        }
        Object result = owner instanceof Map
                ? callOnDict((Map<Object, Object>) owner, name, arguments)
                : callOnList((List<Object>) owner, name, arguments);
        if (MUTATORS.contains(name)) {
            arguments.evaluation().markMutated();
            arguments.evaluation().budget().charge(owner);
        }
        return result;
    }

    private static Object callOnDict(Map<Object, Object> dict, String name, Arguments arguments) {
        return switch (name) {
            case "items" -> Py.pairs(dict);
            case "keys" -> Py.items(dict);
            case "values" -> new ArrayList<>(dict.values());
            case "copy" -> Py.dict(dict);
            case "get" -> {
                Object key = arguments.get("key");
                Object fallback = arguments.get("default", Py.Constant.NONE);
                yield Py.entry(dict, key).orElse(fallback);
            }
            case "setdefault" -> {
                Object key = arguments.get("key");
                Object fallback = arguments.get("default", Py.Constant.NONE);
                Object value = Py.entry(dict, key).orElse(fallback);
                dict.put(key, value);
                yield value;
            }
            case "pop" -> {
                Object key = KeyTypes.forLookup(dict, arguments.get("key"));
                Optional<Object> fallback = arguments.optional("default").map(arguments::read);
                yield Optional.ofNullable(dict.remove(key))
                        .or(() -> fallback)
                        .orElseThrow(() -> JinjaException.badValue("the dictionary has no key " + Printer.repr(key)));
            }
            case "update" -> {
                dict.putAll(Functions.dict(arguments));
                yield Py.Constant.NONE;
            }
            default -> throw JinjaException.unsupported("the method `" + name + "`");
        };
    }

    private static Object callOnList(List<Object> list, String name, Arguments arguments) {
        return switch (name) {
            case "copy" -> Py.items(list);
            case "index" -> (long) indexOf(list, arguments.get("value"));
            case "count" -> {
                Object value = arguments.get("value");
                yield list.stream().filter(item -> Py.areEqual(item, value)).count();
            }
            case "pop" ->
                list.remove((int) Members.index(list.size(), arguments.get("index", -1L))
                        .orElseThrow(() -> JinjaException.badValue("the index is out of range")));
            default -> {
                modify(list, name, arguments);
                yield Py.Constant.NONE;
            }
        };
    }

    private static void modify(List<Object> list, String name, Arguments arguments) {
        switch (name) {
            case "append" -> list.add(arguments.get("value"));
            case "extend" -> list.addAll(Py.items(arguments.get("iterable")));
            case "remove" -> list.remove(indexOf(list, arguments.get("value")));
            case "insert" -> {
                long index = Py.integer(arguments.get("index"));
                list.add(Math.clamp(index < 0 ? index + list.size() : index, 0, list.size()), arguments.get("value"));
            }
            default -> throw JinjaException.unsupported("the method `" + name + "`");
        }
    }

    private static int indexOf(List<Object> list, Object item) {
        return IntStream.range(0, list.size())
                .filter(i -> Py.areEqual(list.get(i), item))
                .findFirst()
                .orElseThrow(() -> JinjaException.badValue("the item is not in the list"));
    }
}

package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keywords that apply to a task: its own, and those of the enclosing play, roles, imports and blocks.
 *
 * @param values the values that each keyword has in these, outermost first
 */
public record Keywords(Map<String, List<YamlNode>> values) {

    public static final Keywords NONE = new Keywords(Map.of());

    /** The keywords that plays, roles, blocks and tasks have in common. */
    public static final Set<String> COMMON = words("""
        any_errors_fatal become become_exe become_flags become_method become_user check_mode collections connection
        debugger diff environment ignore_errors ignore_unreachable module_defaults name no_log port remote_user run_once
        tags throttle timeout vars""");

    public static final Set<String> OF_ROLES = union(COMMON, words("delegate_facts delegate_to when"));

    public static final Set<String> OF_BLOCKS = union(OF_ROLES, words("always block notify rescue"));

    public static final Set<String> OF_TASKS = union(OF_ROLES, words("""
        args async changed_when delay failed_when listen loop loop_control notify poll register retries until"""));

    /** The keywords of {@code include_tasks} and {@code include_role}. */
    public static final Set<String> OF_INCLUDES = words("""
        args collections debugger ignore_errors listen loop loop_control name no_log register run_once tags timeout vars
        when""");

    public Keywords {
        values = Collections.unmodifiableMap(values);
    }

    public static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    public static Set<String> union(Set<String> some, Set<String> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }

    static boolean isTaskKeyword(String key) {
        return OF_TASKS.contains(key) || key.startsWith("with_");
    }

    /** Rejects the keys that are not in the given set. */
    public static void check(YamlNode.Mapping mapping, Set<String> allowed, String owner) throws Refusal {
        for (YamlNode.Entry entry : mapping.entries()) {
            if (!allowed.contains(entry.key().text())) {
                Refusal unknown = Refusal.malformed(
                        "`" + entry.key() + "` is not a keyword of " + owner,
                        entry.key().span());
                throw DidYouMean.question(entry.key().text(), allowed)
                        .map(unknown::help)
                        .orElse(unknown);
            }
        }
    }

    public Keywords with(YamlNode.Mapping inner) {
        Map<String, List<YamlNode>> all = new HashMap<>(values);
        for (YamlNode.Entry entry : inner.entries()) {
            if (!Nodes.isNull(entry.value())) {
                List<YamlNode> nested = new ArrayList<>(valuesOf(entry.key().text()));
                nested.add(entry.value());
                all.put(entry.key().text(), List.copyOf(nested));
            }
        }
        return new Keywords(all);
    }

    private List<YamlNode> valuesOf(String keyword) {
        return values.getOrDefault(keyword, List.of());
    }

    /** Returns the innermost value of a keyword. */
    public Optional<YamlNode> get(String keyword) {
        List<YamlNode> nested = valuesOf(keyword);
        return nested.isEmpty() ? Optional.empty() : Optional.of(nested.getLast());
    }

    /**
     * Compiles the innermost value of a keyword. Where that is {@code omit}, the next one further out applies.
     *
     * @return evaluates to {@code omit} if none has a value
     */
    public Evaluable inherited(String keyword, Function<YamlNode, Evaluable> compiler) {
        List<Evaluable> compiled =
                valuesOf(keyword).reversed().stream().map(compiler).toList();
        return scope -> {
            for (Evaluable value : compiled) {
                Binding result = value.evaluate(scope);
                if (!(result instanceof Binding.Omitted)) {
                    return result;
                }
            }
            return new Binding.Omitted();
        };
    }

    /** Returns the elements of a keyword that accumulates, such as {@code when}, outermost first. */
    public List<YamlNode> all(String keyword) {
        return valuesOf(keyword).stream()
                .flatMap(value -> Nodes.elements(value).stream())
                .toList();
    }
}

package dev.rappel.ansible.task;

import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The module of a task and its arguments as written, whichever of Ansible's notations the task uses.
 *
 * @param name the module's name, without {@code ansible.builtin.}
 * @param span the position of the name
 * @param freeForm the text after the name that is not {@code name=value}
 * @param isLocal whether the task is a {@code local_action}
 */
public record Action(
        String name,
        SourceSpan span,
        SequencedMap<String, YamlNode.Entry> arguments,
        Optional<YamlNode.Scalar> freeForm,
        boolean isLocal) {

    private static final Set<String> COMMANDS = Set.of("command", "shell", "raw", "script");

    private static final Pattern BUILT_IN = Pattern.compile("^ansible\\.(builtin|legacy)\\.");
    private static final Set<String> ON_CONTROLLER = Set.of("assert", "debug", "fail", "pause", "set_fact");

    /** Whether the action needs no connection to its host. */
    public boolean runsOnController() {
        return ON_CONTROLLER.contains(name);
    }

    public static String shortName(String name) {
        return BUILT_IN.matcher(name).replaceFirst("");
    }

    /** Creates an action that the playbook implies. */
    public static Action implicit(String name, YamlNode.Mapping arguments, SourceSpan span) {
        SequencedMap<String, YamlNode.Entry> byName = new LinkedHashMap<>();
        arguments.entries().forEach(argument -> byName.put(argument.key().text(), argument));
        return new Action(name, span, byName, Optional.empty(), false);
    }

    public static Action of(YamlNode.Mapping task) throws Refusal {
        YamlNode.Entry entry = find(task);
        String key = entry.key().text();
        boolean indirect = key.equals("action") || key.equals("local_action");
        SequencedMap<String, YamlNode.Entry> arguments = new LinkedHashMap<>();
        for (YamlNode args : Nodes.elements(task, "args")) {
            if (!(args instanceof YamlNode.Mapping mapping)) {
                throw Refusal.unsupported("a template for all of `args`", args.span());
            }
            mapping.entries().forEach(argument -> arguments.put(argument.key().text(), argument));
        }
        Optional<YamlNode> line = Optional.of(entry.value()).filter(value -> !Nodes.isNull(value));
        if (entry.value() instanceof YamlNode.Mapping mapping) {
            mapping.entries().forEach(argument -> arguments.put(argument.key().text(), argument));
            if (indirect && Nodes.get(mapping, "args").orElse(null) instanceof YamlNode.Mapping nested) {
                arguments.remove("args");
                nested.entries()
                        .forEach(argument -> arguments.put(argument.key().text(), argument));
            }
            line = Optional.ofNullable(indirect ? arguments.remove("module") : null)
                    .map(YamlNode.Entry::value);
        }
        String text =
                line.isPresent() ? Nodes.text(line.get(), "the arguments of `" + key + "`, unless a mapping,") : "";
        String[] parts = indirect ? text.strip().split("\\s+", 2) : new String[] {key, text};
        String name = shortName(parts[0]);
        Optional<YamlNode.Scalar> freeForm = Optional.empty();
        if (parts.length > 1 && line.orElse(null) instanceof YamlNode.Scalar written) {
            KeyValueArguments parsed = KeyValueArguments.parse(parts[1], COMMANDS.contains(name))
                    .orElseThrow(() -> Refusal.malformed("unbalanced quotes or Jinja tags", Nodes.start(written)));
            parsed.pairs()
                    .forEach((argument, value) -> arguments.put(
                            argument,
                            new YamlNode.Entry(Nodes.string(argument, written.span()), part(written, value))));
            freeForm = parsed.freeForm().map(rest -> part(written, rest));
        }
        if (name.equals("raw")) {
            arguments.keySet().removeAll(Set.of("creates", "removes", "chdir")); // Ansible accepts and ignores them.
        }
        return new Action(name, entry.key().span(), arguments, freeForm, key.equals("local_action"));
    }

    private static YamlNode.Scalar part(YamlNode.Scalar whole, String text) {
        YamlNode.Style style = text.equals(whole.text()) && whole.style() != YamlNode.Style.PLAIN
                ? whole.style()
                : YamlNode.Style.SINGLE_QUOTED;
        return new YamlNode.Scalar(text, style, whole.secret(), whole.verbatim(), whole.span());
    }

    private static YamlNode.Entry find(YamlNode.Mapping task) throws Refusal {
        List<YamlNode.Entry> found = task.entries().stream()
                .filter(entry -> !Keywords.isTaskKeyword(entry.key().text()))
                .toList();
        if (found.isEmpty()) {
            throw Refusal.malformed("this task has no module", Nodes.start(task));
        }
        for (YamlNode.Entry entry : found.size() > 1 ? found : List.<YamlNode.Entry>of()) {
            Optional<String> guess = DidYouMean.question(entry.key().text(), Keywords.OF_TASKS);
            if (guess.isPresent() && !entry.equals(found.getFirst())) {
                throw Refusal.malformed(
                                "`" + entry.key() + "` is not a task keyword",
                                entry.key().span())
                        .help(guess.get());
            }
        }
        if (found.size() > 1) {
            throw Refusal.malformed(
                            "a task has one module, but `" + found.get(0).key() + "` and `"
                                    + found.get(1).key() + "` are not keywords",
                            found.get(1).key().span())
                    .help("check the spelling and the indentation");
        }
        return found.getFirst();
    }

    public Action renamed(String other) {
        return new Action(other, span, arguments, freeForm, isLocal);
    }

    public Optional<YamlNode> argument(String argument) {
        return Optional.ofNullable(arguments.get(argument)).map(YamlNode.Entry::value);
    }

    /** Refuses every argument but these. */
    public void allowOnly(Set<String> supported) throws Refusal {
        for (YamlNode.Entry entry : arguments.values()) {
            if (!supported.contains(entry.key().text())) {
                throw Refusal.unsupported(
                        "the argument `" + entry.key() + "` of `" + name + "`",
                        entry.key().span());
            }
        }
    }
}

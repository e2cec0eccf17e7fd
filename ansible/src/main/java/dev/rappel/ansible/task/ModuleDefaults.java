package dev.rappel.ansible.task;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/** The {@code module_defaults} around a task. An inner entry replaces an outer one with the same key. */
record ModuleDefaults(Keywords keywords, AnsibleBridge bridge) {
    private static final String GROUP = "group/";

    /** Decides whether the task's module is in the action group of this key. */
    @FunctionalInterface
    interface Membership {
        boolean test(YamlNode.Scalar key) throws Refusal;
    }

    static ModuleDefaults of(TaskContext context) {
        return new ModuleDefaults(
                context.keywords(), context.variables().play().playbook().bridge());
    }

    /** Returns the arguments from the module's action groups, followed by its own, which override them. */
    List<YamlNode.Entry> find(Predicate<String> isModule, Membership isMember) throws Refusal {
        SequencedMap<String, YamlNode.Entry> groups = new LinkedHashMap<>();
        List<YamlNode.Entry> own = List.of();
        for (YamlNode defaults : keywords.all("module_defaults")) {
            for (YamlNode.Entry entry :
                    Nodes.mapping(defaults, "`module_defaults`").entries()) {
                if (entry.key().text().startsWith(GROUP)) {
                    groups.put(entry.key().text(), entry);
                } else if (isModule.test(entry.key().text())) {
                    own = arguments(entry);
                }
            }
        }
        List<YamlNode.Entry> found = new ArrayList<>();
        for (YamlNode.Entry group : groups.values()) {
            if (isMember.test(group.key())) {
                found.addAll(arguments(group));
            }
        }
        found.addAll(own);
        return found;
    }

    /** Returns the qualified names of the modules in an action group, which only ansible-core knows. */
    Set<String> members(YamlNode.Scalar key) throws Refusal {
        try {
            return bridge.actionGroup(key.text().substring(GROUP.length()));
        } catch (Failure failure) {
            throw new Refusal(Refusal.unsupported("the action group `" + key.text() + "`", key.span())
                    .diagnostic()
                    .note(failure.getMessage())
                    .help("check the spelling, or install its collection with `ansible-galaxy`"));
        }
    }

    /** For Rappel's own modules, which must run without ansible-core or the group's collection. */
    boolean isKnownMember(YamlNode.Scalar key, List<String> names) {
        try {
            return members(key).stream().anyMatch(names::contains);
        } catch (Refusal _) {
            return false;
        }
    }

    private static List<YamlNode.Entry> arguments(YamlNode.Entry defaults) throws Refusal {
        return Nodes.mapping(defaults.value(), "the defaults of a module").entries();
    }
}

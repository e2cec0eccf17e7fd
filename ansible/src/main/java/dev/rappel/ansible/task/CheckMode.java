package dev.rappel.ansible.task;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.YamlNode;
import java.util.Optional;
import java.util.Set;

/** Applies a task's {@code check_mode}. */
final class CheckMode {
    /** The modules that do the same in check mode. */
    private static final Set<String> UNAFFECTED = Keywords.words("assert debug fail find set_fact setup slurp stat");

    /** The modules whose predicted result is complete. */
    private static final Set<String> PREDICTED =
            Keywords.words("blockinfile copy file ini_file lineinfile replace template");

    private CheckMode() {}

    /** Returns the module to call in place of the given one. */
    static ModuleSpec<?> apply(ModuleSpec<?> spec, Keywords keywords, Modules modules) throws Refusal {
        Optional<YamlNode> flag = keywords.get("check_mode")
                .filter(value -> !Nodes.is(value, false) && !value.span().text().matches("\\W*ansible_check_mode\\W*"));
        if (flag.isEmpty()) {
            return spec;
        }
        if (!Nodes.is(flag.get(), true)) {
            throw Refusal.unsupported(
                    "`check_mode` other than `true` or `false`", flag.get().span());
        }
        String name = spec.name().substring(spec.name().lastIndexOf('.') + 1);
        if (spec.isThroughAnsible() || !(UNAFFECTED.contains(name) || PREDICTED.contains(name))) {
            throw Refusal.unsupported("`check_mode` for this module", flag.get().span());
        }
        if (UNAFFECTED.contains(name)) {
            return spec;
        }
        Module<?, ?> checking = new CheckModeModule<>(modules.module(spec));
        return spec.implementedBy(spec.name(), () -> checking);
    }
}

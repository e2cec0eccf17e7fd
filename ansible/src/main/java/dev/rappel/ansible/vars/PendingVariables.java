package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.playbook.model.EnabledGuards;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Stands for the variables of a task whose names are known only during the run. Until then, every name that the task may
 * define is unknown, even if a weaker layer has it.
 *
 * @param mayDefine what is known of the names
 * @param isPending whether a host may have reached the task without learning them
 */
public record PendingVariables(Predicate<String> mayDefine, Predicate<HostScope> isPending) implements Layer {
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
    private static final Set<String> RESERVED =
            Set.of(EnabledGuards.VARIABLE, "group_names", "inventory_hostname", "inventory_hostname_short");

    public static boolean isIdentifier(String name) {
        return IDENTIFIER.matcher(name).matches();
    }

    /** Whether a plan relies on this variable regardless, so that such a task must not define it. */
    public static boolean isReserved(String name, HostScope scope) {
        return name.startsWith("ansible_")
                || RESERVED.contains(name)
                || scope.play().playbook().usedBySettings().contains(name);
    }

    @Override
    public Optional<Binding> find(String name, HostScope scope) {
        if (!mayDefine.test(name) || !isPending.test(scope) || !isIdentifier(name)) {
            return Optional.empty();
        } else if (scope.isForSettings()) {
            scope.play().playbook().usedBySettings().add(name);
        }
        return isReserved(name, scope) ? Optional.empty() : Optional.of(new Binding.Unknown(name));
    }

    @Override
    public Collection<String> names(HostScope scope) {
        return List.of();
    }

    @Override
    public boolean mayDefineAny(Set<String> names) {
        return names.stream().anyMatch(mayDefine);
    }

    @Override
    public Layer current(HostScope scope) {
        return isPending.test(scope) ? allPending() : Layer.empty();
    }

    @Override
    public Layer allPending() {
        return new PendingVariables(mayDefine, _ -> true);
    }
}

package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Ansible's {@code hash_behaviour = merge}: mappings are merged at every depth, and any other value is replaced.
 *
 * @param templated the values of templates, which count as strings
 */
record MappingMerge(Set<Binding> templated) {

    /** @param weaker evaluated only if the stronger value is a mapping */
    Binding of(Binding stronger, Supplier<Binding> weaker) {
        Optional<Binding.Mapping> top = asMapping(stronger);
        if (top.isEmpty()) {
            return stronger;
        }
        Binding other = weaker.get();
        return asMapping(other)
                .<Binding>map(base -> new Binding.Mapping(
                        key -> top.get().keys().get().contains(key)
                                ? of(
                                        top.get().entries().apply(key),
                                        () -> base.entries().apply(key))
                                : base.entries().apply(key),
                        () -> Stream.concat(base.keys().get().stream(), top.get().keys().get().stream())
                                .distinct()
                                .toList()))
                .orElse(other instanceof Binding.Unknown ? other : stronger);
    }

    private Optional<Binding.Mapping> asMapping(Binding value) {
        return switch (value) {
            case Binding _ when templated.contains(value) -> Optional.empty();
            case Binding.Mapping mapping -> Optional.of(mapping);
            case Binding.Known(Value.MapValue(var fields)) ->
                Optional.of(new Binding.Mapping(
                        key -> Optional.ofNullable(fields.get(key))
                                .<Binding>map(Binding.Known::new)
                                .orElseGet(() -> new Binding.Undefined(key)),
                        () -> List.copyOf(fields.keySet())));
            default -> Optional.empty();
        };
    }
}

package dev.rappel.modules.query;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.modules.ResultBuilder;

/** The result field {@code ansible_facts}, in which Ansible's modules return facts. */
final class AnsibleFacts {
    private static final String FIELD = "ansible_facts";

    private AnsibleFacts() {}

    static DeclaredOutput declare(String doc) {
        return new DeclaredOutput(FIELD, new ValueType.MapType(new ValueType.MapType(ValueType.Simple.ANY)), doc);
    }

    /** Returns a result with a single fact. */
    static ResultBuilder of(String name, Value.MapValue fact) {
        return new ResultBuilder()
                .put(FIELD, new ResultBuilder().put(name, fact).fields());
    }
}

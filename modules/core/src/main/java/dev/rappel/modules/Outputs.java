package dev.rappel.modules;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.value.ValueType;

/** Declares result fields and facts of the common types. */
public final class Outputs {
    private Outputs() {}

    public static DeclaredOutput text(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.TEXT, doc);
    }

    public static DeclaredOutput texts(String name, String doc) {
        return new DeclaredOutput(name, new ValueType.ListType(ValueType.Simple.TEXT), doc);
    }

    public static DeclaredOutput integer(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.INT, doc);
    }

    public static DeclaredOutput decimal(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.DECIMAL, doc);
    }

    public static DeclaredOutput bool(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.BOOL, doc);
    }
}

package dev.rappel.modules;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.value.ValueType;

/** Declares the result fields and facts that have a scalar type. */
public final class Outputs {
    private Outputs() {}

    public static DeclaredOutput text(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.TEXT, doc);
    }

    public static DeclaredOutput integer(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.WHOLE, doc);
    }

    public static DeclaredOutput decimal(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.DECIMAL, doc);
    }

    public static DeclaredOutput bool(String name, String doc) {
        return new DeclaredOutput(name, ValueType.Simple.BOOL, doc);
    }
}

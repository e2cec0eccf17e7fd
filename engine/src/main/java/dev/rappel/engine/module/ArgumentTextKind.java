package dev.rappel.engine.module;

/** How the engine interprets an argument before passing it to the module. */
public enum ArgumentTextKind {
    /** A value whose strings may be templates. The default. */
    VALUE,
    /** A boolean CEL expression; compiled at load time and evaluated for each host. */
    CONDITION,
    /** A CEL expression of any type; compiled at load time and evaluated for each host. */
    EXPRESSION,
    /** The path of a local file, resolved relative to the file that refers to it. */
    FILE,
    /** The path of a local template file; compiled at load time. */
    TEMPLATE
}

package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for translating options from one minor version to an adjacent one. */
record TranslationRules(List<Rule> all) {
    /** The effect of a rule. */
    enum Op {
        /** Removes the option. */
        DROP,
        /** Renames the option and keeps its value. */
        RENAME,
        /** Replaces one specific value with another option or value, or removes it. */
        VALUE,
        /** A feature gate becomes a flag. */
        UNGATE,
        /** A flag becomes a feature gate. */
        GATE,
        /** Removes a feature gate. */
        DROP_GATE,
        /** Expands a feature gate that stands for a group of gates into the individual gates. */
        ALL_GATES,
        /** Refuses the translation if the feature gate is enabled. */
        REFUSE_GATE,
        /** Refuses any value but the default. */
        REFUSE,
        /** Refuses a value that differs from that of a second option. */
        SAME,
        /** Refuses a list with more than one item. */
        ONE,
        /** Sets the option explicitly if it is unset, because its default changes. */
        PIN,
        /**
         * Like {@link #PIN}, but applies only to members that use a configuration file. If the rule names a {@code
         * from} option, the file must also set that option.
         */
        PIN_FILE,
        /** Like {@link #PIN}, for an option that the target version needs in order to start. */
        STAY
    }

    /** A row of the translation table. Both {@code from} and {@code to} may have the form {@code name=value}. */
    record Rule(Op op, String from, String to, String why) {
        String toName() {
            return to.contains("=") ? to.substring(0, to.indexOf('=')) : to;
        }

        String toValue() {
            return to.substring(to.indexOf('=') + 1);
        }
    }

    static boolean has(MinorVersion from, MinorVersion to) {
        return TranslationRules.class.getResource(name(from, to)) != null;
    }

    static TranslationRules of(MinorVersion from, MinorVersion to) {
        return new TranslationRules(ResourceTable.rows(name(from, to), 4).stream()
                .map(row -> new Rule(op(row[0]), row[1], row[2], row[3]))
                .toList());
    }

    private static Op op(String word) {
        return Op.valueOf(word.toUpperCase(java.util.Locale.ROOT).replace('-', '_'));
    }

    private static String name(MinorVersion from, MinorVersion to) {
        return "rules-" + from + "-to-" + to + ".tsv";
    }

    /** Returns the rule that applies to an option with this value. */
    Optional<Rule> option(String name, String value) {
        return all.stream()
                .filter(r -> switch (r.op()) {
                    case VALUE -> r.from().equals(name + "=" + value);
                    case DROP, RENAME, GATE, REFUSE, SAME, ONE -> r.from().equals(name);
                    default -> false;
                })
                .findFirst();
    }

    Optional<Rule> gate(String gate) {
        return all.stream()
                .filter(r -> switch (r.op()) {
                    case UNGATE, DROP_GATE, ALL_GATES, REFUSE_GATE -> true;
                    default -> false;
                })
                .filter(r -> r.from().equals(gate))
                .findFirst();
    }

    /**
     * Returns the option names that these rules produce, which a partly translated configuration
     * may already contain.
     */
    Set<String> targetNames() {
        return all.stream()
                .filter(r -> r.op() != Op.GATE && r.op() != Op.ALL_GATES && !r.to().isEmpty())
                .map(Rule::toName)
                .collect(Collectors.toSet());
    }
}

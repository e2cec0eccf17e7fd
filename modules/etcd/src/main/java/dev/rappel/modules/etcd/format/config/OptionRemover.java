package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import java.util.function.Predicate;

/**
 * Removes options from a member's configuration. Setting an option to an empty value is not equivalent, because etcd
 * reads that as a list with one item.
 */
public final class OptionRemover {
    private OptionRemover() {}

    /** Removes every occurrence of each matching option that has a value. */
    public static ConfigTranslation remove(MemberConfig config, MinorVersion minor, Predicate<String> names) {
        List<ConfigTranslator.Outcome> outcomes = config.settings().stream()
                .map(setting -> new ConfigTranslator.Outcome(
                        setting, names.test(setting.name()) && !setting.value().isEmpty(), List.of()))
                .toList();
        ConfigFileRewriter rewriter = new ConfigFileRewriter(config, outcomes, List.of(), KnownOptions.of(minor));
        return new ConfigTranslation(
                List.of(),
                rewriter.refusal().stream().toList(),
                rewriter.refusal().isEmpty() ? rewriter.files() : List.of(),
                rewriter.flags());
    }
}

package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;

/** Translates a member's configuration, and checks the result as the run does once it has written the files. */
public final class CheckedTranslation {
    private CheckedTranslation() {}

    /** The run verifies a translation by translating its result. */
    public static ConfigTranslation of(Member member, MinorVersion from, MinorVersion to) {
        ConfigTranslation first = ConfigTranslator.translate(member.config(from), from, to);
        if (first.files().isEmpty()) {
            return first;
        }
        List<ConfigTranslation.Refusal> refusals = ConfigTranslator.translate(
                        ConfigFileInstaller.promised(member, first).config(from), from, to)
                .refusals();
        return refusals.isEmpty() ? first : new ConfigTranslation(first.rewrites(), refusals, List.of(), List.of());
    }
}

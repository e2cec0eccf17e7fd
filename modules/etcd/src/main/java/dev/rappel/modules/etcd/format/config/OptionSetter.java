package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.ConfigTranslation.Refusal;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.Rewrite;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Sets options in a member's configuration, editing each in place if it is already set. */
public final class OptionSetter {
    private OptionSetter() {}

    /**
     * Computes the edits that set the options.
     *
     * @param minor the version that the member runs
     * @param wanted the new values, by flag name
     * @param why the reason shown to the user
     */
    public static ConfigTranslation set(
            MemberConfig parsed, MinorVersion minor, Map<String, String> wanted, String why) {
        MemberConfig config = parsed.forEditing(minor);
        KnownOptions table = KnownOptions.of(minor);
        List<Refusal> refusals = new ArrayList<>();
        config.parseError()
                .ifPresent(problem -> refusals.add(new Refusal(
                        "the configuration", config.source().unit(), problem, "fix the configuration and try again")));
        wanted.keySet().stream()
                .filter(name -> !table.knowsFlag(name))
                .forEach(name -> refusals.add(new Refusal(
                        name,
                        config.source().unit(),
                        "etcd " + minor + " has no such option",
                        "see etcd --help on the host")));
        wanted.keySet().stream()
                .filter(table::knowsFlag)
                .filter(name ->
                        config.configFile().isPresent() && table.keyOf(name).isEmpty())
                .forEach(name -> refusals.add(new Refusal(
                        name,
                        config.configFile().orElse(""),
                        "the configuration file of etcd "
                                + minor
                                + " has no key for it, and etcd ignores flags when it has a configuration file",
                        "omit the option, or configure the member with flags instead")));
        // The binary on the host validates only flags and variables beforehand, so check file
        // values here.
        wanted.forEach((name, value) -> {
            if (config.configFile().isPresent() && !option(table, name, value).isReadable()) {
                refusals.add(new Refusal(
                        name,
                        config.configFile().get(),
                        "etcd does not accept the value " + value,
                        "use the flag's format, such as 5m or 1000"));
            }
        });
        UnaryOperator<String> other = name ->
                Objects.requireNonNullElse(wanted.get(name), config.value(name).orElse(""));
        BinaryOperator<String> reason = (name, value) -> OptionResourceCosts.of(minor, name, value, other)
                .map(cost -> why + ": " + cost)
                .orElse(why);
        List<Rewrite> rewrites = new ArrayList<>();
        List<ConfigTranslator.Outcome> outcomes = new ArrayList<>();
        for (ConfigSetting setting : config.settings()) {
            Optional<String> value = Optional.ofNullable(wanted.get(setting.name()))
                    .filter(v -> !hasValue(setting, option(table, setting.name(), v)))
                    .filter(_ -> config.setting(setting.name()).equals(Optional.of(setting)));
            value.ifPresent(now -> {
                ConfigSetting written = new ConfigSetting(setting.name(), now, setting.form(), setting.location());
                rewrites.add(new Rewrite(
                        setting.location().path(),
                        setting.written(),
                        written.written(),
                        reason.apply(setting.name(), now)));
            });
            outcomes.add(new ConfigTranslator.Outcome(
                    setting,
                    value.isPresent(),
                    value.map(now -> List.of(option(table, setting.name(), now)))
                            .orElse(List.of())));
        }
        List<ReplacementOption> added = new ArrayList<>();
        wanted.forEach((name, value) -> {
            if (config.value(name).isEmpty() && !table.isDefault(name, value)) {
                added.add(option(table, name, value));
                rewrites.add(new Rewrite("", "", name + "=" + value, reason.apply(name, value)));
            }
        });
        ConfigFileRewriter rewriter = new ConfigFileRewriter(config, outcomes, added, table);
        rewriter.refusal().ifPresent(refusals::add);
        rewriter.bypass().ifPresent(rewrites::add);
        return new ConfigTranslation(
                rewrites, refusals, refusals.isEmpty() ? rewriter.files() : List.of(), rewriter.flags());
    }

    /** Whether the setting already has the wanted value, in the format of its location. */
    private static boolean hasValue(ConfigSetting setting, ReplacementOption wanted) {
        return setting.value()
                .equals(
                        setting.form() == ConfigSetting.Form.KEY
                                ? wanted.fileValue()
                                : wanted.value().orElse(""));
    }

    private static ReplacementOption option(KnownOptions table, String name, String value) {
        return table.option(name, Optional.of(value));
    }
}

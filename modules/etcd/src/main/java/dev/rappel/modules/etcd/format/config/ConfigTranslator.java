package dev.rappel.modules.etcd.format.config;

import dev.rappel.modules.etcd.format.config.ConfigTranslation.Refusal;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.Rewrite;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Translates a configuration to an adjacent minor version. Translation is idempotent, so an
 * interrupted change can be rerun from the start.
 */
public final class ConfigTranslator {
    private final MinorVersion from;
    private final MinorVersion to;
    private final MemberConfig config;
    private final KnownOptions before;
    private final KnownOptions after;
    private final TranslationRules rules;
    private final Set<String> ruleTargets;
    private final List<Rewrite> rewrites = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Map<String, String> newGates = new LinkedHashMap<>();

    /** The result for one setting: unchanged, or replaced by zero or more options. */
    record Outcome(ConfigSetting setting, boolean changed, List<ReplacementOption> replacements) {}

    private ConfigTranslator(MemberConfig config, MinorVersion from, MinorVersion to) {
        this.config = config;
        this.from = from;
        this.to = to;
        before = KnownOptions.of(from);
        after = KnownOptions.of(to);
        rules = TranslationRules.of(from, to);
        ruleTargets = rules.targetNames();
    }

    /** Whether translation tables exist for this version step. */
    public static boolean supports(MinorVersion from, MinorVersion to) {
        return from.equals(to) ? from.isSupported() : TranslationRules.has(from, to);
    }

    /**
     * Translates a configuration. Within one minor version nothing changes, but the flags are still
     * returned for the binary to validate.
     *
     * @throws IllegalArgumentException if {@link #supports} returns false
     */
    public static ConfigTranslation translate(MemberConfig config, MinorVersion from, MinorVersion to) {
        if (from.equals(to)) {
            List<Outcome> kept = config.settings().stream()
                    .map(s -> new Outcome(s, false, List.of()))
                    .toList();
            ConfigFileRewriter rewriter = new ConfigFileRewriter(config, kept, List.of(), KnownOptions.of(to));
            return new ConfigTranslation(List.of(), List.of(), List.of(), rewriter.flags());
        }
        if (!supports(from, to)) {
            throw new IllegalArgumentException("no translation tables from " + from + " to " + to);
        }
        return new ConfigTranslator(config.forEditing(from), from, to).translate();
    }

    private ConfigTranslation translate() {
        config.parseError()
                .ifPresent(why -> refusals.add(new Refusal(
                        "the configuration", config.source().unit(), why, "fix the configuration and try again")));
        for (ConfigSetting setting : config.settings()) {
            if (setting.name().equals("feature-gates")) {
                outcomes.add(gates(setting));
            } else {
                outcomes.add(option(setting));
            }
        }
        placeNewGates();
        ConfigFileRewriter rewriter = new ConfigFileRewriter(config, outcomes, pins(), after);
        if (!refusals.isEmpty()) {
            return new ConfigTranslation(rewrites, refusals, List.of(), List.of());
        }
        rewriter.refusal().ifPresent(refusals::add);
        rewriter.bypass().ifPresent(rewrites::add);
        return new ConfigTranslation(
                rewrites, refusals, refusals.isEmpty() ? rewriter.files() : List.of(), rewriter.flags());
    }

    private Outcome option(ConfigSetting setting) {
        Optional<TranslationRules.Rule> rule = rules.option(setting.name(), setting.value());
        if (rule.isEmpty()) {
            return withoutRule(setting);
        }
        boolean dormant = setting.form() == ConfigSetting.Form.VARIABLE && !before.knowsFlag(setting.name());
        if (dormant) {
            // The current version ignores this variable; applying the rule would activate it.
            return keep(setting);
        }
        if (isIdle(setting)) {
            return keep(setting);
        }
        String why = rule.get().why();
        return switch (rule.get().op()) {
            case DROP -> drop(setting, why);
            case RENAME -> rename(setting, rule.get());
            case VALUE ->
                rule.get().to().isEmpty()
                                || (setting.form() == ConfigSetting.Form.KEY
                                        && after.keyOf(rule.get().toName()).isEmpty())
                        ? drop(setting, why)
                        : change(
                                setting,
                                List.of(given(
                                        rule.get().toName(),
                                        Optional.of(rule.get().toValue()))),
                                why);
            case GATE -> {
                newGates.put(rule.get().to(), setting.value());
                rewrites.add(new Rewrite(
                        setting.location().path(),
                        setting.written(),
                        "feature-gates=" + rule.get().to() + "=" + setting.value(),
                        why));
                yield new Outcome(setting, true, List.of());
            }
            case REFUSE ->
                before.isDefault(setting.name(), setting.value()) ? drop(setting, why) : refuse(setting, why);
            case SAME ->
                config.value(rule.get().to()).filter(setting.value()::equals).isPresent()
                        ? drop(setting, "it has the same value as " + rule.get().to())
                        : refuse(setting, why);
            case ONE -> setting.value().contains(",") ? refuse(setting, why) : singleItem(setting);
            default -> keep(setting);
        };
    }

    /**
     * Whether an upgrade can leave the setting unchanged because it is an environment variable that has the default
     * value and that the newer version ignores. Downgrades also leave such variables unchanged.
     */
    private boolean isIdle(ConfigSetting setting) {
        return to.compareTo(from) > 0
                && setting.form() == ConfigSetting.Form.VARIABLE
                && !after.knowsFlag(setting.name())
                && before.isDefault(setting.name(), setting.value());
    }

    /**
     * Handles a single-item list, which is valid as a flag but has no key in the older
     * configuration file.
     */
    private Outcome singleItem(ConfigSetting setting) {
        return setting.form() == ConfigSetting.Form.KEY ? withoutRule(setting) : keep(setting);
    }

    private Outcome rename(ConfigSetting setting, TranslationRules.Rule rule) {
        if (config.settings().stream()
                        .anyMatch(other -> other.name().equals(rule.to()) && other.form() == setting.form())
                && before.knowsFlag(rule.to())
                && (before.isDefault(setting.name(), setting.value())
                        || config.value(rule.to()).equals(Optional.of(setting.value())))) {
            return drop(setting, rule.to() + " replaces it, and is set too");
        }
        if (setting.form() == ConfigSetting.Form.KEY && after.keyOf(rule.to()).isEmpty()) {
            return before.isDefault(setting.name(), setting.value())
                    ? drop(setting, rule.why())
                    : refuse(setting, "the configuration file of etcd " + to + " has no key for it");
        }
        return change(setting, List.of(given(rule.to(), Optional.empty())), rule.why());
    }

    private Outcome withoutRule(ConfigSetting setting) {
        String name = setting.name();
        boolean key = setting.form() == ConfigSetting.Form.KEY;
        boolean knownBefore = key ? before.keyOf(name).isPresent() : before.knowsFlag(name);
        boolean knownAfter = key ? after.keyOf(name).isPresent() : after.knowsFlag(name);
        if (knownBefore && !knownAfter) {
            return before.isDefault(name, setting.value())
                    ? drop(setting, "etcd " + to + " does not support it")
                    : refuse(setting, "etcd " + to + " does not support it");
        }
        boolean dormant = setting.form() != ConfigSetting.Form.FLAG && !knownBefore;
        if (dormant
                && knownAfter
                && !ruleTargets.contains(name)
                && (!after.isDefault(name, setting.value()) || conflictsWithNewName(setting))) {
            return drop(setting, "etcd " + from + " ignores it, but " + to + " would apply it");
        }
        return keep(setting);
    }

    /**
     * Whether both the old and the new name of an option are set. etcd 3.6 accepts either but
     * refuses to start with both, whatever their values (v3.6.17: server/embed/config.go, Validate
     * and SetFeatureGatesFromExperimentalFlags).
     */
    private boolean conflictsWithNewName(ConfigSetting setting) {
        return TranslationRules.has(to, from)
                && TranslationRules.of(to, from)
                        .option(setting.name(), setting.value())
                        .filter(r -> r.op() == TranslationRules.Op.GATE
                                ? config.value("feature-gates")
                                        .filter(gates -> gates.contains(r.to()))
                                        .isPresent()
                                : config.value(r.to()).isPresent())
                        .isPresent();
    }

    private Outcome gates(ConfigSetting setting) {
        Map<String, String> kept = new LinkedHashMap<>();
        List<ReplacementOption> instead = new ArrayList<>();
        boolean changed = false;
        for (Map.Entry<String, String> gate :
                expandGates(FeatureGatesFormat.read(setting.value())).entrySet()) {
            String written = "feature gate " + gate.getKey() + "=" + gate.getValue();
            Optional<TranslationRules.Rule> rule = rules.gate(gate.getKey());
            if (rule.isEmpty()) {
                if (after.knowsFlag("feature-gates")) {
                    kept.put(gate.getKey(), gate.getValue());
                } else {
                    refuse(setting, "etcd " + to + " has no equivalent of " + written);
                }
                continue;
            }
            changed = true;
            boolean on = Boolean.parseBoolean(gate.getValue());
            switch (rule.get().op()) {
                case REFUSE_GATE -> {
                    if (on) {
                        refuse(setting, rule.get().why());
                    } else {
                        rewrites.add(new Rewrite(
                                setting.location().path(),
                                written,
                                "",
                                rule.get().why()));
                    }
                }
                case UNGATE -> {
                    instead.add(given(rule.get().to(), Optional.of(gate.getValue())));
                    rewrites.add(new Rewrite(
                            setting.location().path(),
                            written,
                            rule.get().to() + "=" + gate.getValue(),
                            rule.get().why()));
                }
                default ->
                    rewrites.add(new Rewrite(
                            setting.location().path(), written, "", rule.get().why()));
            }
        }
        if (!changed) {
            return keep(setting);
        }
        if (!kept.isEmpty()) {
            instead.addFirst(given("feature-gates", Optional.of(FeatureGatesFormat.write(kept))));
        }
        return new Outcome(setting, true, instead);
    }

    /**
     * Expands feature gates that stand for a group of gates into the individual gates. An explicitly set gate takes
     * precedence.
     */
    private Map<String, String> expandGates(Map<String, String> explicit) {
        Map<String, String> all = new LinkedHashMap<>(explicit);
        explicit.forEach((gate, value) -> rules.gate(gate)
                .filter(r -> r.op() == TranslationRules.Op.ALL_GATES)
                .map(r -> List.of(r.to().split(",")))
                .orElse(List.of())
                .forEach(each -> all.putIfAbsent(each, value)));
        return all;
    }

    /**
     * Merges flags that became feature gates into the {@code feature-gates} option, creating it if
     * needed.
     */
    private void placeNewGates() {
        if (newGates.isEmpty()) {
            return;
        }
        int at = -1;
        Map<String, String> all = new LinkedHashMap<>();
        for (int i = 0; i < outcomes.size(); i++) {
            Outcome outcome = outcomes.get(i);
            if (outcome.setting().name().equals("feature-gates")) {
                at = i;
                all.putAll(FeatureGatesFormat.read(outcome.setting().value()));
            } else if (at < 0
                    && rules.option(outcome.setting().name(), outcome.setting().value())
                            .filter(r -> r.op() == TranslationRules.Op.GATE)
                            .isPresent()) {
                at = i;
            }
        }
        newGates.forEach(all::putIfAbsent);
        Outcome old = outcomes.get(at);
        outcomes.set(
                at,
                new Outcome(
                        old.setting(),
                        true,
                        List.of(given("feature-gates", Optional.of(FeatureGatesFormat.write(all))))));
    }

    /** Returns the options that must be set explicitly because their default differs in the target version. */
    private List<ReplacementOption> pins() {
        List<ReplacementOption> pins = new ArrayList<>();
        boolean file = config.configFile().isPresent();
        for (TranslationRules.Rule rule : rules.all()) {
            boolean wanted = switch (rule.op()) {
                case PIN, STAY -> true;
                case PIN_FILE -> file && (rule.from().isEmpty() || isSet(rule.from()));
                default -> false;
            };
            if (!wanted || isSet(rule.toName())) {
                continue;
            }
            if (file && after.keyOf(rule.toName()).isEmpty()) {
                continue;
            }
            ReplacementOption given = given(rule.toName(), Optional.of(rule.toValue()));
            rewrites.add(new Rewrite("", "", given.name() + "=" + rule.toValue(), rule.why()));
            pins.add(given);
        }
        return pins;
    }

    /** Whether the option is set after the translation. */
    private boolean isSet(String name) {
        boolean file = config.configFile().isPresent();
        return outcomes.stream()
                .filter(o -> !file || o.setting().form() == ConfigSetting.Form.KEY)
                .anyMatch(o -> o.changed()
                        ? o.replacements().stream().anyMatch(g -> g.name().equals(name))
                        : o.setting().name().equals(name));
    }

    private ReplacementOption given(String name, Optional<String> value) {
        return after.option(name, value);
    }

    private Outcome keep(ConfigSetting setting) {
        return new Outcome(setting, false, List.of());
    }

    private Outcome drop(ConfigSetting setting, String why) {
        return change(setting, List.of(), why);
    }

    private Outcome change(ConfigSetting setting, List<ReplacementOption> instead, String why) {
        String to = instead.isEmpty()
                ? ""
                : new ConfigSetting(
                                instead.getFirst().name(),
                                instead.getFirst().value().orElse(setting.value()),
                                setting.form(),
                                setting.location())
                        .written();
        rewrites.add(new Rewrite(setting.location().path(), setting.written(), to, why));
        return new Outcome(setting, true, instead);
    }

    private Outcome refuse(ConfigSetting setting, String why) {
        refusals.add(
                new Refusal(
                        setting.written(),
                        Objects.requireNonNull(setting.location()).at(),
                        why,
                        "change or remove the option by hand, and try again; each member must restart for that, so do one host at a time"));
        return keep(setting);
    }
}

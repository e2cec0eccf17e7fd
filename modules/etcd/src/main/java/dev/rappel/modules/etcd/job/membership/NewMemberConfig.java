package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.config.OptionRemover;
import dev.rappel.modules.etcd.format.config.OptionSetter;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The configuration of a new member, derived from that of a healthy member without any I/O.
 *
 * @param config the configuration as the new member will read it
 * @param files the contents of the files that differ from the source's, by path
 * @param flags all options as command-line flags, for validation by the etcd binary
 */
record NewMemberConfig(MemberConfig config, SequencedMap<String, String> files, List<String> flags) {
    /**
     * Matches the discovery options. etcd rejects them in combination with {@code initial-cluster}, and rejects a
     * discovery token without endpoints (server/embed/config.go, {@code Validate}).
     */
    private static final Pattern DISCOVERY =
            Pattern.compile("discovery(-(srv|endpoints|token|config|cert|key|cacert|user|password))?");

    /**
     * @param identity the new member's place in the cluster
     */
    static NewMemberConfig derive(
            MemberConfig source, MinorVersion minor, NameAndAddressMapping mapping, JoiningMember identity)
            throws Failure {
        NewMemberConfig base = new NewMemberConfig(source, new LinkedHashMap<>(), List.of())
                .apply(OptionRemover.remove(source, minor, DISCOVERY.asMatchPredicate()), minor);
        Map<String, String> options = new LinkedHashMap<>();
        for (ConfigSetting setting : base.config.settings()) {
            base.config
                    .value(setting.name())
                    .filter(value -> !mapping.of(setting.name(), value).equals(value))
                    .ifPresent(value -> options.put(setting.name(), mapping.of(setting.name(), value)));
        }
        options.put("name", identity.name());
        options.putAll(identity.initialOptions());
        // The default directory is named after the member, and must be the one that the join prepares.
        String defaultData = mapping.path(EtcdOptions.defaultDataDir(source.value("name")));
        if (source.value("data-dir").orElse("").isEmpty()
                && !defaultData.equals(EtcdOptions.defaultDataDir(Optional.of(identity.name())))) {
            options.put("data-dir", defaultData);
        }
        // With this option the member would remove all others at its second start.
        source.value("force-new-cluster").ifPresent(_ -> options.put("force-new-cluster", "false"));
        return base.apply(OptionSetter.set(base.config, minor, options, "of the new member"), minor);
    }

    private NewMemberConfig apply(ConfigTranslation change, MinorVersion minor) throws Failure {
        if (!change.refusals().isEmpty()) {
            ConfigTranslation.Refusal first = change.refusals().getFirst();
            throw Failure.of(Failure.Kind.REFUSED, first.setting() + ": " + first.why())
                    .help(first.help());
        }
        SequencedMap<String, String> texts = new LinkedHashMap<>(files);
        change.files().forEach(file -> texts.put(file.path(), file.after()));
        return new NewMemberConfig(MemberConfig.of(withTexts(config.source(), texts), minor), texts, change.flags());
    }

    private static ConfigSources withTexts(ConfigSources old, Map<String, String> texts) {
        Map<String, String> unused = new LinkedHashMap<>(texts);
        UnaryOperator<ConfigSources.TextFile> update = file -> new ConfigSources.TextFile(
                file.path(), Objects.requireNonNullElse(unused.remove(file.path()), file.text()));
        List<ConfigSources.TextFile> units = new ArrayList<>(old.unitFiles());
        units.replaceAll(update);
        List<ConfigSources.TextFile> environment = new ArrayList<>(old.environmentFiles());
        environment.replaceAll(update);
        Map<String, String> configFiles = new HashMap<>(old.configFiles());
        configFiles.replaceAll((path, text) -> Objects.requireNonNullElse(unused.remove(path), text));
        // The only file that a change creates is a drop-in.
        unused.forEach((path, text) -> units.add(new ConfigSources.TextFile(path, text)));
        return new ConfigSources(
                old.unit(),
                units,
                environment,
                configFiles,
                old.process(),
                old.specifiers(),
                old.links(),
                old.scripts(),
                old.manifest(),
                Optional.empty());
    }
}

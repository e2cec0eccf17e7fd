package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleConfigReader;
import dev.rappel.engine.inventory.config.AnsibleInstallation;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options that select Ansible's language and configuration. */
@OptionGroup(Heading.PLAYBOOK)
public final class AnsibleOptions {
    @Option(names = "--ansible", description = "Read ansible.cfg, and read playbooks as Ansible playbooks.")
    private boolean ansible;

    @Option(
            names = "--ansible-config",
            paramLabel = "FILE",
            description = "Read this file instead of searching for ansible.cfg. Implies --ansible.")
    private @Nullable Path configFile;

    @Option(
            names = "--ansible-version",
            paramLabel = "VERSION",
            converter = VersionConverter.class,
            description =
                    "Follow the templating rules of this ansible-core, such as 2.18, and not those of 2.19. Implies --ansible.")
    private @Nullable String version;

    static final class VersionConverter implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!AnsibleConfig.isVersion(text)) {
                throw new CommandLine.TypeConversionException("expected " + AnsibleConfig.VERSIONS);
            }
            return text;
        }
    }

    private Optional<AnsibleConfig> config = Optional.empty();

    /** Returns the options that a plan was created with. Its settings are used instead of reading any again. */
    static AnsibleOptions of(PlanRequest request) {
        AnsibleOptions options = new AnsibleOptions();
        options.ansible = request.ansible();
        options.config = Optional.of(request.config());
        return options;
    }

    /** Returns options with the configuration that was read, for a native playbook. */
    AnsibleOptions withNativeLanguage() {
        AnsibleOptions options = new AnsibleOptions();
        options.config = config;
        return options;
    }

    boolean isEnabled() {
        return ansible || configFile != null || version != null;
    }

    boolean agreesWith(PlanRequest request) {
        return (!isEnabled() || request.ansible())
                && (version == null
                        || request.config().text(AnsibleSetting.ANSIBLE_VERSION).equals(Optional.of(version)))
                && (configFile == null
                        || request.config()
                                .file()
                                .equals(Optional.of(
                                        configFile.toAbsolutePath().normalize().toString())));
    }

    AnsibleConfig config() {
        return config.orElse(AnsibleConfig.NONE);
    }

    /** Reads the configuration, unless it is known, and fills in the options that were not given. */
    void configure(InventoryOptions hosts, DiagnosticCollector problems) {
        if (config.isPresent()) {
            return;
        }
        AnsibleConfigReader reader = new AnsibleConfigReader(System.getenv(), LocalPaths.directory(), problems);
        if (!isEnabled()) {
            config = Optional.of(reader.readSearchPaths());
            return;
        }
        AnsibleConfig read = reader.read(Optional.ofNullable(configFile));
        config = Optional.of(version == null ? read : read.with(AnsibleSetting.ANSIBLE_VERSION, version));
        List<String> inventories = read.list(AnsibleSetting.INVENTORY);
        Path defaultInventory = AnsibleInstallation.of(System.getenv()).defaultInventory();
        hosts.useByDefault(
                inventories.isEmpty() && Files.exists(defaultInventory)
                        ? List.of(defaultInventory.toString())
                        : inventories);
        hosts.access().inherit(read);
    }
}

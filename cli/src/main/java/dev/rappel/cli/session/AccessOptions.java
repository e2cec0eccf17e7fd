package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.plan.AccessSettings;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The login and vault options. A plan saves them, and {@code run} and {@code resume} may override them. */
@OptionGroup(Heading.CONNECTION)
public final class AccessOptions {
    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "Log in as this user on hosts without ansible_user.")
    private @Nullable String user;

    @Option(
            names = {"--private-key", "--key-file"},
            paramLabel = "FILE",
            description = "Log in with this key on hosts without ansible_ssh_private_key_file.")
    private @Nullable String privateKey;

    @Mixin
    private InputOptions inputs = new InputOptions();

    private AccessSettings inherited = AccessSettings.NONE;

    InputOptions inputs() {
        return inputs;
    }

    /** Precedes a change of the working directory. */
    public void makePathsAbsolute() {
        privateKey = privateKey == null ? null : LocalPaths.absolute(privateKey);
        inputs.makePathsAbsolute();
    }

    /** Takes the options that were not given from an earlier command. */
    void inherit(AccessSettings earlier) {
        user = Optional.ofNullable(user).or(earlier::user).orElse(null);
        privateKey = Optional.ofNullable(privateKey).or(earlier::privateKey).orElse(null);
        inputs.inherit(earlier);
        inherited = earlier;
    }

    /** Takes the options that were not given from Ansible's configuration. */
    void inherit(AnsibleConfig config) {
        user = Optional.ofNullable(user)
                .or(() -> config.text(AnsibleSetting.REMOTE_USER))
                .orElse(null);
        privateKey = Optional.ofNullable(privateKey)
                .or(() -> config.text(AnsibleSetting.PRIVATE_KEY_FILE))
                .orElse(null);
        inputs.add(config);
    }

    AccessSettings settings() {
        return new AccessSettings(
                Optional.ofNullable(user),
                Optional.ofNullable(privateKey).map(LocalPaths::absolute),
                inputs.passwordSources().stream()
                        .map(VaultId::repeatableArgument)
                        .toList(),
                inputs.givenScriptTimeout(),
                inputs.forbidsAnsibleCore(),
                inherited.askPass(),
                inherited.askBecomePass());
    }

    /** Returns the login options as variables. Each uses the alias that the variable's other aliases override. */
    List<InventoryVariable> variables() {
        AccessSettings settings = settings();
        return Stream.of(
                        settings.user().map(name -> variable("ansible_user", "--user", name)),
                        settings.privateKey().map(file -> variable("ansible_private_key_file", "--private-key", file)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static InventoryVariable variable(String name, String option, String value) {
        return new InventoryVariable(name, new Value.Text(value), new SourceText(option, value).all());
    }
}

package dev.rappel.engine.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The options that give a command access to its input files and hosts. They never contain a password.
 *
 * @param user {@code --user}
 * @param privateKey {@code --private-key}
 * @param vaultIds the sources of the vault passwords, in the syntax of {@code --vault-id}
 * @param scriptTimeout {@code --script-timeout}, as given
 * @param noAnsibleCore {@code --no-ansible-core}
 */
public record AccessSettings(
        Optional<String> user,
        Optional<String> privateKey,
        List<String> vaultIds,
        Optional<String> scriptTimeout,
        boolean noAnsibleCore) {
    public static final AccessSettings NONE =
            new AccessSettings(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), false);

    public AccessSettings {
        vaultIds = List.copyOf(vaultIds);
    }

    /** Returns the arguments that repeat these settings, unquoted. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        user.ifPresent(name -> arguments.addAll(List.of("-u", name)));
        privateKey.ifPresent(file -> arguments.addAll(List.of("--private-key", file)));
        vaultIds.forEach(id -> arguments.addAll(List.of("--vault-id", id)));
        scriptTimeout.ifPresent(timeout -> arguments.addAll(List.of("--script-timeout", timeout)));
        if (noAnsibleCore) {
            arguments.add("--no-ansible-core");
        }
        return arguments;
    }
}

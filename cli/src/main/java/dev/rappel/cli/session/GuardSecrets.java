package dev.rappel.cli.session;

import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Masks the secret variables of the enabled guards before anything is printed or stored. */
public final class GuardSecrets {
    private GuardSecrets() {}

    /** Returns the names of those variables. */
    public static Set<String> names(LoadedPlaybooks loaded) {
        return loaded.plays().stream()
                .flatMap(play -> play.guards().all().stream())
                .flatMap(guard -> guard.secretVariables().stream())
                .collect(Collectors.toSet());
    }

    public static void register(LoadedPlaybooks loaded, KnownSecrets secrets) {
        Set<String> names = names(loaded);
        // Every `-e` is stored with the plan, even one that a later one overrides.
        loaded.request().extra().stream()
                .filter(variable -> names.contains(variable.name()))
                .forEach(variable -> SecretTexts.maskAll(variable.value(), secrets::add));
        for (Play play : loaded.plays()) {
            // A journal identifies a guard by these names, even if `rappel_guards` is in an encrypted file.
            secrets.addPublicNames(
                    play.guards().all().stream().map(DeclaredGuard::service).toList());
            play.guards().byHost().keySet().forEach(host -> register(play, host, secrets));
        }
    }

    private static void register(Play play, String host, KnownSecrets secrets) {
        List<String> names = play.guards().on(host).stream()
                .flatMap(guard -> guard.secretVariables().stream())
                .toList();
        NameBindings bindings = play.names()
                .playScope()
                .bindings(play.names().host(host).orElseThrow(), _ -> new NameBindings.Absent(), secrets);
        for (String name : names) {
            if (bindings.find(name) instanceof NameBindings.Known(Value value)) {
                SecretTexts.maskAll(value, secrets::add);
            }
        }
    }
}

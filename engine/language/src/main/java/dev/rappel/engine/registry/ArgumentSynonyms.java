package dev.rappel.engine.registry;

import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.text.DidYouMean;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the argument that an unknown name stands for by its meaning, where spelling would suggest another. */
public final class ArgumentSynonyms {
    /** Names that different modules use for the same thing. */
    private static final List<Set<String>> GROUPS = List.of(
            Set.of("dest", "destination", "dir", "directory", "folder", "output", "path", "target"),
            Set.of("archive", "source", "src", "tarball"),
            Set.of("service", "unit"),
            Set.of("deadline", "timeout"),
            Set.of("endpoint", "endpoints", "url"),
            Set.of("login_user", "user", "username"),
            Set.of("ca", "ca_cert", "ca_file", "ca_path", "cacert"),
            Set.of("cert", "cert_file", "client_cert"),
            Set.of("client_key", "key", "key_file"));

    private ArgumentSynonyms() {}

    /** Suggests an argument for an unknown name: by its meaning, or else by its spelling. */
    public static Optional<String> question(ModuleSpec<?> module, String unknown) {
        return find(module, unknown)
                .map(name -> "did you mean `" + name + "`?")
                .or(() -> DidYouMean.question(unknown, names(module)));
    }

    private static List<String> names(ModuleSpec<?> module) {
        return module.arguments().stream().map(DeclaredArgument::name).toList();
    }

    /** Returns the module's only argument with the meaning of this name, unless the name is more likely a typo. */
    public static Optional<String> find(ModuleSpec<?> module, String unknown) {
        List<String> declared = names(module);
        List<String> synonyms = GROUPS.stream()
                .filter(group -> group.contains(unknown))
                .flatMap(group -> declared.stream().filter(group::contains))
                .toList();
        return synonyms.size() == 1 && DidYouMean.within(1, unknown, declared).isEmpty()
                ? Optional.of(synonyms.getFirst())
                : Optional.empty();
    }
}

package dev.rappel.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.config.Presence;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Arguments of {@code deb822_repository}. */
public record Deb822Arguments(
        @Doc("The name of the repository, from which the names of its files are derived.") @ExampleValue("example")
        String name,

        @Doc("Whether the source file should exist (`present`), or be removed with its downloaded key (`absent`).")
        @DefaultValue("present")
        Presence state,

        @Doc("The types of packages: `deb`, `deb-src` or both.") @DefaultValue("[deb]") @ExampleValue("[deb, deb-src]")
        List<String> types,

        @Doc("The base URLs.") @ExampleValue("[\"https://apt.example.com/debian\"]")
        Optional<List<String>> uris,

        @Doc("The suites, or an exact path that ends in `/`.") @ExampleValue("[bookworm]")
        Optional<List<String>> suites,

        @Doc("The components.") @ExampleValue("[main]") Optional<List<String>> components,

        @Doc(
                "The signing key: a URL to download into `/etc/apt/keyrings`, a path on the host, fingerprints or an armored key.")
        @ExampleValue("https://apt.example.com/key.asc")
        Optional<String> signedBy,

        @Doc("Whether apt uses the repository.") Optional<Boolean> enabled,
        @Doc("The architectures to download lists for.") Optional<List<String>> architectures,
        @Doc("The languages to download descriptions for.") Optional<List<String>> languages,
        @Doc("The kinds of lists to download.") Optional<List<String>> targets,

        @Doc("Whether to trust the repository without a signature.")
        Optional<Boolean> trusted,

        @Doc("Whether to accept an unsigned repository.") Optional<Boolean> allowInsecure,
        @Doc("Whether to accept a weak signature.") Optional<Boolean> allowWeak,

        @Doc("Whether to accept a repository that is no longer signed.")
        Optional<Boolean> allowDowngradeToInsecure,

        @Doc("Whether to download lists by their hash.") Optional<Boolean> byHash,
        @Doc("Whether to download differences of lists.") Optional<Boolean> pdiffs,

        @Doc("Whether to check the date of the Release file.")
        Optional<Boolean> checkDate,

        @Doc("Whether to check the expiry of the Release file.")
        Optional<Boolean> checkValidUntil,

        @Doc("How far in the future the Release file may be dated, in seconds.")
        Optional<Integer> dateMaxFuture,

        @Doc("The path of the InRelease file, relative to its usual place.")
        Optional<String> inreleasePath,

        @Doc("The mode of the source file.") @DefaultValue("\"0644\"")
        FileMode mode,

        @Doc("Environment variables for downloading the key, such as proxy settings.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("The time limit for downloading the key.") @DefaultValue("2m") @ExampleValue("10m")
        Duration deadline) {
    public Deb822Arguments {
        if (slug(name).isEmpty()) {
            throw new IllegalArgumentException("`name` must contain a letter or a digit");
        }
        if (!Set.of("deb", "deb-src").containsAll(types)) {
            throw new IllegalArgumentException("`types` must list `deb`, `deb-src` or both");
        }
        EnvironmentNames.check(environment.keySet());
    }

    private static String slug(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[_\\s]+", "-").replaceAll("[^a-z0-9-]", "");
    }

    String path() {
        return "/etc/apt/sources.list.d/" + slug(name) + ".sources";
    }

    String keyPath(boolean armored) {
        return "/etc/apt/keyrings/" + slug(name) + (armored ? ".asc" : ".gpg");
    }

    Optional<String> keyUrl() {
        return signedBy.filter(key -> key.matches("[A-Za-z][A-Za-z0-9+.-]*:/\\S*"));
    }

    /** Returns the source file, with the fields in Ansible's order and {@code key} as its signing key. */
    String stanza(Optional<String> key) {
        return field("Allow-Downgrade-To-Insecure", allowDowngradeToInsecure)
                + field("Allow-Insecure", allowInsecure)
                + field("Allow-Weak", allowWeak)
                + field("Architectures", architectures)
                + field("By-Hash", byHash)
                + field("Check-Date", checkDate)
                + field("Check-Valid-Until", checkValidUntil)
                + field("Components", components)
                + field("Date-Max-Future", dateMaxFuture)
                + field("Enabled", enabled)
                + field("Inrelease-Path", inreleasePath)
                + field("Languages", languages)
                + field("X-Repolib-Name", Optional.of(name))
                + field("Pdiffs", pdiffs)
                + field("Signed-By", key)
                + field("Suites", suites)
                + field("Targets", targets)
                + field("Trusted", trusted)
                + field("Types", Optional.of(types))
                + field("URIs", uris);
    }

    private static String field(String name, Optional<?> value) {
        if (value.isEmpty()) {
            return "";
        }
        String text = switch (value.get()) {
            case Boolean set -> set ? "yes" : "no";
            case List<?> words -> words.stream().map(String::valueOf).collect(Collectors.joining(" "));
            case Object other -> other.toString();
        };
        if (!text.contains("\n")) {
            return name + (text.isEmpty() ? ":" : ": ") + text + "\n";
        }
        return text.strip()
                .lines()
                .map(line -> "    " + (line.isBlank() ? "." : line.strip()) + "\n")
                .collect(Collectors.joining("", name + ":\n", ""));
    }
}

package dev.rappel.ansible.modules.packages;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.modules.EnvironmentNames;
import dev.rappel.modules.config.Presence;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments of Ansible's {@code apt_key}. */
public record AptKeyArguments(
        @Doc("The key's ID or fingerprint. Default: that of the first key in the source.")
        Optional<String> id,

        @Doc("The URL of the key.") Optional<String> url,
        @Doc("The armored key.") Optional<String> data,
        @Doc("The path of the key on the host.") Optional<String> file,

        @Doc("The keyring. Default: apt's trusted keyrings.")
        Optional<String> keyring,

        @Doc("Whether apt should trust the key.") @DefaultValue("present")
        Presence state,

        @Doc("Must be true.") @DefaultValue("true") boolean validateCerts,

        @Doc("Environment variables for the download.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("The time limit for the download.") @DefaultValue("2m")
        Duration deadline) {
    public AptKeyArguments {
        id = id.filter(text -> !text.isEmpty())
                .map(text -> text.toUpperCase(Locale.ROOT).replaceFirst("^0X", ""));
        if (id.filter(text -> !text.matches("[0-9A-F]{8}|[0-9A-F]{16,}")).isPresent()) {
            throw new IllegalArgumentException("`id` must be 8, 16 or more hexadecimal digits");
        }
        long sources = Stream.of(url, data, file).filter(Optional::isPresent).count();
        if (sources > 1 || (sources == 0 && id.isEmpty())) {
            throw new IllegalArgumentException("give one of `url`, `data` and `file`, or `id` alone");
        }
        if (Stream.of(file, keyring).flatMap(Optional::stream).anyMatch(path -> !path.startsWith("/"))) {
            throw new IllegalArgumentException("`file` and `keyring` must be absolute paths");
        }
        if (!validateCerts) {
            throw new IllegalArgumentException("`validate_certs: false` is not supported; pass the key as `data`");
        }
        EnvironmentNames.check(environment.keySet());
    }
}

package dev.rappel.modules.query;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Arguments of {@code getent}, with Ansible's names and semantics. */
public record GetentArguments(
        @Doc("The database, such as `passwd`, `group` or `hosts`.") @ExampleValue("passwd")
        String database,

        @Doc("The key to look up. If omitted, all entries are returned.") @ExampleValue("app")
        Optional<String> key,

        @Doc("The name service to use instead of those in nsswitch.conf.") @ExampleValue("files")
        Optional<String> service,

        @Doc(
                "The field separator. Default: white space. For `passwd`, `group`, `shadow` and `gshadow` it is always `:`.")
        @ExampleValue("\":\"")
        Optional<String> split,

        @Doc("Whether a missing key fails the task. Otherwise its entry is null.") @DefaultValue("true")
        boolean failKey,

        @Doc("The timeout of the query.") @DefaultValue("1m")
        Duration deadline) {

    private static final Set<String> ACCOUNT_DATABASES = Set.of("passwd", "group", "shadow", "gshadow");

    public GetentArguments {
        if (split.filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException("`split` must not be empty");
        }
        // Another separator could put a password hash into a key, where it cannot be masked.
        if (ACCOUNT_DATABASES.contains(database) && !split.orElse(":").equals(":")) {
            throw new IllegalArgumentException("`split` must be `:` for the database `" + database + "`");
        }
    }

    List<String> fields(String line) {
        Optional<String> separator = ACCOUNT_DATABASES.contains(database) ? Optional.of(":") : split;
        return List.of(separator
                .map(text -> line.split(Pattern.quote(text), -1))
                .orElseGet(() -> line.strip().split("\\s+")));
    }

    /** Whether an entry may hold a password hash. Without shadow files, passwd and group entries do. */
    boolean isSecret(List<String> fields) {
        return database.endsWith("shadow")
                || (ACCOUNT_DATABASES.contains(database)
                        && fields.size() > 1
                        && !fields.get(1).matches("[x*!]*"));
    }
}

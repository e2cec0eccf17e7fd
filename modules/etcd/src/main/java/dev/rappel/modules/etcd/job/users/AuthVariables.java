package dev.rappel.modules.etcd.job.users;

import dev.rappel.modules.etcd.member.passwords.Grant;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Represent;
import org.yaml.snakeyaml.representer.Representer;

/** Writes the stored users and roles as the variables of {@code etcd.auth}, without passwords. */
final class AuthVariables {
    private AuthVariables() {}

    static String of(StoredAuth stored) {
        Map<String, Object> roles = new TreeMap<>();
        StringBuilder omitted = new StringBuilder();
        stored.rules().roles().forEach((name, grants) -> {
            if (grants.stream().allMatch(AuthVariables::isText)) {
                roles.put(name, grants.stream().map(AuthVariables::permission).toList());
            } else {
                omitted.append("# The role ")
                        .append(name.replaceAll("\\R", " "))
                        .append(" is omitted, because its keys are not text.\n");
            }
        });
        Map<String, Object> users = new TreeMap<>();
        stored.rules().users().forEach((name, held) -> {
            // Copies, because a shared list would be written as an alias.
            Map<String, Object> user = new TreeMap<>(Map.of("roles", new ArrayList<>(held)));
            if (stored.hash(name).isEmpty()) {
                user.put("no_password", true);
            }
            users.put(name, user);
        });
        DumperOptions options = new DumperOptions();
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        return omitted
                + new Yaml(new Verbatim(options), options)
                        .dump(new TreeMap<>(Map.of(
                                "etcd_auth_enabled",
                                stored.rules().enabled(),
                                "etcd_roles",
                                roles,
                                "etcd_users",
                                users)));
    }

    private static boolean isText(Grant grant) {
        return grant.prefix().isPresent()
                || (grant.key().isValidUtf8() && grant.end().isValidUtf8());
    }

    private static Map<String, String> permission(Grant grant) {
        Map<String, String> fields =
                new TreeMap<>(Map.of("access", grant.access().toString()));
        if (grant.prefix().isPresent()) {
            fields.put("prefix", grant.prefix().get());
        } else {
            fields.put("key", grant.key().toStringUtf8());
            if (!grant.end().isEmpty()) {
                fields.put("range_end", grant.end().toStringUtf8());
            }
        }
        return fields;
    }

    /** Tags the text that would otherwise be read as a template. */
    private static final class Verbatim extends Representer {
        Verbatim(DumperOptions options) {
            super(options);
            Represent plain = Objects.requireNonNull(representers.get(String.class));
            representers.put(
                    String.class,
                    text -> text.toString().matches("(?s).*\\{[{%#].*")
                            ? representScalar(new Tag("!unsafe"), text.toString())
                            : plain.representData(text));
        }
    }
}

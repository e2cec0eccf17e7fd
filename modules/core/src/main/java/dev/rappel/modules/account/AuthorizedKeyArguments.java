package dev.rappel.modules.account;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.modules.config.Presence;
import dev.rappel.modules.file.path.HostPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments of {@code authorized_key}. */
public record AuthorizedKeyArguments(
        @Doc("The user whose file is edited.") @ExampleValue("deploy")
        String user,

        @Doc("The public keys, one per line. A URL needs an Ansible playbook and ansible-core.")
        @ExampleValue("ssh-ed25519 AAAAC3Nza ops@example.com")
        @UnimplementedValues(value = "(https?|file)://.+", selectsTarget = true)
        String key,

        @Doc("Whether the keys should be authorized (`present`) or not (`absent`).") @DefaultValue("present")
        Presence state,

        @Doc("The file to edit. Default: `.ssh/authorized_keys` in the home directory.")
        @ExampleValue("/etc/ssh/authorized_keys/deploy")
        Optional<String> path,

        @Doc(
                "Whether a change also gives the file's directory to the user, with mode 0700. Turn it off for a shared directory.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean manageDir,

        @Doc("The options to put before each key.") @ExampleValue("no-port-forwarding")
        Optional<String> keyOptions,

        @Doc("The comment to put after each key.") @ExampleValue("backup")
        Optional<String> comment,

        @Doc("Whether to remove all other lines from the file.") @DefaultValue("false") @ExampleValue("true")
        boolean exclusive,

        @Doc("Whether to edit a file that is reached through a symbolic link.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean follow,

        @Doc("Has no effect; Ansible uses it only for URLs.") @DefaultValue("true")
        boolean validateCerts) {
    public AuthorizedKeyArguments {
        if (user.isEmpty() || user.startsWith("-")) {
            throw new IllegalArgumentException("`user` must be the name of a user");
        }
        path.ifPresent(file -> HostPath.of("path", file));
        if (key.startsWith("http") || key.startsWith("file")) {
            throw new IllegalArgumentException(
                    "`key` must be the key itself, not a URL; fetch it with `uri` or `slurp` first");
        }
        if (Stream.of(keyOptions, comment).flatMap(Optional::stream).anyMatch(text -> text.contains("\n"))) {
            throw new IllegalArgumentException("`key_options` and `comment` must be a single line");
        }
        if (keyOptions
                .filter(options ->
                        AuthorizedKey.parse(options + " ssh-rsa AAAA").isEmpty())
                .isPresent()) {
            throw new IllegalArgumentException(
                    "`key_options` must be separated by commas, with spaces only in double quotes");
        }
        if (lines(key).anyMatch(line -> AuthorizedKey.parse(line).isEmpty())) {
            throw new IllegalArgumentException("`key` has a line that is not an SSH public key");
        }
    }

    private static Stream<String> lines(String key) {
        return key.lines().filter(line -> !line.isEmpty() && !line.startsWith("#"));
    }

    /** Returns the file's text after the task. Lines of other keys stay as they are. */
    String edit(String text) {
        List<String> lines = new ArrayList<>(text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)")));
        List<AuthorizedKey> keys = lines(key)
                .flatMap(line -> AuthorizedKey.parse(line).stream())
                .map(one -> new AuthorizedKey(
                        keyOptions.orElse(one.options()), one.type(), one.blob(), comment.orElse(one.comment())))
                .toList();
        boolean wanted = state == Presence.PRESENT;
        Map<String, AuthorizedKey> byBlob = new LinkedHashMap<>();
        keys.forEach(one -> byBlob.put(one.blob(), one));
        lines.removeIf(line -> AuthorizedKey.parse(line)
                .flatMap(old -> Optional.ofNullable(byBlob.get(old.blob())).map(one -> !wanted || !one.isSame(old)))
                .orElse(wanted && exclusive));
        StringBuilder edited = new StringBuilder(String.join("", lines));
        for (AuthorizedKey one : byBlob.values()) {
            if (wanted
                    && lines.stream()
                            .flatMap(line -> AuthorizedKey.parse(line).stream())
                            .noneMatch(one::isSame)) {
                edited.append(edited.isEmpty() || edited.charAt(edited.length() - 1) == '\n' ? "" : "\n")
                        .append(one.line());
            }
        }
        return edited.toString();
    }
}

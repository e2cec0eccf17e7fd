package dev.rappel.modules.account;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Arguments of {@code user}. Names follow Ansible where the meaning is the same. */
public record UserArguments(
        @Doc("The name of the user.") @ExampleValue("app") String name,

        @Doc("The UID. Default: any unused one.") @ExampleValue("1500")
        Optional<Long> uid,

        @Doc("The primary group. Default for a new user: a group named after the user.") @ExampleValue("app")
        Optional<String> group,

        @Doc("The supplementary groups; `[]` for none. If omitted, they are left unchanged.")
        @ExampleValue("[docker, adm]")
        Optional<List<String>> groups,

        @Doc("Whether the user stays in groups that `groups` does not list.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean append,

        @Doc("The login shell.") @ExampleValue("/bin/bash") Optional<String> shell,

        @Doc("The home directory. Files in the old one are not moved. Default for a new user: `/home/NAME`.")
        @ExampleValue("/srv/app")
        Optional<String> home,

        @Doc("Whether to create a missing home directory from `/etc/skel`.")
        @DefaultValue("true")
        @ExampleValue("false")
        boolean createHome,

        @Doc("Whether a new user is created as a system user.") @DefaultValue("false") @ExampleValue("true")
        boolean system,

        @Doc("The password hash, as printed by `openssl passwd -6`; `!` disables password login. If omitted, the"
                + " password is left unchanged.")
        @ExampleValue("\"$6$salt$hash\"")
        Optional<Value.Secret> password,

        @Doc("`always` also sets `password` for an existing user; `on_create` sets it only for a new user.")
        @DefaultValue("always")
        @ExampleValue("on_create")
        String updatePassword,

        @Doc("The user's full name, or a description of the account.") @ExampleValue("The application")
        Optional<String> comment,

        @Doc("Whether the user should exist (`present`) or not (`absent`).") @DefaultValue("present")
        GroupArguments.State state,

        @Doc("With `state: absent`, whether to also remove the home directory and mail spool.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean remove,

        @FlattenedRecord SshKeyGenerationArguments sshKey) {

    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[^/:\\p{Cntrl}]+)+");

    /** A crypt(5) hash or a marker that locks the account. Does not match a plaintext password. */
    private static final Pattern HASH = Pattern.compile("[!*]{0,2}(\\$[^$:\\s]+\\$[^:\\s]+)?|[!*]{1,2}[^:\\s]*");

    /** Any name can be absent. But the tools would take one for an option, a UID or several fields. */
    private static final Pattern REMOVABLE = Pattern.compile("(?!-)(?=.*\\p{L})[^:\\p{Cntrl}]+");

    public UserArguments {
        if (state != GroupArguments.State.ABSENT || !REMOVABLE.matcher(name).matches()) {
            GroupArguments.checkName("name", name);
        }
        uid.ifPresent(number -> GroupArguments.checkNumber("uid", number));
        group.ifPresent(one -> GroupArguments.checkName("group", one));
        groups = groups.map(CommaSeparated::split);
        groups.ifPresent(all -> all.forEach(one -> GroupArguments.checkName("groups", one)));
        home.map(UserArguments::stripTrailingSlashes)
                .filter(path -> !path.equals("/"))
                .ifPresent(path -> checkPath("home", path));
        shell.ifPresent(path -> checkPath("shell", path));
        if (comment.filter(text -> !text.matches("[^:\\p{Cntrl}]*")).isPresent()) {
            throw new IllegalArgumentException("`comment` must be a single line without `:`");
        }
        if (!updatePassword.matches("always|on_create")) {
            throw new IllegalArgumentException("`update_password` must be `always` or `on_create`");
        }
        if (password.isPresent() && !HASH.matcher(hash(password)).matches()) {
            throw new IllegalArgumentException(
                    "`password` must be a hash, as printed by `openssl passwd -6`, not the plaintext password");
        }
    }

    static String stripTrailingSlashes(String path) {
        return path.replaceFirst("(?<=.)/+$", "");
    }

    static void checkPath(String argument, String path) {
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException(
                    "`" + argument + "` must be an absolute path without `:`, not `" + path + "`");
        }
    }

    /** Whether the password is also set for an existing user. */
    public boolean updatesPassword() {
        return updatePassword.equals("always");
    }

    private static String hash(Optional<Value.Secret> password) {
        return password.filter(hidden -> hidden.reveal() instanceof Value.Scalar)
                .map(hidden -> ((Value.Scalar) hidden.reveal()).written())
                .orElse("");
    }
}

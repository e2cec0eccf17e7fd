package dev.rappel.ansible.modules.account;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.UnimplementedValues;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.account.GroupArguments;
import dev.rappel.modules.account.SshKeyGenerationArguments;
import dev.rappel.modules.account.UserArguments;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Arguments of Ansible's {@code user}. */
public record AnsibleUserArguments(
        @Doc("The name of the user.") String name,

        @Doc("Whether the user should exist.") @DefaultValue("present")
        GroupArguments.State state,

        @Doc("The UID.") Optional<Long> uid,

        @Doc("Whether another user may have the same UID.") @DefaultValue("false")
        boolean nonUnique,

        @Doc("The primary group, by name or number.") Optional<String> group,
        @Doc("The supplementary groups.") Optional<List<String>> groups,

        @Doc("Whether the user stays in other groups.") @DefaultValue("false")
        boolean append,

        @Doc("The GECOS field.") Optional<String> comment,
        @Doc("The login shell.") Optional<String> shell,
        @Doc("The home directory.") Optional<String> home,

        @Doc("Whether to create a missing home directory.") @DefaultValue("true")
        boolean createHome,

        @Doc("Whether to move the old home directory to `home`.") @DefaultValue("false")
        boolean moveHome,

        @Doc("The template of a new home directory.") @DefaultValue("/etc/skel")
        String skeleton,

        @Doc("The umask for a new home directory.") Optional<String> umask,

        @Doc("Whether a new user is a system user.") @DefaultValue("false")
        boolean system,

        @Doc("The password hash.") Optional<String> password,

        @Doc("`always` or `on_create`.") @DefaultValue("always")
        String updatePassword,

        @Doc("Whether the password is locked.") Optional<Boolean> passwordLock,

        @Doc("Whether removing the user deletes the home directory.") @DefaultValue("false")
        boolean remove,

        @Doc("Whether to remove a user who is logged in.") @DefaultValue("false")
        boolean force,

        @Doc("`true` needs ansible-core.") @DefaultValue("false") @UnimplementedValues("true")
        boolean local,

        @FlattenedRecord PasswordAging aging,
        @FlattenedRecord SshKeyGenerationArguments sshKey) {
    public AnsibleUserArguments {
        groups = groups.map(CommaSeparated::split);
        if (local) {
            throw new IllegalArgumentException(
                    "`local` is not supported: accounts are changed with useradd, not libuser");
        }
        if (force && sshKey.generateSshKey()) {
            throw new IllegalArgumentException(
                    "`force` with `generate_ssh_key` would replace the key on every run; remove `force`");
        }
        if (umask.filter(mask -> !mask.matches("0?[0-7]{1,3}")).isPresent()) {
            throw new IllegalArgumentException("`umask` must be an octal number in quotes");
        }
        umask = umask.map(mask -> "0" + mask);
        // The native arguments validate the rest.
        var _ = new UserArguments(
                name,
                uid,
                Optional.empty(),
                Optional.empty(),
                append,
                shell,
                home,
                createHome,
                system,
                password.map(AnsibleUserArguments::secret),
                updatePassword,
                comment,
                state,
                remove,
                sshKey);
        Stream.concat(group.stream(), groups.stream().flatMap(List::stream))
                .filter(one -> !one.matches("[0-9]+"))
                .forEach(one -> GroupArguments.checkName("group", one));
    }

    static Value.Secret secret(String text) {
        return new Value.Secret(new Value.Text(text));
    }

    /** Returns the primary and the supplementary groups. */
    List<String> allGroups() {
        return Stream.concat(group.stream(), groups.stream().flatMap(List::stream))
                .toList();
    }
}

package dev.rappel.ansible.modules.account;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.account.SshKeyGenerationArguments;
import dev.rappel.modules.account.UserArguments;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The output of {@code user-details.sh}, and the native arguments that follow from it. */
public record UserDetails(Map<String, String> fields) {
    private static final String SCRIPT = ScriptFactory.text(UserDetails.class, "user-details.sh");
    private static final String GROUP = "group:";
    private static final String OWN_GROUP = "own_group";

    static UserDetails observe(HostAccess host, AnsibleUserArguments args) throws Failure, InterruptedException {
        Stream<Value> parameters = Stream.of(
                new Value.Text(args.name()),
                args.password().<Value>map(AnsibleUserArguments::secret).orElse(new Value.Text("")),
                new Value.Text(args.home().orElse("")),
                new Value.Text(args.sshKey().generateSshKey() ? args.sshKey().file() : ""));
        Script script = Script.of(
                SCRIPT,
                Duration.ofMinutes(1),
                Stream.concat(parameters, args.allGroups().stream().map(Value.Text::new))
                        .toArray(Value[]::new));
        return new UserDetails(ScriptFactory.parseOutput(
                host.run(script.withImpact(Script.Impact.NONE)), "cannot list the host's users"));
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    Optional<String> get(String field) {
        return Optional.ofNullable(fields.get(field));
    }

    /** Returns the details after a group with the user's name has been created. */
    public UserDetails withOwnGroup() {
        Map<String, String> predicted = new HashMap<>(fields);
        predicted.put(OWN_GROUP, "yes");
        return new UserDetails(predicted);
    }

    /** Returns the groups that the task gives by a number that the host does not have. */
    List<String> unknownGids(AnsibleUserArguments args) {
        return args.allGroups().stream()
                .filter(group -> groupName(group).isEmpty())
                .toList();
    }

    private Optional<String> groupName(String written) {
        return written.matches("[0-9]+") ? get(GROUP + written) : Optional.of(written);
    }

    /** Returns the native arguments that have the same effect on this host. */
    public UserArguments toNative(AnsibleUserArguments args) {
        boolean isNew = has("default_group");
        // If a group has the new user's name, Ansible passes -N to useradd, which selects the default group.
        Optional<String> group = args.group()
                .flatMap(this::groupName)
                .or(() -> get("default_group").filter(name -> has(OWN_GROUP) && !name.isEmpty()));
        SshKeyGenerationArguments key = args.sshKey();
        return new UserArguments(
                args.name(),
                args.uid(),
                group,
                args.groups()
                        .map(all -> all.stream()
                                .flatMap(one -> groupName(one).stream())
                                .toList()),
                args.append(),
                args.shell(),
                isNew ? get("home") : args.home(),
                args.createHome(),
                args.system(),
                args.password()
                        .map(hash -> AnsibleUserArguments.secret(
                                args.passwordLock().orElse(false) && !hash.startsWith("!") ? "!" + hash : hash)),
                args.updatePassword(),
                args.comment(),
                args.state(),
                args.remove(),
                new SshKeyGenerationArguments(
                        key.generateSshKey(),
                        key.sshKeyType(),
                        key.sshKeyBits(),
                        key.sshKeyFile(),
                        key.sshKeyComment().or(() -> get("hostname").map(name -> "ansible-generated on " + name))));
    }
}

package dev.rappel.engine.plan;

import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The command-line options that a plan was created with.
 *
 * @param playbooks the playbook paths, as given
 * @param inventories the {@code -i} values, as given
 * @param limit {@code --limit}
 * @param extra the {@code -e} values, as given, with secrets masked
 * @param tags {@code --tags}
 * @param skipTags {@code --skip-tags}
 * @param become {@code --become}: tasks run as root unless they specify otherwise
 * @param access the login and vault options
 * @param ansible {@code --ansible}: the playbooks are read as Ansible playbooks
 * @param config the settings that were taken from Ansible's configuration
 * @param task the task that takes the place of the playbooks
 * @param cluster the part of the inventory that the playbooks see
 * @param accepted {@code --accept}, also of the commands that this one continues
 */
public record PlanRequest(
        List<String> playbooks,
        List<String> inventories,
        Optional<String> limit,
        List<String> extra,
        List<String> tags,
        List<String> skipTags,
        boolean become,
        AccessSettings access,
        boolean ansible,
        AnsibleConfig config,
        Optional<AdHocTask> task,
        Optional<ClusterSelection> cluster,
        Acceptances accepted) {
    public PlanRequest {
        playbooks = List.copyOf(playbooks);
        inventories = List.copyOf(inventories);
        extra = List.copyOf(extra);
        tags = List.copyOf(tags);
        skipTags = List.copyOf(skipTags);
    }

    /** Creates a request without login or vault options. */
    public PlanRequest(
            List<String> playbooks,
            List<String> inventories,
            Optional<String> limit,
            List<String> extra,
            List<String> tags,
            List<String> skipTags,
            boolean become) {
        this(
                playbooks,
                inventories,
                limit,
                extra,
                tags,
                skipTags,
                become,
                AccessSettings.NONE,
                false,
                AnsibleConfig.NONE,
                Optional.empty(),
                Optional.empty(),
                Acceptances.NONE);
    }

    /** Returns a copy that reads other inventories and variables. */
    public PlanRequest withInputs(List<String> otherInventories, List<String> otherExtra) {
        return new PlanRequest(
                playbooks,
                otherInventories,
                limit,
                otherExtra,
                tags,
                skipTags,
                become,
                access,
                ansible,
                config,
                task,
                cluster,
                accepted);
    }

    /** Returns a copy whose limit also excludes these hosts. */
    public PlanRequest without(List<String> hosts) {
        return withLimit(HostLimit.narrow(limit, HostLimit.excluding(hosts)));
    }

    public PlanRequest withLimit(String other) {
        return new PlanRequest(
                playbooks,
                inventories,
                Optional.of(other),
                extra,
                tags,
                skipTags,
                become,
                access,
                ansible,
                config,
                task,
                cluster,
                accepted);
    }

    public PlanRequest with(AccessSettings other) {
        return new PlanRequest(
                playbooks,
                inventories,
                limit,
                extra,
                tags,
                skipTags,
                become,
                other,
                ansible,
                config,
                task,
                cluster,
                accepted);
    }

    public PlanRequest accepting(Acceptances others) {
        return new PlanRequest(
                playbooks,
                inventories,
                limit,
                extra,
                tags,
                skipTags,
                become,
                access,
                ansible,
                config,
                task,
                cluster,
                others);
    }

    /** Whether an {@code -i} or {@code -e} argument names a pipe, which can be read only once. */
    public static boolean isPipe(String argument) {
        return argument.matches("@?/dev/(fd/[0-9]+|stdin)");
    }

    /** Summarizes the playbooks and inventories in one line. */
    public String line() {
        String what = task.map(adHoc -> "exec " + adHoc.module())
                .orElseGet(
                        () -> playbooks.stream().map(BundledPlaybooks::shorten).collect(Collectors.joining(", ")));
        return (inventories.isEmpty() ? what : what + "   inventory " + String.join(", ", inventories))
                + cluster.map(selected -> "   cluster " + selected.name()).orElse("");
    }

    /**
     * Returns the shell-quoted arguments of {@code rappel plan} or {@code rappel run} that repeat
     * this request.
     */
    public String quotedArguments() {
        return ShellWords.join(arguments());
    }

    /** Returns the arguments that repeat this request, unquoted. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(
                playbooks.stream().map(BundledPlaybooks::shorten).toList());
        task.ifPresent(adHoc -> arguments.addAll(adHoc.commandLine()));
        if (ansible) {
            arguments.add("--ansible");
            config.file().ifPresent(file -> arguments.addAll(List.of("--ansible-config", file)));
            config.text(AnsibleSetting.ANSIBLE_VERSION)
                    .ifPresent(version -> arguments.addAll(List.of("--ansible-version", version)));
        }
        inventories.forEach(i -> arguments.addAll(List.of("-i", i)));
        cluster.ifPresent(
                selected -> arguments.addAll(List.of("--each", selected.each(), "--cluster", selected.name())));
        limit.ifPresent(l -> arguments.addAll(List.of("-l", l)));
        extra.forEach(e -> arguments.addAll(List.of("-e", e)));
        tags.forEach(t -> arguments.addAll(List.of("-t", t)));
        skipTags.forEach(t -> arguments.addAll(List.of("--skip-tags", t)));
        if (become) {
            arguments.add("-b");
        }
        arguments.addAll(access.arguments());
        arguments.addAll(accepted.arguments());
        return arguments;
    }
}

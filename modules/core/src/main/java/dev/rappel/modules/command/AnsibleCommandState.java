package dev.rappel.modules.command;

import java.util.Optional;

/**
 * The state of a command on a host.
 *
 * @param existing the path in {@code creates}, if it exists
 * @param absent the path in {@code removes}, if it does not exist
 * @param script the local file of a {@code script} task, if it exists
 * @param missingUnit the unit in {@code disrupts}, if no host has it
 * @param ran the command's result, once it has run
 * @param rebootBegun see {@link CommandState.Need.RebootBegun}
 */
public record AnsibleCommandState(
        Optional<String> existing,
        Optional<String> absent,
        Optional<LocalScript> script,
        Optional<String> missingUnit,
        Optional<CommandState.Ran> ran,
        boolean rebootBegun) {
    static final AnsibleCommandState NEEDED = new AnsibleCommandState(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);
    static final AnsibleCommandState REBOOT_BEGUN = new AnsibleCommandState(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true);

    boolean isSkipped() {
        return existing.isPresent() || absent.isPresent();
    }

    AnsibleCommandState withPaths(Optional<String> nowExisting, Optional<String> nowAbsent) {
        return new AnsibleCommandState(nowExisting, nowAbsent, script, missingUnit, ran, rebootBegun);
    }

    AnsibleCommandState withResult(CommandState.Ran result) {
        return new AnsibleCommandState(existing, absent, script, missingUnit, Optional.of(result), false);
    }
}

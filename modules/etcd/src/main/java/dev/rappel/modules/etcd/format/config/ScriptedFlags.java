package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the options that a wrapper script is written to pass to etcd, for a member that has no process to show them. */
final class ScriptedFlags {
    private ScriptedFlags() {}

    /** Returns none unless exactly one command starts etcd. What only a run could tell is left as {@code ${…}}. */
    static List<ConfigSetting> of(ConfigSources source) {
        UnitCommands unit = new UnitCommands(source);
        List<WrapperScript.Command> starts = starts(unit);
        if (starts.size() != 1) {
            return List.of();
        }
        WrapperScript.Command start = starts.getFirst();
        // A variable that the script exports replaces the unit's, as a flag does.
        List<String> command = new ArrayList<>(List.of("etcd"));
        start.environment().options().stream()
                .filter(option -> !unit.environment().options().contains(option))
                .forEach(option -> command.add("--" + option.name() + "=" + option.value()));
        start.environment()
                .last("ETCD_CONFIG_FILE")
                .filter(file -> !unit.environment().all().contains(file))
                .ifPresent(file -> command.add("--config-file=" + file.value()));
        prefix(start)
                .map(word -> word.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> ReplacementOption.flag(parts[0])
                        .filter(KnownOptions::isFlag)
                        .ifPresent(flag -> command.add("--" + flag + "=" + parts[1])));
        command.addAll(arguments(start));
        return FlagParser.read(command, source.unit());
    }

    /** Whether no argument of etcd is an expansion, which could stand for any flags. */
    static boolean areComplete(ConfigSources source) {
        return starts(new UnitCommands(source)).stream()
                .flatMap(start -> arguments(start).stream())
                .noneMatch(word -> word.startsWith("$"));
    }

    static boolean areKnown(ConfigSources source) {
        return starts(new UnitCommands(source)).size() == 1 && areComplete(source);
    }

    private static List<WrapperScript.Command> starts(UnitCommands unit) {
        return unit.started()
                .filter(command -> command.words().stream().anyMatch(ScriptedFlags::isEtcd))
                .filter(command -> arguments(command).stream().limit(1).allMatch(word -> word.startsWith("-")))
                .filter(command -> prefix(command)
                                .allMatch(word -> word.matches(
                                        "(?s)\\w+=.*|(.*/)?(env|nice|ionice|taskset|chrt|numactl)|-.*|[0-9,-]+"))
                        || !arguments(command).isEmpty())
                .toList();
    }

    private static boolean isEtcd(CommandWord word) {
        return word.baseName().matches("etcd(-?v?[0-9.]+)?") && !word.value().contains("=");
    }

    /** Returns what precedes etcd, such as assignments. */
    private static Stream<String> prefix(WrapperScript.Command command) {
        return command.words().stream().takeWhile(word -> !isEtcd(word)).map(CommandWord::value);
    }

    /** Returns what follows etcd, which a program such as {@code nice} may start. */
    private static List<String> arguments(WrapperScript.Command command) {
        return command.words().stream()
                .dropWhile(word -> !isEtcd(word))
                .skip(1)
                .map(CommandWord::value)
                .toList();
    }
}

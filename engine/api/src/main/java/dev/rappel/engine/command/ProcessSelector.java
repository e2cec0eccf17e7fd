package dev.rappel.engine.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Selects processes of a host, as a command's text does. Only the host can tell which they are. */
public record ProcessSelector(Kind kind, List<String> arguments) {
    public static final ProcessSelector ANY = of(Kind.ANY);

    public ProcessSelector {
        arguments = List.copyOf(arguments);
    }

    /** How the processes are selected, and what the arguments are. */
    public enum Kind {
        /** The arguments of {@code pgrep}. */
        PGREP,
        /** Names of programs. */
        PIDOF,
        /** The arguments of {@code fuser}, without its signal. */
        FUSER,
        /** The arguments of {@code lsof}. */
        LSOF,
        PID_FILE,
        PID,
        /** The main process of a systemd unit. */
        UNIT,
        /** A container engine, and the name of one of its containers. */
        CONTAINER,
        /** Any container of Docker, Podman or containerd. */
        CONTAINERS,
        /** Any pod. */
        PODS,
        /** Any child of supervisord. */
        SUPERVISED,
        /** The text does not tell. */
        ANY
    }

    static ProcessSelector of(Kind kind, String... arguments) {
        return new ProcessSelector(kind, List.of(arguments));
    }

    /** @param unit empty if the text does not name it */
    public static ProcessSelector ofUnit(Optional<String> unit) {
        return unit.map(name -> of(Kind.UNIT, name.contains(".") ? name : name + ".service"))
                .orElse(ANY);
    }

    /** Whether the arguments say which program is meant, unlike a port or a process ID. */
    public boolean namesProgram() {
        return switch (kind) {
            case PGREP, PIDOF, PID_FILE, UNIT, CONTAINER -> true;
            case FUSER, LSOF, PID, CONTAINERS, PODS, SUPERVISED, ANY -> false;
        };
    }

    /** Whether an argument contains this lower-case name. */
    public boolean mentions(String name) {
        return arguments.stream().anyMatch(word -> word.toLowerCase(Locale.ROOT).contains(name));
    }

    /** Whether the command acts on all the selected processes, rather than on some that the text does not identify. */
    public boolean isExact() {
        return switch (kind) {
            case PGREP, PIDOF, PID_FILE, UNIT, CONTAINER, FUSER, LSOF, PID -> true;
            case CONTAINERS, PODS, SUPERVISED, ANY -> false;
        };
    }
}

package dev.rappel.engine.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A program's arguments, divided into options and operands.
 *
 * @param options the options as written, without values that are separate arguments
 */
record CommandArgumentList(List<String> options, List<String> operands) {
    /**
     * Parses arguments in which options may follow operands.
     *
     * @param valued the options whose value is the next argument
     */
    static CommandArgumentList parse(List<String> arguments, Set<String> valued) {
        return parse(arguments, valued, Integer.MAX_VALUE);
    }

    /** Parses arguments in which everything after the first {@code ownOperands} operands belongs to another command. */
    static CommandArgumentList parse(List<String> arguments, Set<String> valued, int ownOperands) {
        List<String> options = new ArrayList<>();
        List<String> operands = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (operands.size() > ownOperands || !argument.startsWith("-")) {
                operands.add(argument);
            } else {
                options.add(argument);
                i += valued.contains(argument) ? 1 : 0;
            }
        }
        return new CommandArgumentList(options, operands);
    }

    /** Whether one of these options is given, with or without {@code =value}. */
    boolean has(String... names) {
        return options.stream().map(option -> option.split("=", 2)[0]).anyMatch(List.of(names)::contains);
    }

    /** Returns an operand, or an empty string if there are fewer. */
    String operand(int index) {
        return index < operands.size() ? operands.get(index) : "";
    }

    List<String> operandsFrom(int index) {
        return operands.subList(Math.min(index, operands.size()), operands.size());
    }
}

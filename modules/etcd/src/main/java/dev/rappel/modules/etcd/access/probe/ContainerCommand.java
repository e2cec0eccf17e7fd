package dev.rappel.modules.etcd.access.probe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a stopped container will start etcd.
 *
 * @param arguments etcd's command line, as far as the container's own shows it
 * @param entrypoint the program that starts etcd, and may change its options; empty if that is etcd itself
 */
public record ContainerCommand(List<String> arguments, List<String> environment, Optional<String> entrypoint) {
    /** @param command the container's entrypoint with its arguments */
    static ContainerCommand of(List<String> command, List<String> environment) {
        // An argument with spaces before etcd is the script of `sh -c`.
        boolean scripted = command.stream()
                .takeWhile(word -> word.contains(" ") || !isEtcd(word))
                .anyMatch(word -> word.contains(" "));
        Stream<String> words = scripted
                ? command.stream()
                        .flatMap(line -> Stream.of(line.split("\\s+")))
                        .filter(word -> !word.isEmpty() && !word.equals("\\"))
                : command.stream();
        return new ContainerCommand(
                Stream.concat(
                                Stream.of("etcd"),
                                words.dropWhile(word -> !isEtcd(word)).skip(1))
                        .toList(),
                environment,
                Optional.of(command.getFirst()).filter(program -> !program.isEmpty() && !isEtcd(program)));
    }

    private static boolean isEtcd(String word) {
        return word.equals("etcd") || word.endsWith("/etcd");
    }
}

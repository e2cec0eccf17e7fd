package dev.rappel.modules.kubelet;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the kubelet finds in one file. */
public sealed interface PodDefinition {

    /** Reads the content of a manifest, in YAML or JSON. */
    static PodDefinition of(String text) {
        return PodDecoder.decode(text);
    }

    /** @param name {@code NAMESPACE/NAME}. Of several files with the same one, the kubelet runs only one */
    record Valid(String name, List<Container> containers) implements PodDefinition {}

    /** The kubelet skips the file, and stops a pod that it has run from it. */
    record Invalid(String why) implements PodDefinition {}

    /** The content is not available, or exceeds what Rappel reads. */
    record Unknown() implements PodDefinition {}

    /**
     * @param command empty for the image's entry point
     */
    record Container(String image, List<String> command, List<String> args) {

        /** Returns the arguments of its process, beginning with the binary; empty if the image decides on them. */
        public List<String> commandLine() {
            return command.isEmpty()
                    ? List.of()
                    : Stream.concat(command.stream(), args.stream()).toList();
        }

        /** Returns its first argument, unless that is a flag. */
        public Optional<String> subcommand() {
            return commandLine().stream().skip(1).findFirst().filter(argument -> !argument.startsWith("-"));
        }

        /** Returns the file name of its binary; empty if the image decides on it. */
        public String binary() {
            return command.isEmpty() ? "" : command.getFirst().replaceFirst(".*/", "");
        }
    }
}

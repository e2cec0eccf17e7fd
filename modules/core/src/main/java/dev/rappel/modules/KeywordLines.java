package dev.rappel.modules;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The output of a script whose lines each hold a keyword, a space and a value. */
public record KeywordLines(Map<String, List<String>> values) {
    public static KeywordLines parse(String output) {
        return parse(output, " ");
    }

    /** @param separator follows the keyword, in place of the space */
    public static KeywordLines parse(String output, String separator) {
        return new KeywordLines(output.lines()
                .map(line -> line.split(separator, 2))
                .filter(fields -> fields.length == 2)
                .collect(Collectors.groupingBy(
                        fields -> fields[0], Collectors.mapping(fields -> fields[1], Collectors.toList()))));
    }

    public List<String> all(String keyword) {
        return values.getOrDefault(keyword, List.of());
    }

    public Optional<String> first(String keyword) {
        return all(keyword).stream().findFirst();
    }

    /** Parses the output of a script, or fails with the message {@code what} if the script has failed. */
    public static KeywordLines read(ScriptResult reply, String what) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, what).evidence(reply.lastLines());
        }
        return parse(reply.out());
    }
}

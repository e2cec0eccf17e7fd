package dev.rappel.ansible.fallback;

import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the diff that one of Ansible's modules has returned is that of a private file. */
final class DiffPrivacy {
    private static final List<String> PATH_ARGUMENTS = List.of("path", "dest", "destfile", "file", "name");
    private static final Pattern READABLE_MODE =
            Pattern.compile("0?[0-7]{2,3}[4-7]|.*\\b[ugo]*[oa][ugo]*[=+][wxX]*r.*");
    private static final String SCRIPT = ShellResource.PRIVACY + "! is_private \"$1\"\n";

    private DiffPrivacy() {}

    /** A diff of text is private unless its file is known, and readable by all before and after the task. */
    static boolean isPrivate(HostAccess host, FallbackArguments args, Value.MapValue result)
            throws Failure, InterruptedException {
        if (!(result.fields().get("diff") instanceof Value.MapValue(var diff))
                || !(diff.get("before") instanceof Value.Text || diff.get("after") instanceof Value.Text)) {
            return false;
        }
        Optional<String> path = Stream.concat(
                        Stream.of(diff.get("before_header"), diff.get("after_header")),
                        PATH_ARGUMENTS.stream().map(args.arguments()::get))
                .flatMap(value -> value instanceof Value.Text(String text) ? Stream.of(text) : Stream.empty())
                .filter(text -> text.startsWith("/"))
                .map(text -> text.replaceFirst(" \\(content\\)$", ""))
                .findFirst();
        if (path.isEmpty() || closesFile(args.arguments().get("mode"))) {
            return true;
        }
        Script isReadable = Script.of(SCRIPT, Duration.ofMinutes(1), new Value.Text(path.get()));
        return !host.run(isReadable.withImpact(Script.Impact.NONE)).ok();
    }

    private static boolean closesFile(@Nullable Value mode) {
        return switch (mode) {
            case null -> false;
            case Value.Nothing _ -> false;
            case Value.Int bits -> HiddenContent.isPrivate((int) bits.number());
            case Value.Scalar text -> !READABLE_MODE.matcher(text.written()).matches();
            default -> true;
        };
    }
}

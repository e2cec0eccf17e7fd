package dev.rappel.engine.plan.allowance;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies what an act does, regardless of its description. Approving an act also approves any other act with an
 * equal signature.
 *
 * @param data the act's declared details or, if it has neither details nor a diff, the parameters and uploads of its
 *     steps. Script text is never included.
 */
public record ActSignature(Act.Kind kind, String subject, Optional<Act.Difference> difference, List<Object> data) {
    public ActSignature {
        data = List.copyOf(data);
    }

    public static ActSignature of(Act act) {
        Stream<String> hidden =
                HiddenContent.of(act).flatMap(HiddenContent::saved).map(HiddenContent.Saved::digest).stream();
        return new ActSignature(
                act.kind(),
                act.subject(),
                act.difference(),
                Stream.concat(data(act).stream(), hidden).toList());
    }

    private static List<Object> data(Act act) {
        Map<String, String> details = act.details();
        if (!details.isEmpty() || act.difference().isPresent()) {
            return List.of(details);
        }
        return act.steps().stream().map(ActSignature::data).toList();
    }

    private static Object data(Step step) {
        return switch (step) {
            case Step.Run(Script script) -> List.of(script.parameters(), script.environment());
            case Step.Put(Upload upload) ->
                List.of(upload.target(), upload.content().sha256(), upload.mode(), upload.owner());
        };
    }

    /** Whether both acts do the same kind of thing to the same subject. */
    public static boolean sameTarget(Act one, Act other) {
        return one.kind() == other.kind() && one.subject().equals(other.subject());
    }
}

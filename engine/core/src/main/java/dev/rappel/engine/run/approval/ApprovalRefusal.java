package dev.rappel.engine.run.approval;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.MaskedDiff;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the failure for acts that an allowance does not cover. */
public record ApprovalRefusal(Allowance allowance, KnownSecrets secrets) {
    private static final int MAX_DIFF_LINES = 40;

    public enum Reason implements Failure.Reason {
        NOT_IN_PLAN
    }

    /** @param changed whether this run has changed any host */
    Failure of(String title, List<Act> unapproved, boolean changed) {
        return Failure.of(
                        changed ? Failure.Kind.FAILED : Failure.Kind.STALE,
                        title + " would make a change that is not in the plan")
                .reason(Reason.NOT_IN_PLAN)
                .why(unapproved.stream().map(this::describe).collect(Collectors.joining("; ")))
                .evidence(unapproved.stream()
                        .flatMap(act -> drift(act).stream())
                        .limit(MAX_DIFF_LINES)
                        .toList())
                .help(
                        changed
                                ? "check what has changed on the host; `rappel resume` shows the remaining changes and asks for confirmation"
                                : "plan again and review the differences");
    }

    private String describe(Act act) {
        if (counterpart(act).isPresent()) {
            return act.subject() + " has changed since the plan was made";
        }
        return (act.kind() == Act.Kind.REMOVE ? "remove " : "") + act.line();
    }

    private Optional<Act> counterpart(Act act) {
        return allowance
                .scopes(PermitScope.Acts.class)
                .flatMap(planned -> planned.acts().stream())
                .filter(planned -> planned.kind().changes() && planned.subject().equals(act.subject()))
                .findFirst();
    }

    /** Returns the diff between the file at plan time and now; empty for secrets. */
    private List<String> drift(Act act) {
        if (act.difference().isEmpty()
                || HiddenContent.hidesFile(act)
                || counterpart(act).filter(HiddenContent::hidesFile).isPresent()) {
            return List.of();
        }
        Act.Difference now = act.difference().get();
        Value seen = counterpart(act)
                .flatMap(Act::difference)
                .map(Act.Difference::before)
                .orElse(now.after());
        if (seen instanceof Value.Text(String before)
                && now.before() instanceof Value.Text(String after)
                && !before.equals(after)) {
            return Stream.concat(
                            Stream.of("--- " + act.subject() + " as planned", "+++ " + act.subject() + " now"),
                            MaskedDiff.of(before, after, secrets).stream())
                    .toList();
        }
        return List.of();
    }
}

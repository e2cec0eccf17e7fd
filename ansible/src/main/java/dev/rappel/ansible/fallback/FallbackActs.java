package dev.rappel.ansible.fallback;

import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.NamedSecrets;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the one act of a task that ansible-core executes. */
record FallbackActs(String module, FallbackArguments args) {
    private static final int MAX_SHOWN_LENGTH = 60;
    private static final Set<String> OPEN_ARGUMENTS =
            Set.of("path", "dest", "src", "name", "state", "mode", "owner", "group", "user");

    /** Returns the act of a task whose changes are known only afterwards. */
    Act unknown() {
        String description = args.checkMode()
                ? "through Ansible, in check mode, which may have effects"
                : "through Ansible; what it changes is known later";
        return describe(Act.quiet(Act.Kind.CHANGE, module, description));
    }

    /** Like {@link #unknown}, for a module whose check mode may still yield a diff during the run. */
    Act unchecked() {
        return unknown().withAddedEffects(List.of(Approval.CONTENT_KNOWN_LATER));
    }

    /** Returns the act for a result of check mode that reports a change. */
    Act checked(Value.MapValue result, boolean isPrivate) {
        return describe(new Act(Act.Kind.CHANGE, module, "through Ansible", difference(result), false, List.of())
                .withEffects(isPrivate ? List.of(HiddenContent.PRIVATE_FILE) : List.of()));
    }

    /** Returns an act that stands for those of Rappel's own module. */
    Act previewed(List<Act> acts) {
        Act main = acts.stream().filter(Act::disrupts).findFirst().orElse(acts.getLast());
        String description = acts.stream()
                .map(act -> act.equals(main) ? act.description() : act.line())
                .collect(Collectors.joining("\n", "", "\nthrough Ansible, which may change more"));
        return describe(new Act(
                main.kind(),
                main.subject(),
                main.place(),
                description,
                main.difference(),
                main.disrupts(),
                // Never run: they bind the plan to the content of the local files.
                acts.stream()
                        .flatMap(act -> act.steps().stream())
                        .filter(Step.Put.class::isInstance)
                        .toList(),
                acts.stream().flatMap(act -> act.effects().stream()).toList()));
    }

    /** Adds the arguments, and what the task may interrupt. */
    private Act describe(Act act) {
        List<Effect> effects = new ArrayList<>(List.of(HiddenContent.ARGUMENTS));
        Act noted = act.withNote(shownArguments(HiddenContent.hidesFile(act))).withDetails(details());
        if (!args.disrupts().equals(Optional.of(FallbackArguments.NONE))) {
            effects.add(new UndeclaredDisruption());
            if (args.disrupts().isPresent()) {
                String name = args.disrupts().get();
                String unit = name.matches(".*\\.(service|socket|target|mount|timer)") ? name : name + ".service";
                effects.add(new Disruption(new Disruption.Unit(unit), Disruption.Extent.UNKNOWN));
                noted = noted.withNote("may interrupt " + unit);
            }
        }
        return noted.withAddedEffects(effects);
    }

    /** Returns what a run reports once the task has ended. */
    String outcome(boolean isPrivate) {
        return ("through Ansible" + (args.checkMode() ? ", in check mode  " : "  ") + shownArguments(isPrivate))
                .strip();
    }

    private SequencedMap<String, String> details() {
        SequencedMap<String, String> details = new LinkedHashMap<>();
        args.arguments().forEach((name, value) -> details.put(name, masked(name, value)));
        return details;
    }

    /** Any argument but a path may be what the module writes into a private file. */
    private String shownArguments(boolean isPrivate) {
        return details().entrySet().stream()
                .map(argument -> argument.getKey() + "="
                        + (isPrivate && !OPEN_ARGUMENTS.contains(argument.getKey())
                                ? "…"
                                : abbreviated(argument.getValue())))
                .collect(Collectors.joining(" "));
    }

    private static String masked(String name, Value value) {
        Value visible = UntypedDecoder.map(
                NamedSecrets.conceal(name, value),
                leaf -> leaf instanceof Value.Secret ? new Value.Text(Value.Secret.MASK) : leaf);
        return visible instanceof Value.Scalar scalar ? scalar.written() : JsonValues.write(visible);
    }

    /** Shows all of a value or none of it: the rest of a secret that was cut could not be masked. */
    private static String abbreviated(String text) {
        return text.length() > MAX_SHOWN_LENGTH || text.contains("\n") ? "…" : text;
    }

    private Optional<Act.Difference> difference(Value.MapValue result) {
        Map<String, Value> diff = result.fields().get("diff") instanceof Value.MapValue(var fields) ? fields : Map.of();
        return Optional.of(new Act.Difference(side(diff.get("before")), side(diff.get("after"))))
                .filter(sides -> !sides.before().equals(sides.after()));
    }

    private Value side(@Nullable Value value) {
        Value text = switch (value) {
            case null -> new Value.Text("");
            case Value.Text plain -> plain;
            default -> new Value.Text(new ValueJson(new KnownSecrets()).display(value) + "\n");
        };
        return args.arguments().values().stream().anyMatch(SecretTexts::isIn) ? new Value.Secret(text) : text;
    }
}

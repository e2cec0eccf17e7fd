package dev.rappel.engine.plan.saved;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Encoding;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ChangedLines;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stored form of an act with {@link HiddenContent}. A keyed digest stands for what is left out. */
public final class PrivateContentJson {
    /** Present in an act whose data is hidden by default. */
    public static final String FIELD = "private";

    /** Present in an act of a task with {@code diff: false}. */
    static final String HIDDEN_BY_REQUEST = "hidden_content";

    static final Value HIDDEN = new Value.Secret(new Value.Nothing());

    /** Shorter details are permissions, sizes and versions, which a machine with another key should still compare. */
    private static final int MAX_OPEN_DETAIL_LENGTH = 40;

    /** The details that cannot be a part of a file's content. */
    private static final Pattern FILE_DETAIL = Pattern.compile("permissions.*|emptied_.*");

    private static final Codec<HiddenContent.Scope> SCOPE = Codec.ofEnum(HiddenContent.Scope.class);

    private PrivateContentJson() {}

    /** Writes the act's mark, and returns the act without the data that must not be written. */
    static Act conceal(Act act, ObjectNode node, Encoding to) {
        Optional<HiddenContent> found = HiddenContent.of(act);
        if (found.isEmpty()) {
            return act;
        }
        HiddenContent mark = found.get();
        boolean isRevealed = mark.saved().isEmpty() && !to.secrets().hidesContent();
        if (mark.scope() == HiddenContent.Scope.BY_REQUEST) {
            if (isRevealed) {
                return act;
            }
            node.put(HIDDEN_BY_REQUEST, digest(mark, to.secrets(), () -> contentOf(act)));
            return with(act, act.details(), UnaryOperator.identity());
        }
        ObjectNode stored = node.putObject(FIELD).set("scope", SCOPE.write(mark.scope(), to));
        if (isRevealed || (mark.saved().isEmpty() && to.journal())) {
            return act;
        }
        stored.put("digest", digest(mark, to.secrets(), () -> dataOf(act)));
        if (HiddenContent.hidesFile(act)) {
            HiddenContent.changedLines(act)
                    .ifPresent(lines -> stored.put("added", lines.added()).put("removed", lines.removed()));
        }
        if (mark.saved().isPresent()) {
            return act;
        }
        Map<String, String> details = act.details();
        boolean isPrivate = mark.scope() == HiddenContent.Scope.PRIVATE_FILE;
        details.replaceAll((name, value) ->
                isOpenDetail(value) && (!isPrivate || FILE_DETAIL.matcher(name).matches()) ? value : SecretMasker.MASK);
        return with(act, details, PrivateContentJson::withOnlyCommand);
    }

    private static String digest(HiddenContent mark, KnownSecrets secrets, Supplier<String> data) {
        if (secrets.isForDisplay()) {
            return SecretMasker.MASK;
        }
        return mark.saved().map(HiddenContent.Saved::digest).orElseGet(() -> secrets.digestOf(data.get()));
    }

    private static boolean isOpenDetail(String value) {
        return value.length() <= MAX_OPEN_DETAIL_LENGTH && !value.contains("\n");
    }

    /** Keeps the words of a user's command, which the plan prints. */
    private static Script withOnlyCommand(Script script) {
        UnaryOperator<Value> conceal = value ->
                value instanceof Value.Text(String text) && !script.command().contains(text) ? HIDDEN : value;
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.replaceAll((_, value) -> conceal.apply(value));
        return new Script(
                script.text(), script.parameters().stream().map(conceal).toList(), environment, script.deadline());
    }

    private static Act with(Act act, Map<String, String> details, UnaryOperator<Script> scripts) {
        List<Step> steps = act.steps().stream()
                .map(step -> switch (step) {
                    case Step.Run(Script script) -> new Step.Run(scripts.apply(script));
                    case Step.Put(Upload upload) -> HiddenContent.hidesFile(act) ? withoutText(upload) : step;
                })
                .toList();
        Optional<Act.Difference> difference =
                HiddenContent.visible(act).or(() -> act.difference().map(_ -> new Act.Difference(HIDDEN, HIDDEN)));
        return new Act(act.kind(), act.subject(), act.description(), difference, act.disrupts(), steps)
                .withDetails(details);
    }

    private static Step withoutText(Upload upload) {
        FileContent content = upload.content() instanceof FileContent.Inline
                ? new FileContent.Inline(HIDDEN, "", 0)
                : upload.content();
        return new Step.Put(new Upload(content, upload.target(), upload.mode(), upload.owner()));
    }

    /** Covers the content that an {@code ActSignature} would compare if it were stored. */
    private static String contentOf(Act act) {
        Stream<String> parts = act.difference().isPresent()
                ? Stream.of(
                                act.difference().get().before(),
                                act.difference().get().after())
                        .map(PrivateContentJson::textOf)
                : act.steps().stream()
                        .map(step -> step instanceof Step.Put(Upload upload) && !isSecret(upload.content())
                                ? upload.content().sha256()
                                : "");
        return parts.collect(Collectors.joining("\0"));
    }

    /** Covers all that an {@code ActSignature} would compare. */
    private static String dataOf(Act act) {
        if (!act.details().isEmpty() || act.difference().isPresent()) {
            return act.details() + (act.difference().isPresent() ? contentOf(act) : "");
        }
        return act.steps().stream()
                .flatMap(step -> step instanceof Step.Run(Script script)
                        ? Stream.concat(
                                script.parameters().stream(), new TreeMap<>(script.environment()).values().stream())
                        : Stream.empty())
                .map(PrivateContentJson::textOf)
                .collect(Collectors.joining("\0", "", contentOf(act)));
    }

    /** A marked secret is never compared. */
    private static String textOf(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    private static boolean isSecret(FileContent content) {
        return content instanceof FileContent.Inline inline && inline.text() instanceof Value.Secret;
    }

    static Optional<HiddenContent> read(JsonNode act) {
        if (act.has(HIDDEN_BY_REQUEST)) {
            HiddenContent.Saved saved =
                    new HiddenContent.Saved(Codec.requireText(act, HIDDEN_BY_REQUEST), Optional.empty());
            return Optional.of(new HiddenContent(HiddenContent.Scope.BY_REQUEST, Optional.of(saved)));
        }
        if (!act.has(FIELD)) {
            return Optional.empty();
        }
        JsonNode mark = act.get(FIELD);
        Optional<ChangedLines> lines = mark.has("added")
                ? Optional.of(new ChangedLines(
                        mark.path("added").asInt(0), mark.path("removed").asInt(0)))
                : Optional.empty();
        return Optional.of(new HiddenContent(
                SCOPE.read(mark.path("scope")),
                Codec.UNMASKED
                        .optional()
                        .read(mark.path("digest"))
                        .map(digest -> new HiddenContent.Saved(digest, lines))));
    }
}

package dev.rappel.cli.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the places where text that Rappel wrote for people is compared, searched or matched.
 *
 * <p>Message text is whatever comes from one of our fields or accessors named in {@link #SOURCES}.
 * It is followed through variables, concatenation, library calls, lambdas and our own methods.
 * Passing it on, masking it and asking whether it is empty are fine. It is not followed into a
 * field with another name, through a call to one of our interfaces, or into a record's {@code
 * equals}.
 */
final class MessageTextAnalysis {
    private static final Set<String> SOURCES =
            Set.of("what", "why", "help", "helps", "description", "detail", "note", "getMessage");

    /**
     * Accessors whose name means something else elsewhere: a task's title is the user's name for
     * it.
     */
    private static final Set<String> SOURCES_BY_OWNER = Set.of(
            "Diagnostic.title",
            "HostRange$Wrong.title",
            "ScalarConverter$Wrong.title",
            "Failure.toString",
            "Failure.evidence",
            "GuardVerdict$Allowed.warnings",
            "ClusterProblem.seen",
            "ProbeResult.seen",
            "Act.line",
            "StartedChange.line");

    private static final Pattern TEXT_TYPE = Pattern.compile("(\\(\\))?Ljava/(lang/String|util/Optional|util/List);");

    /** Library methods that turn text into a decision. A switch on a string calls two of them. */
    private static final Set<String> SINKS = Set.of(
            "contains",
            "containsKey",
            "containsAll",
            "startsWith",
            "endsWith",
            "equals",
            "equalsIgnoreCase",
            "contentEquals",
            "indexOf",
            "lastIndexOf",
            "regionMatches",
            "matches",
            "find",
            "lookingAt",
            "results",
            "hashCode");

    /** For each method, what its result is derived from, and which parameters it inspects. */
    private final Map<Member, Taint> results = new HashMap<>();

    private final Map<Member, Taint> inspected = new HashMap<>();

    /** When more is learned about a method, its callers are analyzed again. */
    private final Map<Member, Set<MessageTextFlow>> callers = new HashMap<>();

    private final SequencedSet<MessageTextFlow> pending = new LinkedHashSet<>();

    private final Map<String, Set<String>> findings = new HashMap<>();

    /** A field or method, named as in a class file. */
    record Member(String owner, String name, String descriptor) {
        boolean isOurs() {
            return owner.startsWith("dev/rappel/");
        }

        @Override
        public String toString() {
            return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
        }
    }

    /** Analyzes these classes together. Calls to any other class of ours end the trail. */
    MessageTextAnalysis(Collection<JavaClass> classes) {
        classes.stream().flatMap(this::flows).forEach(pending::add);
        while (!pending.isEmpty()) {
            pending.removeFirst().run();
        }
    }

    Set<String> findingsIn(JavaClass type) {
        return findings.getOrDefault(type.getName().replace('.', '/'), Set.of());
    }

    private Stream<MessageTextFlow> flows(JavaClass type) {
        ClassModel model;
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            model = ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String owner = model.thisClass().asInternalName();
        return model.methods().stream()
                .filter(method -> method.code().isPresent())
                .map(method -> new MessageTextFlow(
                        this,
                        new Member(
                                owner,
                                method.methodName().stringValue(),
                                method.methodType().stringValue()),
                        method));
    }

    Taint read(Member member) {
        boolean named =
                member.isOurs() && (SOURCES.contains(member.name) || SOURCES_BY_OWNER.contains(member.toString()));
        return named && TEXT_TYPE.matcher(member.descriptor).matches() ? Taint.MESSAGE : Taint.NONE;
    }

    void returns(Member method, Taint value) {
        learn(results, method, value.origins());
    }

    private void learn(Map<Member, Taint> summaries, Member method, long origins) {
        long known = summaries.getOrDefault(method, Taint.NONE).origins();
        if ((known | origins) != known) {
            summaries.put(method, Taint.of(known | origins));
            pending.addAll(callers.getOrDefault(method, Set.of()));
        }
    }

    /**
     * @param arguments the receiver first, if there is one
     */
    Taint call(MessageTextFlow caller, Member target, List<Taint> arguments) {
        if (target.isOurs()) {
            callers.computeIfAbsent(target, _ -> new HashSet<>()).add(caller);
            inspect(caller, target, inspected.getOrDefault(target, Taint.NONE).given(arguments));
            return read(target).or(results.getOrDefault(target, Taint.NONE).given(arguments));
        }
        Taint data = Taint.union(arguments.stream()
                .filter(argument -> argument.lambda().isEmpty())
                .toList());
        if (SINKS.contains(target.name)) {
            inspect(caller, target, data);
        }
        // A library passes the other arguments to a lambda, as Optional.filter and Stream.map do.
        Taint result = Taint.union(arguments);
        for (Taint argument : arguments) {
            if (argument.lambda().isPresent()) {
                Taint.Lambda lambda = argument.lambda().get();
                List<Taint> passed = new ArrayList<>(Collections.nCopies(lambda.captured(), Taint.NONE));
                passed.addAll(Collections.nCopies(2, data));
                result = result.or(call(caller, lambda.body(), passed));
            }
        }
        return result;
    }

    Taint capture(MessageTextFlow caller, Member body, List<Taint> captured) {
        return new Taint(call(caller, body, captured).origins(), Optional.of(new Taint.Lambda(body, captured.size())));
    }

    private void inspect(MessageTextFlow caller, Member target, Taint value) {
        Member method = caller.method();
        learn(inspected, method, value.origins() & ~Taint.MESSAGE.origins());
        if (value.isMessage()) {
            findings.computeIfAbsent(method.owner, _ -> new TreeSet<>())
                    .add("%s (line %d) decides on message text in %s".formatted(method, caller.line(), target));
        }
    }
}

package dev.rappel.modules.guards;

import dev.rappel.engine.expr.CelExpression;
import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks one document of a guard file and compiles its expressions. */
final class GuardFileReader {

    private static final Pattern LOWERCASE_NAME = Pattern.compile("[a-z][a-z0-9_]*");
    private static final Pattern KEY = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern UNIT = Pattern.compile("[A-Za-z0-9_:.@\\\\][A-Za-z0-9_:.@\\\\-]*");

    /** Perl syntax, which grep would take literally and then never find the process. */
    private static final Pattern PERL_SYNTAX = Pattern.compile("(?<!\\\\)(\\\\[dDAzZQ]|\\(\\?)");

    private final YamlNode root;
    private final GuardDocument document;
    private final DiagnosticCollector problems;

    private GuardFileReader(YamlNode root, GuardDocument document, DiagnosticCollector problems) {
        this.root = root;
        this.document = document;
        this.problems = problems;
    }

    /** The result is valid only if no error was reported. */
    static Optional<GuardDefinition> read(YamlNode root, DiagnosticCollector problems) {
        return RecordSchema.of(GuardDocument.class)
                .decode(root, problems)
                .flatMap(document -> new GuardFileReader(root, document, problems).read());
    }

    private Optional<GuardDefinition> read() {
        checkNames();
        checkKeys();
        checkProcess();
        checkCompleteness();

        ProbeKeys keys = document.keys();
        NameScope out = NameScope.empty().with("out", keys.outType());
        ValueType listed = keys.memberType(false);
        ValueType assessed = keys.memberType(true);
        NameScope ofMember = out.with("members", new ValueType.ListType(listed)).with("m", listed);
        NameScope ofCluster = out.with("members", new ValueType.ListType(assessed));
        NameScope ofRule = ofCluster.with("self", assessed).with("rest", new ValueType.ListType(assessed));

        Optional<Expression> members = document.members()
                .flatMap(_ -> compile(node("members"), out, new ValueType.ListType(ValueType.Simple.ANY)));
        Optional<Expression> leader = document.leader().flatMap(_ -> condition(node("leader"), ofMember));
        Optional<Expression> successor =
                document.successor().flatMap(_ -> condition(node("successor"), ofCluster.with("m", assessed)));
        SequencedMap<String, Expression> spare = new LinkedHashMap<>();
        for (YamlNode.Entry rule : entries(node("spare"))) {
            condition(rule.value(), ofRule)
                    .ifPresent(condition -> spare.put(rule.key().text(), condition));
        }
        Map<String, String> positions = new HashMap<>();
        entries(root)
                .forEach(entry ->
                        positions.put(entry.key().text(), entry.key().span().at()));
        return condition(node("healthy"), ofMember)
                .map(healthy -> new GuardDefinition(document, members, healthy, leader, successor, spare, positions));
    }

    private void checkNames() {
        if (!LOWERCASE_NAME.matcher(document.service()).matches()) {
            invalidName(node("service"), "invalid service name", "use lowercase letters, digits and `_`");
        }
        for (YamlNode.Entry variable : entries(node("variables"))) {
            String name = variable.key().text();
            if (!LOWERCASE_NAME.matcher(name).matches() || name.startsWith("rappel_")) {
                invalidName(
                        variable.key(),
                        "invalid variable name",
                        "use lowercase letters, digits and `_`, and begin with the service's name");
            }
        }
        if (node("units") instanceof YamlNode.Sequence units) {
            YamlNodes.scalars(units)
                    .filter(unit -> !UNIT.matcher(unit.text()).matches())
                    .forEach(unit ->
                            invalidName(unit, "invalid unit name", "write one name for each item, without wildcards"));
        }
    }

    private void checkKeys() {
        Set<String> declared = new HashSet<>();
        for (YamlNode.Entry section : entries(node("keys"))) {
            for (YamlNode.Entry entry : entries(section.value())) {
                String key = entry.key().text();
                if (ProbeKeys.RESERVED.contains(key)) {
                    invalidName(
                            entry.key(),
                            "`" + key + "` has a fixed meaning",
                            "remove the declaration, or print your value under another key");
                } else if (!KEY.matcher(key).matches()) {
                    invalidName(entry.key(), "invalid key", "print it under a name of letters, digits and `_`");
                } else if (!declared.add(key)) {
                    invalidName(entry.key(), "`" + key + "` is declared twice", "keep one declaration");
                }
            }
        }
    }

    private void checkProcess() {
        String pattern = document.process();
        Optional<String> problem = Optional.empty();
        if (pattern.isBlank() || pattern.contains("\n")) {
            problem = Optional.of("it must be one line, without a final line break");
        } else if (PERL_SYNTAX.matcher(pattern).find()) {
            problem = Optional.of("POSIX has no `\\d`, `\\A` or `(?…)`");
        } else {
            try {
                if (Pattern.compile(pattern).matcher("").find()) {
                    problem = Optional.of("it matches an empty argument");
                }
            } catch (PatternSyntaxException malformed) {
                problem = Optional.of(malformed.getDescription());
            }
        }
        problem.ifPresent(why -> problems.add(Diagnostic.error(
                        GuardFileErrorCode.INVALID_PATTERN,
                        "invalid `process` pattern",
                        node("process").span())
                .note(why)
                .help("write it as for `grep -E`, for example '^/usr/bin/ledgerd$'")));
    }

    private void checkCompleteness() {
        require(
                !document.spare().isEmpty(),
                "spare",
                "`spare` has no rule",
                "add `a majority remains: 2 * size(rest) > size(members)`");
        require(
                !document.keys().answer().isEmpty(),
                "keys",
                "no `answer` key is declared",
                "declare a key that only an answering member prints");
        require(!document.probe().isBlank(), "probe", "the probe is empty", "print `cluster`, `self` and the members");
        require(
                document.probeTimeout().isPositive(),
                "probe_timeout",
                "the probe has no time to run",
                "give a duration such as 1m");
        boolean handsOver = document.handover().isPresent();
        require(
                !handsOver || document.leader().isPresent(),
                "handover",
                "`handover` needs `leader`",
                "add a `leader` condition");
        require(
                handsOver || document.successor().isEmpty(),
                "successor",
                "`successor` needs `handover`",
                "add a `handover` script");
        require(
                handsOver || document.leader().isEmpty() || !document.handoverRewritesConfig(),
                "handover_rewrites_config",
                "`handover_rewrites_config` with `leader` needs `handover`",
                "add a `handover` script");
    }

    private void require(boolean condition, String key, String title, String help) {
        if (!condition) {
            problems.add(Diagnostic.error(
                            GuardFileErrorCode.INCOMPLETE,
                            title,
                            node(key).span().firstLine())
                    .help(help));
        }
    }

    private void invalidName(YamlNode node, String title, String help) {
        problems.add(Diagnostic.error(GuardFileErrorCode.INVALID_NAME, title, node.span())
                .help(help));
    }

    private Optional<Expression> condition(YamlNode node, NameScope scope) {
        return compile(node, scope, ValueType.Simple.BOOL);
    }

    /** The schema has already required a scalar. */
    private Optional<Expression> compile(YamlNode node, NameScope scope, ValueType type) {
        return CelExpression.compile((YamlNode.Scalar) node, scope, type, problems);
    }

    /** Returns the value of a top-level key, or a null node if it is absent. */
    private YamlNode node(String key) {
        return ((YamlNode.Mapping) root)
                .entry(key)
                .map(YamlNode.Entry::value)
                .orElseGet(() -> YamlNodes.of(new Value.Nothing(), root.span()));
    }

    private static List<YamlNode.Entry> entries(YamlNode node) {
        return node instanceof YamlNode.Mapping mapping ? mapping.entries() : List.of();
    }
}

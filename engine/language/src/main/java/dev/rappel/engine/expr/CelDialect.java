package dev.rappel.engine.expr;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.CelStandardFunctions.StandardFunction;
import java.util.Map;
import java.util.Optional;

/**
 * Rappel's CEL environment. It extends the standard language and macros with version and size types, rejects equality
 * comparisons between different types, and limits expression length and iteration count.
 *
 * <p>The compiler and runtime are built on first use, which takes about 0.4 s. After that, an expression takes well
 * under a millisecond.
 */
final class CelDialect {
    /** The maximum length of an expression, in code points. */
    static final int MAX_LENGTH = 4000;

    /** The maximum number of comprehension iterations per evaluation, including nested ones. */
    static final int MAX_STEPS = 100_000;

    private static final ImmutableMap<String, CelType> OWN_TYPES = ImmutableMap.of(
            CelVersion.TYPE.name(),
            StructType.create(
                    CelVersion.TYPE.name(),
                    ImmutableSet.of("major", "minor", "patch"),
                    _ -> Optional.of(SimpleType.INT)),
            CelDataSize.TYPE.name(),
            StructType.create(CelDataSize.TYPE.name(), ImmutableSet.of("bytes"), _ -> Optional.of(SimpleType.INT)));

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableHeterogeneousNumericComparisons(true)
            .maxExpressionCodePointSize(MAX_LENGTH)
            .maxParseRecursionDepth(100)
            .comprehensionMaxIterations(MAX_STEPS)
            .maxRegexProgramSize(10_000)
            .build();

    private final CelCompiler baseCompiler;
    private final CelRuntime runtime;

    private CelDialect() {
        baseCompiler = baseCompiler();
        runtime = runtime();
    }

    private static final class Only {
        static final CelDialect DIALECT = new CelDialect();
    }

    /** Returns the stateless, lazily created singleton. */
    static CelDialect get() {
        return Only.DIALECT;
    }

    CelValidationResult parse(String text) {
        return baseCompiler.parse(text);
    }

    /**
     * Type-checks a parsed expression.
     *
     * @param names the type of each referenced variable
     * @param structs the struct types that those types refer to, by name
     */
    CelValidationResult check(CelAbstractSyntaxTree parsed, Map<String, CelType> names, Map<String, CelType> structs) {
        var builder = baseCompiler.toCompilerBuilder();
        if (!structs.isEmpty()) {
            builder.setTypeProvider(new Types(ImmutableMap.<String, CelType>builder()
                    .putAll(OWN_TYPES)
                    .putAll(structs)
                    .buildOrThrow()));
        }
        names.forEach(builder::addVar);
        return builder.build().check(parsed);
    }

    CelRuntime.Program program(CelAbstractSyntaxTree checked) throws CelEvaluationException {
        return runtime.createProgram(checked);
    }

    private static CelCompiler baseCompiler() {
        return CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .setTypeProvider(new Types(OWN_TYPES))
                .addFunctionDeclarations(
                        global("version", "text_to_version", CelVersion.TYPE, SimpleType.STRING),
                        global("filesize", "text_to_size", CelDataSize.TYPE, SimpleType.STRING),
                        global("string", "version_to_text", SimpleType.STRING, CelVersion.TYPE),
                        global("string", "size_to_text", SimpleType.STRING, CelDataSize.TYPE),
                        comparison("_<_", "less"),
                        comparison("_<=_", "less_equals"),
                        comparison("_>_", "greater"),
                        comparison("_>=_", "greater_equals"))
                .build();
    }

    private static CelFunctionDecl global(String name, String id, CelType result, CelType... arguments) {
        return CelFunctionDecl.newFunctionDeclaration(name, CelOverloadDecl.newGlobalOverload(id, result, arguments));
    }

    private static CelFunctionDecl comparison(String operator, String id) {
        return CelFunctionDecl.newFunctionDeclaration(
                operator,
                CelOverloadDecl.newGlobalOverload(id + "_version", SimpleType.BOOL, CelVersion.TYPE, CelVersion.TYPE),
                CelOverloadDecl.newGlobalOverload(id + "_size", SimpleType.BOOL, CelDataSize.TYPE, CelDataSize.TYPE));
    }

    private static CelRuntime runtime() {
        return CelRuntimeFactory.plannerRuntimeBuilder()
                .setOptions(OPTIONS)
                .setTypeProvider(new Types(OWN_TYPES))
                .setStandardFunctions(CelStandardFunctions.newBuilder()
                        .excludeFunctions(
                                StandardFunction.EQUALS,
                                StandardFunction.NOT_EQUALS,
                                StandardFunction.IN,
                                StandardFunction.DURATION)
                        .build())
                .addFunctionBindings(CelFunctions.all())
                .build();
    }

    /**
     * Looks up types by name. Rappel's type names begin with {@code @}, so expressions cannot refer
     * to them.
     */
    private record Types(ImmutableMap<String, CelType> byName) implements CelTypeProvider {

        @Override
        public ImmutableCollection<CelType> types() {
            return ImmutableList.copyOf(byName.values());
        }

        @Override
        public Optional<CelType> findType(String name) {
            return Optional.ofNullable(byName.get(name));
        }
    }
}

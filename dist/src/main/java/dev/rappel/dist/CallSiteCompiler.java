package dev.rappel.dist;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compiles pattern switches and the {@code equals} and {@code hashCode} of records to ordinary methods. Otherwise the
 * JVM generates their code in every command, because its AOT cache cannot store it, which costs a short run
 * 7 to 10 % more CPU time.
 */
final class CallSiteCompiler {
    private static final int FLAGS = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;

    private CallSiteCompiler() {}

    /** Replaces each supported {@code invokedynamic} with a call of a new static method of the same class. */
    static byte[] compile(byte[] classFile) {
        ClassModel model = ClassFile.of().parse(classFile);
        List<DynamicCallSiteDesc> sites = model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(code -> code.elementStream().flatMap(element -> supportedSite(element).stream()))
                .distinct()
                .toList();
        if (sites.isEmpty()) {
            return classFile;
        }
        ClassDesc owner = model.thisClass().asSymbol();
        boolean isInterface = model.flags().has(AccessFlag.INTERFACE);
        ClassTransform calls = ClassTransform.transformingMethodBodies((code, element) -> supportedSite(element)
                .ifPresentOrElse(
                        site -> code.invokestatic(owner, name(site, sites), site.invocationType(), isInterface),
                        () -> code.with(element)));
        ClassTransform methods = ClassTransform.endHandler(type -> sites.forEach(site -> type.withMethodBody(
                name(site, sites), site.invocationType(), FLAGS, body(site).orElseThrow())));
        return ClassFile.of().transformClass(model, calls.andThen(methods));
    }

    private static String name(DynamicCallSiteDesc site, List<DynamicCallSiteDesc> sites) {
        return site.invocationName() + "$" + sites.indexOf(site);
    }

    private static Optional<DynamicCallSiteDesc> supportedSite(CodeElement element) {
        return element instanceof InvokeDynamicInstruction call
                ? Optional.of(call.invokedynamic().asSymbol())
                        .filter(site -> body(site).isPresent())
                : Optional.empty();
    }

    private static Optional<Consumer<CodeBuilder>> body(DynamicCallSiteDesc site) {
        return PatternSwitch.body(site).or(() -> RecordMethods.body(site));
    }
}

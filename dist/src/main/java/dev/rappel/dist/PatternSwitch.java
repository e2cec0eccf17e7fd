package dev.rappel.dist;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Implements {@link java.lang.runtime.SwitchBootstraps#typeSwitch} for labels that are all reference types. */
final class PatternSwitch {
    private static final ClassDesc BOOTSTRAP = ClassDesc.of("java.lang.runtime.SwitchBootstraps");

    private PatternSwitch() {}

    static Optional<Consumer<CodeBuilder>> body(DynamicCallSiteDesc site) {
        List<ConstantDesc> labels = List.of(site.bootstrapArgs());
        boolean supported = site.bootstrapMethod() instanceof DirectMethodHandleDesc bootstrap
                && bootstrap.owner().equals(BOOTSTRAP)
                && bootstrap.methodName().equals("typeSwitch")
                && !site.invocationType().parameterType(0).isPrimitive()
                && labels.stream().allMatch(label -> label instanceof ClassDesc type && !type.isPrimitive());
        return supported ? Optional.of(code -> dispatch(code, labels)) : Optional.empty();
    }

    /** For {@code (target, restart)}: -1 for null, else the first match from {@code restart} on, else the label count. */
    private static void dispatch(CodeBuilder code, List<ConstantDesc> labels) {
        Label notNull = code.newLabel();
        code.aload(0).ifnonnull(notNull).iconst_m1().ireturn().labelBinding(notNull);
        for (int index = 0; index < labels.size(); index++) {
            Label next = code.newLabel();
            code.iload(1).loadConstant(index).if_icmpgt(next);
            code.aload(0).instanceOf((ClassDesc) labels.get(index)).ifeq(next);
            code.loadConstant(index).ireturn().labelBinding(next);
        }
        code.loadConstant(labels.size()).ireturn();
    }
}

package dev.rappel.dist;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Implements the {@code equals} and {@code hashCode} of {@link java.lang.runtime.ObjectMethods}. */
final class RecordMethods {
    private static final ClassDesc BOOTSTRAP = ClassDesc.of("java.lang.runtime.ObjectMethods");
    private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");

    private RecordMethods() {}

    static Optional<Consumer<CodeBuilder>> body(DynamicCallSiteDesc site) {
        if (!(site.bootstrapMethod() instanceof DirectMethodHandleDesc bootstrap
                && bootstrap.owner().equals(BOOTSTRAP))) {
            return Optional.empty();
        }
        ClassDesc type = site.invocationType().parameterType(0);
        // The arguments are the record's class, its component names, and a getter for each field.
        List<DirectMethodHandleDesc> fields = Arrays.stream(site.bootstrapArgs())
                .skip(2)
                .map(DirectMethodHandleDesc.class::cast)
                .toList();
        return switch (site.invocationName()) {
            case "equals" -> Optional.of(code -> emitEquals(code, type, fields));
            case "hashCode" -> Optional.of(code -> emitHashCode(code, fields));
            default -> Optional.empty();
        };
    }

    private static void emitEquals(CodeBuilder code, ClassDesc type, List<DirectMethodHandleDesc> fields) {
        Label equal = code.newLabel();
        Label different = code.newLabel();
        code.aload(0).aload(1).if_acmpeq(equal);
        code.aload(1).instanceOf(type).ifeq(different);
        for (DirectMethodHandleDesc field : fields) {
            loadBoxed(code.aload(0), field);
            loadBoxed(code.aload(1).checkcast(type), field);
            code.invokestatic(OBJECTS, "equals", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object))
                    .ifeq(different);
        }
        code.labelBinding(equal).iconst_1().ireturn();
        code.labelBinding(different).iconst_0().ireturn();
    }

    private static void emitHashCode(CodeBuilder code, List<DirectMethodHandleDesc> fields) {
        code.iconst_0();
        for (DirectMethodHandleDesc field : fields) {
            loadBoxed(code.loadConstant(31).imul().aload(0), field);
            code.invokestatic(OBJECTS, "hashCode", MethodTypeDesc.of(CD_int, CD_Object))
                    .iadd();
        }
        code.ireturn();
    }

    /** Records compare and hash a primitive as its wrapper does. */
    private static void loadBoxed(CodeBuilder code, DirectMethodHandleDesc field) {
        ClassDesc type = field.invocationType().returnType();
        code.getfield(field.owner(), field.methodName(), type);
        if (type.isPrimitive()) {
            ClassDesc wrapper = ClassDesc.of(MethodType.methodType(Class.forPrimitiveName(type.displayName()))
                    .wrap()
                    .returnType()
                    .getName());
            code.invokestatic(wrapper, "valueOf", MethodTypeDesc.of(wrapper, type));
        }
    }
}

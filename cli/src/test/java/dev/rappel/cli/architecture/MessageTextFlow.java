package dev.rappel.cli.architecture;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows values through the bytecode of one method: its operand stack and its local variables.
 * What a call or a field does with a value is up to {@link MessageTextAnalysis}.
 */
final class MessageTextFlow {
    private final MessageTextAnalysis analysis;
    private final MessageTextAnalysis.Member method;
    private final List<CodeElement> code;
    private final List<ExceptionCatch> handlers;

    /** The state at each jump target. It only grows, so repeated runs also cover loops. */
    private final Map<Label, Frame> targets = new HashMap<>();

    private final Frame entry = new Frame(new ArrayList<>(), new HashMap<>());
    private Frame frame = entry;
    private boolean reachable;
    private int line;

    /** Like the JVM's, with two slots for a {@code long} or a {@code double}. */
    private record Frame(List<Taint> stack, Map<Integer, Taint> locals) {
        Frame copy() {
            return new Frame(new ArrayList<>(stack), new HashMap<>(locals));
        }

        Frame merge(Frame other) {
            Frame merged = copy();
            for (int i = 0; i < stack.size(); i++) {
                merged.stack.set(i, stack.get(i).or(other.stack.get(i)));
            }
            other.locals.forEach((slot, taint) -> merged.locals.merge(slot, taint, Taint::or));
            return merged;
        }
    }

    MessageTextFlow(MessageTextAnalysis analysis, MessageTextAnalysis.Member method, MethodModel model) {
        this.analysis = analysis;
        this.method = method;
        this.code = model.code().orElseThrow().elementList();
        this.handlers = model.code().orElseThrow().exceptionHandlers();
        int slot = 0;
        int parameter = 0;
        if (!model.flags().has(AccessFlag.STATIC)) {
            entry.locals.put(slot++, Taint.parameter(parameter++));
        }
        for (ClassDesc type : model.methodTypeSymbol().parameterList()) {
            entry.locals.put(slot, Taint.parameter(parameter++));
            slot += TypeKind.from(type).slotSize();
        }
    }

    MessageTextAnalysis.Member method() {
        return method;
    }

    int line() {
        return line;
    }

    /** Runs through the method until the states at its jump targets are stable. */
    void run() {
        Map<Label, Frame> before;
        do {
            before = Map.copyOf(targets);
            frame = entry.copy();
            reachable = true;
            code.forEach(this::visit);
        } while (!before.equals(targets));
    }

    private void visit(CodeElement element) {
        switch (element) {
            case LineNumber number -> line = number.line();
            case LabelTarget target -> arriveAt(target.label());
            case Instruction instruction when reachable -> execute(instruction);
            default -> {}
        }
    }

    private void arriveAt(Label label) {
        if (reachable) {
            jumpTo(label);
        }
        Frame known = targets.get(label);
        reachable = known != null;
        if (known == null) {
            return;
        }
        frame = known.copy();
        for (ExceptionCatch block : handlers) {
            if (block.tryStart().equals(label) || block.tryEnd().equals(label)) {
                targets.merge(block.handler(), new Frame(List.of(Taint.NONE), Map.copyOf(frame.locals)), Frame::merge);
            }
        }
    }

    private void jumpTo(Label label) {
        targets.merge(label, frame.copy(), Frame::merge);
    }

    private void execute(Instruction instruction) {
        switch (instruction) {
            case LoadInstruction load -> push(load.typeKind(), frame.locals.getOrDefault(load.slot(), Taint.NONE));
            case StoreInstruction store ->
                frame.locals.put(store.slot(), pop(store.typeKind().slotSize()));
            case ConstantInstruction constant -> push(constant.typeKind(), Taint.NONE);
            case NewObjectInstruction _ -> push(TypeKind.REFERENCE, Taint.NONE);
            case NewMultiArrayInstruction array -> push(TypeKind.REFERENCE, pop(array.dimensions()));
            case ArrayLoadInstruction load -> push(load.typeKind(), pop(2));
            case ArrayStoreInstruction store -> {
                Taint stored = pop(2 + store.typeKind().slotSize());
                if (!frame.stack.isEmpty()) {
                    push(TypeKind.REFERENCE, pop(1).or(stored)); // the array that is being filled, as for varargs
                }
            }
            case ConvertInstruction convert ->
                push(convert.toType(), pop(convert.fromType().slotSize()));
            case OperatorInstruction operator -> operate(operator);
            case StackInstruction stack -> rearrange(stack.opcode());
            case MonitorInstruction _ -> pop(1);
            case FieldInstruction field -> access(field);
            case InvokeInstruction call -> {
                var target = new MessageTextAnalysis.Member(
                        call.owner().asInternalName(),
                        call.name().stringValue(),
                        call.type().stringValue());
                List<Taint> arguments = popArguments(call.typeSymbol(), call.opcode() != Opcode.INVOKESTATIC);
                push(TypeKind.from(call.typeSymbol().returnType()), analysis.call(this, target, arguments));
            }
            case InvokeDynamicInstruction call -> link(call);
            case BranchInstruction branch -> {
                String name = branch.opcode().name();
                reachable = !name.startsWith("GOTO");
                pop(!reachable ? 0 : name.startsWith("IF_") ? 2 : 1);
                jumpTo(branch.target());
            }
            case TableSwitchInstruction table -> select(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> select(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction result -> {
                analysis.returns(method, pop(result.typeKind().slotSize()));
                reachable = false;
            }
            case ThrowInstruction _ -> reachable = false;
            default -> {} // casts, increments and new arrays leave the stack as it is
        }
    }

    private void select(List<SwitchCase> cases, Label otherwise) {
        pop(1);
        cases.forEach(one -> jumpTo(one.target()));
        jumpTo(otherwise);
        reachable = false;
    }

    private void operate(OperatorInstruction operator) {
        String name = operator.opcode().name();
        int size = operator.typeKind().slotSize();
        if (operator.opcode() == Opcode.ARRAYLENGTH || name.contains("CMP")) {
            push(TypeKind.INT, pop(name.startsWith("A") ? 1 : name.startsWith("F") ? 2 : 4));
        } else if (!name.endsWith("NEG")) {
            pop(name.contains("SH") ? 1 : size);
        }
    }

    private void rearrange(Opcode opcode) {
        switch (opcode) {
            case POP -> pop(1);
            case POP2 -> pop(2);
            case DUP -> duplicate(1, 0);
            case DUP_X1 -> duplicate(1, 1);
            case DUP_X2 -> duplicate(1, 2);
            case DUP2 -> duplicate(2, 0);
            case DUP2_X1 -> duplicate(2, 1);
            case DUP2_X2 -> duplicate(2, 2);
            default -> Collections.swap(frame.stack, frame.stack.size() - 1, frame.stack.size() - 2);
        }
    }

    private void duplicate(int slots, int below) {
        int size = frame.stack.size();
        frame.stack.addAll(size - slots - below, List.copyOf(frame.stack.subList(size - slots, size)));
    }

    private void access(FieldInstruction field) {
        TypeKind kind = TypeKind.from(field.typeSymbol());
        Opcode opcode = field.opcode();
        pop(opcode == Opcode.GETFIELD || opcode == Opcode.PUTFIELD ? 1 : 0);
        if (opcode == Opcode.PUTFIELD || opcode == Opcode.PUTSTATIC) {
            pop(kind.slotSize());
        } else {
            var member = new MessageTextAnalysis.Member(
                    field.owner().asInternalName(),
                    field.name().stringValue(),
                    field.type().stringValue());
            push(kind, analysis.read(member));
        }
    }

    /** A lambda or method reference; otherwise string concatenation, or a record's own methods. */
    private void link(InvokeDynamicInstruction call) {
        List<Taint> captured = popArguments(call.typeSymbol(), false);
        Taint result = Taint.union(captured);
        if (call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")) {
            var handle = (DirectMethodHandleDesc) call.bootstrapArgs().get(1);
            String owner = handle.owner().descriptorString();
            var body = new MessageTextAnalysis.Member(
                    owner.substring(1, owner.length() - 1), handle.methodName(), handle.lookupDescriptor());
            result = analysis.capture(this, body, captured);
        }
        push(TypeKind.from(call.typeSymbol().returnType()), result);
    }

    private List<Taint> popArguments(MethodTypeDesc type, boolean hasReceiver) {
        List<Taint> arguments = new ArrayList<>();
        for (ClassDesc parameter : type.parameterList().reversed()) {
            arguments.addFirst(pop(TypeKind.from(parameter).slotSize()));
        }
        if (hasReceiver) {
            arguments.addFirst(pop(1));
        }
        return arguments;
    }

    private void push(TypeKind kind, Taint taint) {
        frame.stack.addAll(Collections.nCopies(kind.slotSize(), kind == TypeKind.REFERENCE ? taint : Taint.NONE));
    }

    private Taint pop(int slots) {
        Taint taint = Taint.NONE;
        for (int i = 0; i < slots; i++) {
            taint = taint.or(frame.stack.removeLast());
        }
        return taint;
    }
}

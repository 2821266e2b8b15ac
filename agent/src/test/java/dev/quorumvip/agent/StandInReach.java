package dev.quorumvip.agent;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.LeaseWork;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the stand-in's thread can make, starting at every {@link LeaseWork}. Reads the class files, because ArchUnit
 * knows neither the type of a lambda nor which lambda makes a call.
 *
 * <ul>
 *   <li>A call of an interface reaches all its implementations, including lambdas.
 *   <li>A lambda runs where it is created, unless it is passed straight to the loop or to an {@link Alarm}.
 *   <li>A field of a JDK type such as {@code Runnable} holds the lambdas of that type in the arguments of its class's constructor.
 *       A callback that gets into such a field in another way is not followed from there.
 * </ul>
 */
final class StandInReach {
    private static final String ALARM = Alarm.class.getName();
    private static final Set<String> QUEUES_A_TASK = Set.of("deliver", "offer", "after", "whenAwakeAfter", "whenDone");

    /** A method, as a call names it. The owner is a binary class name. */
    record Method(String owner, String name, String descriptor) {
        /** For example {@code ClusterMember$LoopDuties}. */
        String className() {
            return owner.substring(owner.lastIndexOf('.') + 1);
        }

        String shortName() {
            return className() + "." + name;
        }

        /** Whether it is in this package under {@code dev.quorumvip.agent}, or in a subpackage. */
        boolean isIn(String packageName) {
            return owner.startsWith("dev.quorumvip.agent." + packageName + ".");
        }
    }

    /** The last call of a chain that starts at a {@link LeaseWork}. */
    record Call(@Nullable Call caller, Method target) {
        boolean isFrom(String className) {
            return caller != null && caller.target().className().equals(className);
        }

        @Override
        public String toString() {
            return (caller == null ? "" : caller + " -> ") + target.shortName();
        }
    }

    /** @param passedTo the class in whose constructor arguments the lambda is created, if any */
    private record Lambda(
            String type, String name, Method body, @Nullable String passedTo, boolean queued) {}

    private final JavaClasses classes;
    private final Map<Method, List<Instruction>> code = new LinkedHashMap<>();
    private final Map<Method, List<Lambda>> lambdasOf = new LinkedHashMap<>();
    private final List<Lambda> lambdas = new ArrayList<>();

    StandInReach(JavaClasses classes) {
        this.classes = classes;
        for (JavaClass type : classes) {
            for (MethodModel method : parse(type).methods()) {
                code.put(
                        new Method(
                                type.getName(),
                                method.methodName().stringValue(),
                                method.methodType().stringValue()),
                        method.code().stream()
                                .flatMap(CodeModel::elementStream)
                                .filter(Instruction.class::isInstance)
                                .map(Instruction.class::cast)
                                .toList());
            }
        }
        code.forEach((method, instructions) -> lambdasOf.put(method, lambdasIn(instructions)));
        lambdasOf.values().forEach(lambdas::addAll);
    }

    /** Every call, each with a shortest chain that leads to it. Calls that match {@code ignored} end their chain. */
    List<Call> calls(Predicate<Call> ignored) {
        Queue<Call> open = new ArrayDeque<>();
        String leaseWork = LeaseWork.class.getName();
        targets(new Method(leaseWork, "run", "()V")).forEach(root -> open.add(new Call(null, root)));
        List<Call> all = new ArrayList<>();
        Set<Method> followed = new HashSet<>();
        for (Call call = open.poll(); call != null; call = open.poll()) {
            Method method = call.target();
            if (!classes.contain(method.owner()) || ignored.test(call)) {
                continue;
            }
            all.add(call);
            if (followed.add(method)) {
                for (Method next : Stream.concat(targets(method), calledBy(method))
                        .distinct()
                        .toList()) {
                    open.add(new Call(call, next));
                }
            }
        }
        return all;
    }

    /** The implementations of a method in subtypes and lambdas, and the inherited one. */
    private Stream<Method> targets(Method called) {
        if (called.name().equals("<init>")) {
            return Stream.empty();
        }
        JavaClass owner = classes.get(called.owner());
        Stream<JavaClass> inherited = code.containsKey(called)
                ? Stream.empty()
                : Stream.concat(owner.getAllRawSuperclasses().stream(), owner.getAllRawInterfaces().stream());
        return Stream.concat(
                Stream.concat(owner.getAllSubclasses().stream(), inherited)
                        .map(type -> new Method(type.getName(), called.name(), called.descriptor()))
                        .filter(code::containsKey),
                lambdas.stream()
                        .filter(lambda -> lambda.type().equals(called.owner())
                                && lambda.name().equals(called.name()))
                        .map(Lambda::body));
    }

    private Stream<Method> calledBy(Method method) {
        return Stream.concat(
                code.getOrDefault(method, List.of()).stream().flatMap(instruction -> switch (instruction) {
                    case InvokeInstruction call -> Stream.of(methodOf(call));
                    case FieldInstruction field when field.opcode() == Opcode.GETFIELD -> callbacksIn(field);
                    default -> Stream.empty();
                }),
                lambdasOf.getOrDefault(method, List.of()).stream()
                        .filter(lambda -> !lambda.queued())
                        .map(Lambda::body));
    }

    private Stream<Method> callbacksIn(FieldInstruction field) {
        String type = nameOf(field.typeSymbol());
        String owner = nameOf(field.owner().asSymbol());
        if (!type.startsWith("java.") || owner.equals(ALARM)) {
            return Stream.empty();
        }
        return lambdas.stream()
                .filter(lambda -> lambda.type().equals(type) && owner.equals(lambda.passedTo()))
                .map(Lambda::body);
    }

    private static List<Lambda> lambdasIn(List<Instruction> instructions) {
        List<Lambda> found = new ArrayList<>();
        Deque<String> constructing = new ArrayDeque<>();
        for (int i = 0; i < instructions.size(); i++) {
            Instruction instruction = instructions.get(i);
            if (instruction instanceof NewObjectInstruction object) {
                constructing.push(nameOf(object.className().asSymbol()));
            } else if (instruction instanceof InvokeInstruction call
                    && call.name().equalsString("<init>")) {
                constructing.poll();
            } else if (instruction instanceof InvokeDynamicInstruction made
                    && made.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                    && made.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body) {
                boolean queued = instructions.get(i + 1) instanceof InvokeInstruction next
                        && methodOf(next).owner().equals(AgentLoop.class.getName())
                        && QUEUES_A_TASK.contains(next.name().stringValue());
                found.add(new Lambda(
                        nameOf(made.typeSymbol().returnType()),
                        made.name().stringValue(),
                        new Method(nameOf(body.owner()), body.methodName(), body.lookupDescriptor()),
                        constructing.peek(),
                        queued || ALARM.equals(constructing.peek())));
            }
        }
        return found;
    }

    private static Method methodOf(InvokeInstruction call) {
        return new Method(
                nameOf(call.owner().asSymbol()),
                call.name().stringValue(),
                call.type().stringValue());
    }

    private static String nameOf(ClassDesc type) {
        return type.isClassOrInterface() ? type.packageName() + "." + type.displayName() : type.displayName();
    }

    private static ClassModel parse(JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.agent.runtime.files.YamlFile;
import dev.quorumvip.allocation.Address;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.loadbalancer.Migration.Verdict;
import dev.quorumvip.cli.text.TextTable;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the pools on standard output, and the report on standard error. */
public abstract sealed class LoadBalancerImport implements Callable<Integer> {
    private static final String DESCRIPTION =
            "The pools go to standard output. The report goes to standard error: it says for each "
                    + "Service whether it keeps its address, and lists what has no counterpart. The exit code is 1 if a Service would "
                    + "lose its address, or if there is nothing to convert. The command changes nothing. Its input is the output of:%n";
    private static final String METALLB_INPUT =
            "kubectl get ipaddresspools,l2advertisements,bgpadvertisements,services,namespaces,nodes -A -o yaml";
    private static final String KUBE_VIP_INPUT =
            "kubectl get configmaps -n kube-system kubevip -o yaml; echo ---; kubectl get services,nodes -A -o yaml";

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "A file of Kubernetes resources, or - for standard input.")
    private List<String> files = List.of();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** {@code quorumvip import metallb}. */
    @Command(
            name = "metallb",
            description = {"Convert MetalLB's configuration to VirtualIPPools.", DESCRIPTION + METALLB_INPUT})
    public static final class OfMetalLb extends LoadBalancerImport {
        @Override
        public Integer call() {
            Inventory inventory = read();
            return print(new Migration(inventory, MetalLb.convert(inventory)), METALLB_INPUT);
        }
    }

    /** {@code quorumvip import kube-vip}. */
    @Command(
            name = "kube-vip",
            description = {"Convert kube-vip's configuration to VirtualIPPools.", DESCRIPTION + KUBE_VIP_INPUT})
    public static final class OfKubeVip extends LoadBalancerImport {
        @Override
        public Integer call() {
            Inventory inventory = read();
            return print(new Migration(inventory, KubeVip.convert(inventory)), KUBE_VIP_INPUT);
        }
    }

    Inventory read() {
        List<Resource> resources = new ArrayList<>();
        for (String file : files) {
            try (InputStream in = file.equals("-") ? System.in : new FileInputStream(file)) {
                resources.addAll(Resource.read(in));
            } catch (FileNotFoundException e) {
                throw CommandFailedException.usage("cannot read " + e.getMessage());
            } catch (IOException e) {
                throw CommandFailedException.usage(
                        (file.equals("-") ? "standard input" : file) + ": " + e.getMessage());
            }
        }
        return new Inventory(resources);
    }

    int print(Migration migration, String input) {
        List<Verdict> verdicts = migration.verdicts();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        migration.pools().forEach(pool -> out.print("---\n" + YamlFile.text(pool.manifest())));
        out.flush();
        TextTable table = new TextTable().row("SERVICE", "ADDRESSES", "RESULT");
        verdicts.forEach(verdict -> table.row(
                verdict.service().toString(),
                verdict.service().shown().stream().map(Address::toString).collect(Collectors.joining(",")),
                result(verdict)));
        err.println(table.ifFilled()
                .orElse("No Service of type LoadBalancer is listed, so no address was checked.")
                .stripTrailing());
        migration.notes().forEach(note -> err.println("note: " + TextTable.clean(note)));
        err.flush();
        if (migration.pools().isEmpty()) {
            throw new CommandFailedException(
                    "found neither a pool nor an address in use. Pass the output of: " + input);
        }
        long losing = verdicts.stream()
                .filter(verdict -> verdict.obstacle().isPresent())
                .count();
        if (losing > 0) {
            throw new CommandFailedException(losing + " of " + verdicts.size() + " Services would lose an address");
        }
        return ExitCode.OK;
    }

    private static String result(Verdict verdict) {
        Service service = verdict.service();
        String ofClass = service.loadBalancerClass().isEmpty()
                        || service.loadBalancerClass().equals("quorumvip.io/vip")
                ? ""
                : ", once you have replaced its class " + service.loadBalancerClass();
        return verdict.obstacle()
                .map(obstacle -> "NOT KEPT: " + obstacle)
                .orElse((service.shown().isEmpty() ? "has no address to keep" : "kept") + ofClass);
    }
}

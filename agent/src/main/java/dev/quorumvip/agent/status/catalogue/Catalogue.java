package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.api.Finding;

/** Converts a diagnostic to the finding that users and other agents receive. */
public final class Catalogue {
    private Catalogue() {}

    /** Describes a diagnostic. A finding about the agent's own node has no subject yet. */
    public static Finding describe(Diagnostic diagnostic) {
        return switch (diagnostic) {
            case Diagnostic.OfCluster cluster -> ClusterSection.describe(cluster);
            case Diagnostic.OfVips(var vips, var owned, var trouble) ->
                VipSection.describe(new VipCommands(vips, owned), trouble)
                        .about(Names.listed(vips))
                        .forVips(vips);
            case MachineDiagnostic machine -> MachineSection.describe(machine);
        };
    }

    /**
     * Attributes a finding to CPU starvation. A starved agent looks stopped or cut off, so network advice would be misleading.
     */
    public static Finding causedByCpu(Finding symptom) {
        return new Finding(
                symptom.severity(),
                symptom.code(),
                symptom.subject(),
                symptom.vips(),
                symptom.cause() + ". The agent on " + symptom.subject() + " gets too little CPU time",
                describe(MachineDiagnostic.Plain.CPU_STARVED).nextStep());
    }
}

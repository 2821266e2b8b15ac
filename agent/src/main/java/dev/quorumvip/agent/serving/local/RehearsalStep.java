package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.Link;

/** One thing that a takeover asks of the kernel. Many VIPs share each step. */
sealed interface RehearsalStep {
    /** What the node reports for the VIPs that need this step, while it fails. */
    InabilityReason inability();

    /** Opens and closes a gate. */
    record Gate(AddressFamily family) implements RehearsalStep {
        @Override
        public InabilityReason inability() {
            return InabilityReason.FENCE_FAILING;
        }
    }

    /** Uses the address table of an interface. */
    record Address(Link link, AddressFamily family) implements RehearsalStep {
        @Override
        public InabilityReason inability() {
            return InabilityReason.CANNOT_BIND;
        }
    }

    /** Sends a frame on an interface. */
    record Frame(Link link) implements RehearsalStep {
        @Override
        public InabilityReason inability() {
            return InabilityReason.CANNOT_ANNOUNCE;
        }
    }
}

package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.finding.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where the parts of an agent report what is wrong on this machine. Each finding appears in the status of all members, and
 * so in {@code status}, the page, {@code doctor} and the operator, until it is cleared. Any thread may call it.
 */
public final class FindingBoard {
    private final Map<String, Diagnostic> findings = new TreeMap<>();

    /**
     * Reports a finding, in place of the one with the same key.
     *
     * @param key names the reporting part and the object, such as {@code hook/web}
     */
    public synchronized void raise(String key, Diagnostic finding) {
        findings.put(key, finding);
    }

    /** Withdraws the finding with this key, if there is one. */
    public synchronized void clear(String key) {
        findings.remove(key);
    }

    /** In the order of their keys. */
    public synchronized List<Diagnostic> all() {
        return List.copyOf(findings.values());
    }
}

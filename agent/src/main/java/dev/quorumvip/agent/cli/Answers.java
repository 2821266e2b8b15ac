package dev.quorumvip.agent.cli;

import dev.quorumvip.api.MemberList;
import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** What an agent tells, as text for people. */
final class Answers {

    static final String STATUS = "/v1/status";

    /** Parts of REST requests that a command fills in. Their names mean nothing to its user. */
    private static final Set<String> FILLED_IN = Set.of("to", "id", "set", "clusterId", "initialPeers", "revision");

    /** Refusals whose detail names the field. */
    private static final Set<ProblemReason> NAME_THE_FIELD = Set.of(
            ProblemReason.OWNED,
            ProblemReason.FEATURE_LEVEL,
            ProblemReason.MISSING_FIELD,
            ProblemReason.UNKNOWN_FIELD,
            ProblemReason.DUPLICATE_FIELD,
            ProblemReason.NOT_A_STRING,
            ProblemReason.WRONG_TYPE,
            ProblemReason.OUT_OF_RANGE);

    private Answers() {}

    /** What it answers there, as it sent it. */
    static String json(AgentClient agent, String path) throws AgentCallException {
        return new String(agent.get(path), StandardCharsets.UTF_8);
    }

    static String vips(AgentClient agent, Instant now) throws AgentCallException {
        VipList list = agent.get(VipCommand.PATH, VipList.class);
        return VipText.of(list.vips(), new VipClient(agent).isConfirmed(list), now);
    }

    /** Where it is, and all that is wanted of it, a line for each field. */
    static String vip(AgentClient agent, String name, Instant now) throws AgentCallException {
        byte[] body = agent.get(VipCommand.path(name));
        TextTable wanted = new TextTable().row("FIELD", "VALUE");
        agent.texts(body, "spec").forEach(wanted::row);
        VipStatus vip = agent.read(body, VipStatus.class);
        return VipText.of(List.of(vip), vip.confirmed(), now)
                + VipText.obstacles(vip).map(table -> "\n\n" + table).orElse("") + "\n\n" + wanted;
    }

    static String members(AgentClient agent) throws AgentCallException {
        return MemberText.of(agent.get(MembersCommand.PATH, MemberList.class).members());
    }

    /** What is asked of an agent until the answer is yes. */
    interface Question {
        boolean answeredYes() throws AgentCallException;
    }

    /** Asks until the answer is yes; false if it is not for so long. */
    static boolean await(Question question, Duration patience, Duration pause) throws AgentCallException {
        long begun = System.nanoTime();
        while (!SlowAgent.call(question::answeredYes)) {
            if (System.nanoTime() - begun > patience.toNanos()) {
                return false;
            }
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailedException("interrupted");
            }
        }
        return true;
    }

    /** Why a call failed and, if another address may be the mend, where that is said. */
    static String failure(AgentCallException failure) {
        String hint = switch (failure.kind()) {
            case UNREACHABLE, NOT_AN_AGENT -> " (--http, QUORUMVIP_HTTP)";
            case REFUSED -> failure.hasReason(ProblemReason.OWNED) ? " (--take-over)" : "";
            case SILENT, INTERRUPTED -> "";
        };
        return inWordsOfCommands(failure) + hint;
    }

    /** The client puts the REST field first. It stays only where it tells which part of a definition is meant. */
    private static String inWordsOfCommands(AgentCallException failure) {
        return failure.problem()
                .filter(problem -> problem.errors() == null && problem.field() != null)
                .filter(problem -> FILLED_IN.contains(problem.field())
                        || (NAME_THE_FIELD.contains(problem.reason()) && !isNested(String.valueOf(problem.field()))))
                .map(Problem::detail)
                .orElse(String.valueOf(failure.getMessage()));
    }

    /** The detail about a field of an inner object has only the last part of its path. Entries of a map are named in full. */
    private static boolean isNested(String field) {
        return field.contains(".") && !field.startsWith("priorities.");
    }
}

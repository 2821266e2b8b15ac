package dev.quorumvip.agent.cli;

import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The most common commands for this machine's agent, with no option but {@code -o json} or {@code --to}. They run without picocli,
 * which takes longer to set up than the agent takes to answer.
 */
final class PlainCommands {
    private PlainCommands() {}

    /**
     * Runs the command, if it is one of these and nothing in the environment says more.
     *
     * @param agent made only if it is to be asked
     * @return the exit code; empty if this is for the whole command line
     */
    static OptionalInt run(
            List<String> words,
            Map<String, String> environment,
            Supplier<AgentClient> agent,
            PrintStream out,
            PrintStream err) {
        int last = words.size() - 2;
        boolean json = last > 0 && words.subList(last, words.size()).equals(List.of("-o", "json"));
        List<String> question = json ? words.subList(0, last) : words;
        if (environment.keySet().stream().anyMatch(variable -> variable.startsWith("QUORUMVIP_"))) {
            return OptionalInt.empty();
        }
        try {
            String answer = answer(question, json, agent);
            if (answer == null) {
                return OptionalInt.empty();
            }
            if (!answer.isEmpty()) {
                out.println(answer);
            }
            return OptionalInt.of(0);
        } catch (AgentCallException e) {
            err.println("error: " + Answers.failure(e));
            return OptionalInt.of(1);
        }
    }

    /** Null if it is none of these commands. */
    private static @Nullable String answer(List<String> question, boolean json, Supplier<AgentClient> agent)
            throws AgentCallException {
        Instant now = Instant.now();
        return switch (String.join(" ", question)) {
            case "status" ->
                json ? Answers.json(agent.get(), Answers.STATUS) : Terminal.coloured(Answers.status(agent.get(), now));
            case "vip list" ->
                json ? Answers.json(agent.get(), VipCommand.PATH) : Terminal.coloured(Answers.vips(agent.get(), now));
            case "members list" -> json ? Answers.json(agent.get(), MembersCommand.PATH) : Answers.members(agent.get());
            case "health" -> json ? Answers.json(agent.get(), Answers.HEALTH) : Answers.health(agent.get(), now);
            case "events" -> json ? Answers.json(agent.get(), Answers.EVENTS_SO_FAR) : Answers.events(agent.get());
            default -> answerAbout(question, json, agent);
        };
    }

    /** The commands with the name of a virtual IP or a node as their third word. */
    private static @Nullable String answerAbout(List<String> words, boolean json, Supplier<AgentClient> agent)
            throws AgentCallException {
        boolean hasTarget = words.size() == 5 && words.get(3).equals("--to") && isName(words.get(4));
        if ((words.size() != 3 && !hasTarget) || !isName(words.get(2))) {
            return null;
        }
        String name = words.get(2);
        return switch (words.get(0) + " " + words.get(1) + (hasTarget ? " --to" : "") + (json ? " -o json" : "")) {
            case "vip show" -> Terminal.coloured(Answers.vip(agent.get(), name, Instant.now()));
            case "vip show -o json" -> Answers.json(agent.get(), VipCommand.path(name));
            case "vip move --to" -> Moves.move(agent.get(), name, words.get(4));
            case "node drain" -> Moves.drain(agent.get(), name);
            case "node undrain" -> Moves.undrain(agent.get(), name);
            default -> null;
        };
    }

    /** Neither an option nor a file with arguments. */
    private static boolean isName(String word) {
        return !word.startsWith("-") && !word.startsWith("@");
    }
}

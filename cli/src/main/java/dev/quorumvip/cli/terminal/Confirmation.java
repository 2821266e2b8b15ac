package dev.quorumvip.cli.terminal;

/** Whoever typed the command, if that was a person. */
public interface Confirmation {
    /** Whether somebody is there to answer; a script goes on without. */
    boolean canAsk();

    /** Whether they want it; no, unless they say yes. */
    boolean agrees(String question);

    public static Confirmation onTerminal() {
        return new Confirmation() {
            @Override
            public boolean canAsk() {
                return Terminal.ofThisProcess().isPresent();
            }

            @Override
            public boolean agrees(String question) {
                return Terminal.ofThisProcess()
                        .map(console -> console.readLine("%s [y/N] ", question))
                        .filter(answer -> answer.strip().matches("(?i)y(es)?"))
                        .isPresent();
            }
        };
    }
}

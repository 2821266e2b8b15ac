package dev.quorumvip.cli.command;

import picocli.CommandLine.Option;

/** How to show what the agent said. */
public final class OutputOption {
    /** The forms there are. */
    enum Form {
        TABLE,
        JSON
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json",
            defaultValue = "table",
            description = "The output format. 'json' prints the agent's response unchanged. Default: ${DEFAULT-VALUE}")
    private Form form = Form.TABLE;

    /** Whether the agent's bytes are to be shown as they are. */
    public boolean json() {
        return form == Form.JSON;
    }
}

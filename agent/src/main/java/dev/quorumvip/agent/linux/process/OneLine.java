package dev.quorumvip.agent.linux.process;

/** Makes text of other programs fit for messages: short, on one line, and without control characters. */
public final class OneLine {
    private OneLine() {}

    /** {@code text} cut to {@code longest} characters, with an ellipsis then. */
    public static String of(String text, int longest) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < text.length() && line.length() <= longest; i++) {
            char c = text.charAt(i);
            boolean blank = Character.isISOControl(c) || Character.isWhitespace(c);
            if (!blank) {
                line.append(c);
            } else if (!line.isEmpty() && line.charAt(line.length() - 1) != ' ') {
                line.append(' ');
            }
        }
        return line.length() > longest
                ? line.substring(0, longest) + "…"
                : line.toString().strip();
    }
}

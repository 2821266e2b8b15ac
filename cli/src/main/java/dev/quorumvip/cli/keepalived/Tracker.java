package dev.quorumvip.cli.keepalived;

/**
 * An entry of {@code track_script}, {@code track_interface}, {@code track_file} or {@code track_process}.
 *
 * @param line where it stands, from the word {@code from} up to the word {@code to}
 * @param definition the block that defines what is tracked; for an interface, the line itself
 * @param weight 0 if a failure takes the address away. Otherwise a positive one is added while all is well, and a
 *     negative one while not
 * @param reverse with weight 0, success takes the address away; any other weight is subtracted instead of added
 */
record Tracker(Kind kind, Directive line, int from, int to, Directive definition, int weight, boolean reverse) {
    enum Kind {
        SCRIPT("track_script", "vrrp_script", 0),
        INTERFACE("track_interface", "", 0),
        FILE("track_file", "track_file", 1),
        PROCESS("track_process", "vrrp_track_process", 0);

        final String list;
        final String definition;
        final int defaultWeight;

        Kind(String list, String definition, int defaultWeight) {
            this.list = list;
            this.definition = definition;
            this.defaultWeight = defaultWeight;
        }
    }

    String name() {
        return line.word(from);
    }

    boolean tracksTheSameAs(Tracker other) {
        return kind == other.kind && name().equals(other.name());
    }

    Tracker unweighted() {
        return new Tracker(kind, line, from, to, definition, 0, reverse);
    }
}

package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.HeldVip;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs what has happened to held VIPs. */
public final class HolderLog {
    private static final Logger LOG = LoggerFactory.getLogger(Binder.class);

    /** More VIPs share one line, because writing hundreds of lines takes longer than binding. */
    private static final int LOGGED_SINGLY = 10;

    private HolderLog() {}

    /** @param details further key-values, in their order */
    public static void bound(List<HeldVip> vips, Map<String, ?> details) {
        log(vips, "VIP bound", details);
    }

    static void log(List<HeldVip> vips, String what, Map<String, ?> details) {
        if (vips.size() > LOGGED_SINGLY) {
            String names = vips.stream().map(held -> held.vip().vip()).collect(Collectors.joining(" "));
            log(LOG.atInfo().addKeyValue("vips", vips.size()).addKeyValue("vip", names), what, details);
            return;
        }
        for (HeldVip held : vips) {
            log(
                    LOG.atInfo()
                            .addKeyValue("vip", held.vip().vip())
                            .addKeyValue("address", held.vip().addresses())
                            .addKeyValue("interface", held.interfaces())
                            .addKeyValue("grant", held.vip().grant()),
                    what,
                    details);
        }
    }

    private static void log(LoggingEventBuilder line, String what, Map<String, ?> details) {
        LoggingEventBuilder all = line;
        for (Map.Entry<String, ?> detail : details.entrySet()) {
            all = all.addKeyValue(detail.getKey(), detail.getValue());
        }
        all.log(what);
    }
}

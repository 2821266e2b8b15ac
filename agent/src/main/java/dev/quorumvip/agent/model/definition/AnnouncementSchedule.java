package dev.quorumvip.agent.model.definition;

import java.time.Duration;

/**
 * When a holder announces its VIP: first in a short burst, because frames may be lost while switches learn, and then
 * regularly for as long as it holds the VIP.
 *
 * <p>Each time is counted from the previous announcement and not from the start. So a process that was paused for an
 * hour sends one announcement afterwards, and not all that it missed.
 *
 * @param burstCount how many announcements the burst has, at least 1
 * @param burstInterval the time between them
 * @param refreshInterval the time between two announcements after the burst
 */
public record AnnouncementSchedule(int burstCount, Duration burstInterval, Duration refreshInterval) {
    public AnnouncementSchedule {
        if (burstCount < 1) {
            throw new IllegalArgumentException("burstCount: 1 at least, not " + burstCount);
        }
        if (!burstInterval.isPositive()) {
            throw new IllegalArgumentException("burstInterval: must be positive, not " + burstInterval);
        }
        if (!refreshInterval.isPositive()) {
            throw new IllegalArgumentException("refreshInterval: must be positive, not " + refreshInterval);
        }
    }

    /**
     * The clock reading at which the next announcement is due.
     *
     * @param lastNanos when the last one was sent; for the first one, when announcing began
     * @param sent how many have been sent since announcing began
     */
    public long nextSendNanos(long lastNanos, int sent) {
        if (sent == 0) {
            return lastNanos;
        }
        return lastNanos + (sent < burstCount ? burstInterval : refreshInterval).toNanos();
    }
}

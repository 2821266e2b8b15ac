package dev.quorumvip.cli.keepalived;

import java.util.regex.Pattern;

/** What to tell the user about keywords that are not translated. */
final class Counterparts {
    /** What only VRRP or keepalived's own processes need, and what is the same here anyway. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "virtual_router_id|authentication|auth_hmac|(?:vrrp_)?version|accept|debug|native_ipv6|init_fail|router_id"
                    + "|enable_script_security|dynamic_interfaces|promote_secondaries|process_names|use_pid_dir"
                    + "|max_auto_priority|old_unicast_checksum|v3_checksum_as_v2|track_src_ip|down_timer_adverts"
                    + "|(?:unicast|mcast)_(?:peer|src_ip|dst_ip|ttl)|vrrp_mcast_group[46]|vrrp_(?:rt_)?priority|vrrp_no_swap"
                    + "|(?:vrrp_)?(?:skip_check_adv_addr|check_unicast_src|lower_prio_no_advert|higher_prio_send_advert)"
                    + "|(?:vrrp_)?garp_lower_prio_(?:delay|repeat)"
                    + "|notification_email(?:_from)?|smtp_(?:server|helo_name|connect_timeout)");

    static final String ROUTES =
            "not imported. Add the route or rule with 'ip' in a 'master' hook, and remove it in a 'backup' hook";
    static final String USER = "quorum-vip ignores this user, and runs all programs as the agent's user 'quorumvip'";

    private Counterparts() {}

    static boolean isNeedless(String keyword) {
        return NEEDLESS.matcher(keyword).matches();
    }

    static String reason(String keyword) {
        return switch (keyword.replaceFirst("^vrrp_", "")) {
            case "virtual_server", "virtual_server_group" ->
                "quorum-vip does no load balancing. To keep the virtual servers, run keepalived "
                        + "with its option '--check', which starts the load balancer without VRRP";
            case "virtual_routes", "virtual_rules" -> ROUTES;
            case "static_ipaddress", "static_routes", "static_rules" ->
                "move this setting to the machine's network configuration";
            case "script", "track_file", "track_process" -> "not converted to a health check";
            case "track_bfd", "bfd_instance" -> "not imported. Use a health check that runs an equivalent test";
            case "notify_fifo", "notify_fifo_script" ->
                "quorum-vip does not support FIFOs. Use 'hooks' or 'quorumvip events -f -o json'";
            case "smtp_alert" -> "quorum-vip sends no mail. Send mail from a hook, or use a monitoring alert";
            case "use_vmac", "use_vmac_addr", "vmac_xmit_base", "use_ipvlan" ->
                "quorum-vip has no virtual MAC address. The machine that holds the virtual IP announces "
                        + "its own MAC address";
            case "dont_track_primary" ->
                "quorum-vip always tracks the interface. A machine whose interface is down cannot hold "
                        + "the virtual IP";
            case "advert_int" ->
                "in quorum-vip, the agent setting 'failover-profile' controls the failover time, "
                        + "which is half a second by default";
            case "no_accept" ->
                "quorum-vip always accepts traffic for the virtual IP. To limit the traffic, set 'ports'";
            case "user", "script_user" -> USER;
            case "garp_master_delay",
                    "garp_master_refresh_repeat",
                    "garp_interval",
                    "gna_interval",
                    "garp_group",
                    "min_garp" ->
                "use the 'announcement' field instead. quorum-vip sends a burst of "
                        + "announcements after a move, and then single announcements at regular intervals";
            default -> "this keyword is unknown, or has no equivalent in quorum-vip";
        };
    }
}

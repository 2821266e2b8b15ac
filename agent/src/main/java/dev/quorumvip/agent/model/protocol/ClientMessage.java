package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** The body of a {@link Message.AboutClients}. Safety does not depend on any of these. */
public sealed interface ClientMessage {
    /** The most addresses in one question or answer. */
    int MOST_ADDRESSES = 20;

    /**
     * A node sends a voter a part of the list of its clients.
     *
     * @param list differs in each run of the sender's agent
     * @param version grows with each change of the list
     * @param page from 0
     */
    record ListPage(long list, long version, int page, int pages, ClientPage content) implements ClientMessage {
        public static final int MOST_PAGES = 1_024;

        public ListPage {
            if (page < 0 || page >= pages || pages > MOST_PAGES) {
                throw new IllegalArgumentException("page " + page + " of " + pages);
            }
        }

        /** The only page of a list without clients. */
        public static ListPage empty(long list, long version) {
            return new ListPage(list, version, 0, 1, new ClientPage(new byte[0]));
        }
    }

    /** A voter has all pages of this version. */
    record ListStored(long list, long version) implements ClientMessage {}

    /**
     * A new holder asks a voter for the clients of these addresses.
     *
     * @param ownList is left out of the answer
     */
    record AskClients(long ownList, List<InetAddress> addresses) implements ClientMessage {
        public AskClients {
            addresses = List.copyOf(addresses);
        }
    }

    /** Tells a new holder about clients of former holders. Voters answer with it, and former holders send it unasked. */
    record FormerClients(ClientPage content) implements ClientMessage {}

    /**
     * A former holder asks a voter where these addresses are now.
     *
     * @param epoch of the sender's session. A voter that has not applied its opening does not answer
     */
    record AskLocations(long epoch, List<Released> addresses) implements ClientMessage {
        public AskLocations {
            addresses = List.copyOf(addresses);
        }
    }

    /** The answer to {@link AskLocations}. It leaves out addresses that have not been assigned since. */
    record Locations(List<Location> locations) implements ClientMessage {
        public Locations {
            locations = List.copyOf(locations);
        }
    }

    /**
     * An address that a node no longer holds.
     *
     * @param grant under which the node held it; 0 if that was before its agent started
     */
    record Released(InetAddress ip, long grant) {}

    /** @param holder the node to which the address is assigned now */
    record Location(Released address, Fate fate, Optional<ClusterAddress> holder) {}

    /** What has become of a released address. */
    enum Fate {
        /** The address is assigned to the same node again, and no other node has held it in between. */
        RETURNED,
        /** The address has been assigned to another node. */
        MOVED,
        /** The address was removed from its VIP, or the VIP was deleted. */
        DELETED
    }
}

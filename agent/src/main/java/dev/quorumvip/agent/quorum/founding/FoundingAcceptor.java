package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.protocol.Message.AcceptedFounder;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import dev.quorumvip.agent.model.protocol.Message.Founding;
import java.util.Optional;

/**
 * The acceptor of single-decree Paxos.
 *
 * <p>After it has promised a ballot, it promises and accepts no lower one. After it has accepted a founder, each
 * promise names that founder, until it accepts one under a higher ballot. Send its answers only once {@link #record} is
 * on disk.
 */
final class FoundingAcceptor {
    private FoundingRecord record;

    FoundingAcceptor(FoundingRecord record) {
        this.record = record;
    }

    FoundingRecord record() {
        return record;
    }

    /** A promise, or a rejection. */
    Founding answer(Founding.Prepare question) {
        Ballot ballot = question.ballot();
        if (isBelowPromised(ballot)) {
            return rejection(ballot);
        }
        record = new FoundingRecord(Optional.of(ballot), record.accepted());
        return new Founding.Promise(ballot, record.accepted());
    }

    /** An acceptance, or a rejection. */
    Founding answer(Founding.Accept question) {
        Ballot ballot = question.ballot();
        if (isBelowPromised(ballot) || hasOther(ballot, question.founder())) {
            return rejection(ballot);
        }
        record = new FoundingRecord(Optional.of(ballot), Optional.of(new AcceptedFounder(ballot, question.founder())));
        return new Founding.Accepted(ballot);
    }

    private boolean isBelowPromised(Ballot ballot) {
        return record.promised().filter(p -> p.compareTo(ballot) > 0).isPresent();
    }

    /**
     * Whether another founder was accepted under the same ballot. That can happen only if two nodes have the same id
     * because of a copied data directory.
     */
    private boolean hasOther(Ballot ballot, Founder founder) {
        return record.accepted()
                .filter(a -> a.ballot().equals(ballot) && !a.founder().equals(founder))
                .isPresent();
    }

    private Founding rejection(Ballot ballot) {
        return new Founding.Rejected(ballot, record.promised().orElse(ballot));
    }
}

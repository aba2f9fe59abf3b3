package dev.siaga.adapter.etcd;

import java.util.List;

/**
 * The voting members of the quorum, as one of them knows them.
 *
 * @param answeredBy the ID of that one
 */
public record MemberList(String answeredBy, List<Voter> voters) {
    /** @param host of its first address for peers */
    public record Voter(String id, String name, String host) {}
}

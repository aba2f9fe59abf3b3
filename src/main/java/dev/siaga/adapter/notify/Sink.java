package dev.siaga.adapter.notify;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Where notices go, with whatever it takes to get in there. */
public sealed interface Sink {

    /** Without those for whom nothing is left to do. */
    default Sink without(Collection<String> recipients) {
        return this;
    }

    /** Whoever knows the address of such a webhook may write there: it is a secret itself. */
    record Slack(Secret url, SinkAccess access) implements Sink {}

    /** The webhook of a workflow in Microsoft Teams. Its address is a secret too. */
    record Teams(Secret url, SinkAccess access) implements Sink {}

    /**
     * A chat that a Telegram bot is a member of.
     *
     * @param url the root of the Bot API
     * @param topic of a group that has topics
     */
    record Telegram(URI url, Secret token, String chat, OptionalLong topic, SinkAccess access) implements Sink {}

    /** CloudEvents 1.0 in structured JSON. */
    record CloudEvents(URI url, SinkAccess access) implements Sink {}

    /** The root of one Alertmanager, below which {@code /api/v2} lies. */
    record Alertmanager(URI url, SinkAccess access) implements Sink {}

    /**
     * PagerDuty's Events API, version 2.
     *
     * @param answers where to ask who took an incident on; absent when only Siaga is told that
     */
    record PagerDuty(URI url, Secret routingKey, SinkAccess access, Optional<Answers> answers) implements Sink {

        /** PagerDuty's REST API, and a token that may read it. */
        public record Answers(URI url, Secret token) {}
    }

    /** @param authority the certificate authority to trust, as PEM; the system's if absent */
    record Mail(
            String host,
            int port,
            Tls tls,
            Optional<Login> login,
            Optional<String> authority,
            String from,
            List<String> to)
            implements Sink {
        public Mail {
            to = List.copyOf(to);
        }

        @Override
        public Mail without(Collection<String> recipients) {
            List<String> left =
                    to.stream().filter(address -> !recipients.contains(address)).toList();
            return new Mail(host, port, tls, login, authority, from, left);
        }

        /** How the connection is protected: from the first byte, by an upgrade that must succeed, or not at all. */
        public enum Tls {
            IMPLICIT,
            START,
            NONE
        }

        public record Login(String user, Secret password) {}
    }
}

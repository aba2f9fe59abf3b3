package dev.siaga.adapter.notify;

import java.net.URI;
import java.util.Optional;

/**
 * Stands in the place of every sink, so that nobody is called. The path of a request tells which kind of sink it was
 * for. No secret goes there.
 */
record Catcher(URI url, int mailPort) {
    private static final Secret CAUGHT = new Secret("caught");

    Sink inPlaceOf(Sink sink) {
        return switch (sink) {
            case Sink.Slack _ -> new Sink.Slack(new Secret(at("slack").toString()), SinkAccess.OPEN);
            case Sink.Teams _ -> new Sink.Teams(new Secret(at("teams").toString()), SinkAccess.OPEN);
            case Sink.Telegram s -> new Sink.Telegram(at("telegram"), CAUGHT, s.chat(), s.topic(), SinkAccess.OPEN);
            case Sink.CloudEvents _ -> new Sink.CloudEvents(at("cloudEvents"), SinkAccess.OPEN);
            case Sink.Alertmanager _ -> new Sink.Alertmanager(at("alertmanager"), SinkAccess.OPEN);
            case Sink.PagerDuty _ -> new Sink.PagerDuty(at("pagerDuty"), CAUGHT, SinkAccess.OPEN, Optional.empty());
            case Sink.Mail mail ->
                new Sink.Mail(
                        url.getHost(),
                        mailPort,
                        Sink.Mail.Tls.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        mail.from(),
                        mail.to());
        };
    }

    private URI at(String kind) {
        return url.resolve("/" + kind);
    }
}

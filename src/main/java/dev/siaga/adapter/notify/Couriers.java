package dev.siaga.adapter.notify;

import dev.siaga.adapter.wire.Reach;
import dev.siaga.rules.incident.Courier;
import dev.siaga.rules.incident.Notice;
import io.vertx.core.Vertx;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Finds the courier who knows the way to a sink. Couriers keep nothing between two deliveries. */
@Singleton
public class Couriers {
    private static final Logger LOG = Logger.getLogger(Couriers.class);

    private final Webhook webhook;
    private final Vertx vertx;
    private final NotifySettings settings;
    private final Reach reach;
    private final Optional<Catcher> catcher;

    public Couriers(NotifySettings settings, Reach reach, Vertx vertx) {
        this.webhook = new Webhook(settings, reach);
        this.reach = reach;
        this.vertx = vertx;
        this.settings = settings;
        this.catcher = settings.instead().map(url -> new Catcher(url, settings.insteadMailPort()));
        catcher.ifPresent(there -> LOG.warnf("every notice goes to %s: nobody is called", there.url()));
    }

    public Courier to(Sink sink) {
        return courier(catcher.map(there -> there.inPlaceOf(sink)).orElse(sink));
    }

    private Courier courier(Sink sink) {
        return switch (sink) {
            case Sink.Slack s ->
                (notice, key) -> webhook.json(s.url().text(), s.access(), key, SlackMessage.of(notice));
            case Sink.Teams s ->
                (notice, key) -> webhook.json(s.url().text(), s.access(), key, TeamsMessage.of(notice));
            case Sink.Telegram s ->
                (notice, key) -> webhook.json(
                        TelegramMessage.url(s),
                        s.access(),
                        key,
                        TelegramMessage.of(s, notice),
                        TelegramMessage::remedy);
            case Sink.CloudEvents s ->
                (notice, key) ->
                        webhook.cloudEvent(s.url().toString(), s.access(), key, Payloads.cloudEvent(notice, key));
            case Sink.Alertmanager s -> new AlertmanagerCourier(webhook, s);
            case Sink.PagerDuty s -> new PagerDutyCourier(webhook, s);
            case Sink.Mail s -> new MailCourier(vertx, s, settings, reach);
        };
    }

    /** Alertmanager takes an alert that isn't repeated for resolved, and forgets all of them when it restarts. */
    private record AlertmanagerCourier(Webhook webhook, Sink.Alertmanager sink) implements Courier {
        private static final String PATH = "/api/v2/alerts";

        @Override
        public Receipt deliver(Notice notice, String key) {
            String url = sink.url().toString().replaceAll("/+$", "") + PATH;
            return webhook.json(url, sink.access(), key, Payloads.alerts(notice));
        }

        @Override
        public Receipt affirm(Notice notice) {
            return deliver(notice, notice.incident().uid());
        }
    }
}

package dev.siaga.adapter.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CatcherTest {
    private static final Catcher CATCHER = new Catcher(URI.create("http://10.0.0.9:8082"), 2525);
    private static final Secret SECRET = new Secret("s3cret");
    private static final SinkAccess ACCESS = new SinkAccess(Optional.of(SECRET), Optional.of("a certificate"));

    @Test
    void every_kind_of_sink_leads_to_the_catcher_and_gives_it_no_secret() {
        URI real = URI.create("https://sink.invalid/path");
        List<Sink> sinks = List.of(
                new Sink.Slack(SECRET, ACCESS),
                new Sink.Teams(SECRET, ACCESS),
                new Sink.Telegram(real, SECRET, "1", OptionalLong.empty(), ACCESS),
                new Sink.CloudEvents(real, ACCESS),
                new Sink.Alertmanager(real, ACCESS),
                new Sink.PagerDuty(real, SECRET, ACCESS, Optional.of(new Sink.PagerDuty.Answers(real, SECRET))));

        for (Sink sink : sinks) {
            switch (CATCHER.inPlaceOf(sink)) {
                case Sink.Slack s -> {
                    assertEquals("http://10.0.0.9:8082/slack", s.url().text());
                    assertEquals(SinkAccess.OPEN, s.access());
                }
                case Sink.Teams s ->
                    assertEquals(new Sink.Teams(new Secret("http://10.0.0.9:8082/teams"), SinkAccess.OPEN), s);
                case Sink.Telegram s ->
                    assertEquals("http://10.0.0.9:8082/telegram/botcaught/sendMessage", TelegramMessage.url(s));
                case Sink.CloudEvents s ->
                    assertEquals(
                            new Sink.CloudEvents(URI.create("http://10.0.0.9:8082/cloudEvents"), SinkAccess.OPEN), s);
                case Sink.Alertmanager s ->
                    assertEquals(
                            new Sink.Alertmanager(URI.create("http://10.0.0.9:8082/alertmanager"), SinkAccess.OPEN), s);
                case Sink.PagerDuty s -> {
                    assertEquals(URI.create("http://10.0.0.9:8082/pagerDuty"), s.url());
                    assertFalse(s.routingKey().text().contains(SECRET.text()));
                    assertEquals(Optional.empty(), s.answers());
                }
                case Sink.Mail mail -> throw new AssertionError(mail);
            }
        }
    }

    @Test
    void a_mail_keeps_its_people_and_loses_its_server() {
        Sink.Mail real = new Sink.Mail(
                "smtp.invalid",
                587,
                Sink.Mail.Tls.START,
                Optional.of(new Sink.Mail.Login("siaga", SECRET)),
                Optional.of("a certificate"),
                "siaga@example.org",
                List.of("oncall@example.org"));

        assertEquals(
                new Sink.Mail(
                        "10.0.0.9",
                        2525,
                        Sink.Mail.Tls.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        real.from(),
                        real.to()),
                CATCHER.inPlaceOf(real));
    }
}

package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.siaga.adapter.ClientsOnly;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Strain;
import dev.siaga.rules.page.Board;
import dev.siaga.rules.words.Availability;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A given board in a real browser, behind an ingress that may fail and under the page's own content security policy. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class PictureIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Path SOURCES = Path.of("src/main/resources/META-INF/resources");
    private static final List<String> OTHERS = List.of(
            "jakarta",
            "surabaya",
            "semarang",
            "kota-administrasi-jakarta-barat",
            "wwwwwwwwwwwwwwwwwwwwwwwwwwwwwwww",
            "b");

    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private HttpServer server;
    private Browser browser;
    private volatile Board board;
    private volatile Locale language = Locale.ENGLISH;
    /** The city has lost its power: the stream stays open, and nothing comes. */
    private volatile boolean dead;
    /** Paths at which an ingress finds no operator. */
    private final Set<String> away = ConcurrentHashMap.newKeySet();

    private final Semaphore streams = new Semaphore(0);

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        browser = new Browser("http://127.0.0.1:" + server.getAddress().getPort(), folder);
    }

    @AfterEach
    void stop() {
        browser.close();
        server.stop(0);
        threads.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void everybody_can_read_the_pictures_however_many_cities_there_are_and_whatever_they_are_called(int cities) {
        board = GivenBoard.of(OTHERS.subList(0, cities - 1));
        browser.open("/");
        browser.await(SOON, "#link", "Live");

        browser.everybodyCanUse("picture-light-" + cities);
        browser.dark(true);
        browser.everybodyCanUse("picture-dark-" + cities);
        browser.width(390);
        assertEquals(0, browser.overflow(), "a phone needs no sideways scrolling");
        browser.everybodyCanUse("picture-phone-" + cities);
        browser.nothingLeavesTheCluster();
    }

    @Test
    void times_are_those_of_the_reader_and_stay_so_when_something_changes() {
        board = GivenBoard.of(OTHERS.subList(0, 2));
        browser.zone("Asia/Jakarta");
        browser.open("/");
        browser.await(SOON, "#seen", "as of 19:00:00 GMT+7");

        assertEquals("as of 12:00:00 UTC", browser.attribute("#seen time", "title"));
        browser.await(SOON, "#move-orders-orders-1", "2026-11-20 18:50 GMT+7");
        browser.await(SOON, ".until", "is primary until 19:00:09 GMT+7 unless renewed");

        board = GivenBoard.of(List.of("surabaya", "jakarta"));
        browser.await(SOON, "svg.picture", "no stream");
        browser.await(SOON, "#seen", "as of 19:00:00 GMT+7");
        assertTrue(browser.text("#link").contains("Live"));
    }

    @Test
    void a_page_whose_stream_was_refused_opens_it_again() throws InterruptedException {
        board = GivenBoard.of(OTHERS.subList(0, 2));
        away.add("/events");
        browser.open("/");
        assertTrue(streams.tryAcquire(SOON.toSeconds(), TimeUnit.SECONDS), "asked for the stream");

        away.clear();
        board = GivenBoard.of(List.of("semarang", "jakarta"));
        browser.later(Duration.ofSeconds(5));

        assertTrue(streams.tryAcquire(SOON.toSeconds(), TimeUnit.SECONDS), "asked again");
        browser.await(SOON, "svg.picture", "semarang");
    }

    @Test
    void a_page_that_hears_of_changes_and_gets_none_of_them_is_not_called_live() {
        board = GivenBoard.of(OTHERS.subList(0, 2));
        browser.open("/");
        browser.await(SOON, "#link", "Live");

        away.add("/view");
        browser.later(Duration.ofSeconds(25));
        browser.await(SOON, "#link", "Connection lost");
        Patience.throughout(
                Duration.ofSeconds(2), () -> assertTrue(browser.text("#link").contains("Connection lost")));

        away.clear();
        browser.await(SOON, "#link", "Live");
    }

    @Test
    void the_page_of_a_dead_city_names_no_primary_by_the_time_another_may_take_over() {
        board = GivenBoard.normal(GivenBoard.SOUND, GivenBoard.NO_OTHERS);
        browser.open("/");
        browser.await(SOON, "#link", "Live");
        browser.await(SOON, "h2", "Good");
        browser.await(SOON, ".failover", "A failover is possible now.");

        dead = true;
        Instant cut = Instant.now();
        browser.await(SOON, "#link", "Connection lost");
        Duration took = Strain.ofMachine().without(cut, Instant.now());

        assertTrue(took.compareTo(Duration.ofSeconds(5)) < 0, "said after " + took);
        assertEquals("not known", browser.text(".holder"));
        String shown = browser.text(".estate");
        assertFalse(shown.contains("Normal") || shown.contains("Good") || shown.contains("is possible"), shown);
        dead = false;
        browser.await(SOON, ".holder", "bandung");
    }

    @Test
    void a_pause_and_another_citys_incident_are_shown_in_both_languages() {
        var paused = new Availability(
                Availability.Writes.ACCEPTED,
                Optional.of("bandung"),
                Availability.Failover.IMPOSSIBLE,
                Optional.of("Paused"),
                List.of("jakarta"));
        board = GivenBoard.normal(paused, GivenBoard.NO_OTHERS);
        browser.open("/");
        browser.await(SOON, "h2", "Attention");
        browser.await(SOON, ".failover", "No failover is possible now.");
        browser.await(SOON, ".paused", "Paused in jakarta");

        board = GivenBoard.normal(paused, GivenBoard.failoverInSurabaya());
        browser.await(SOON, "h2", "Trouble");
        browser.await(SOON, "#elsewhere-orders-orders-surabaya-failover-1", "in surabaya SEV1 Declared");
        browser.everybodyCanUse("paused");

        language = Locale.of("id");
        browser.open("/");
        browser.await(SOON, "#link", "Langsung");
        browser.await(SOON, ".doing", "Keputusan terakhir: Kota ini berperan utama");
        browser.await(SOON, "#move-orders-orders-1", "Basis data utama hilang");
        browser.await(
                SOON,
                "tr[id^=elsewhere]",
                "berpindah dari jakarta ke surabaya failover-1, di surabaya SEV1 Dilaporkan");
        browser.everybodyCanUse("paused-indonesian");
        browser.click(".originals summary");
        board = GivenBoard.of(OTHERS.subList(0, 2));
        browser.await(SOON, ".reasons", "1 dari 2 anggota di surabaya berjalan");
        browser.await(SOON, ".originals", "surabaya has 1 of 2 members running");
    }

    private void answer(HttpExchange asked) throws IOException {
        String path = asked.getRequestURI().getPath();
        boolean refused = away.contains(path);
        if (path.equals("/events")) {
            streams.release();
        }
        if (refused) {
            asked.sendResponseHeaders(502, -1);
            asked.close();
            return;
        }
        asked.getResponseHeaders()
                .add(
                        "Content-Security-Policy",
                        ConfigProvider.getConfig()
                                .getValue("quarkus.http.header.\"Content-Security-Policy\".value", String.class));
        switch (path) {
            case "/" -> send(asked, "text/html;charset=UTF-8", page(true));
            case "/view" -> send(asked, "text/html;charset=UTF-8", page(false));
            case "/events" -> beat(asked);
            default -> send(asked, type(path), Files.readString(SOURCES.resolve(path.substring(1))));
        }
    }

    private String page(boolean whole) {
        Pages.Guest guest = new Pages.Guest("dewi", language, "key", "1");
        TemplateInstance page = whole
                ? Pages.status(board, guest, board.at(), Pages.Shown.ALLOWED)
                : Pages.view(board, guest, board.at(), Pages.Shown.ALLOWED);
        return page.setLocale(language).render();
    }

    /** Tells the browser twice a second that there is something new. */
    private void beat(HttpExchange asked) throws IOException {
        asked.getResponseHeaders().add("Content-Type", "text/event-stream");
        asked.sendResponseHeaders(200, 0);
        try (var out = asked.getResponseBody()) {
            while (!Thread.currentThread().isInterrupted()) {
                if (!dead) {
                    out.write("event: change\ndata: 1\n\n".getBytes(StandardCharsets.UTF_8));
                    out.flush();
                }
                Thread.sleep(500);
            }
        } catch (InterruptedException | IOException _) {
            // The browser went on.
        }
    }

    private static String type(String path) {
        return path.endsWith(".js") ? "text/javascript" : path.endsWith(".css") ? "text/css" : "image/svg+xml";
    }

    private static void send(HttpExchange asked, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        asked.getResponseHeaders().add("Content-Type", type);
        asked.sendResponseHeaders(200, body.length);
        try (var out = asked.getResponseBody()) {
            out.write(body);
        }
    }
}

package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.cli.Plugin;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What {@code kubectl siaga lost} lists in an old primary's city.
 *
 * @param orders the transactions that wrote to the clients' table; negative if the command fails
 */
record ListedLoss(long orders) {
    static ListedLoss of(Lab lab, City city) throws IOException {
        try {
            await().pollInterval(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> read(lab, city).orders() >= 0);
        } catch (ConditionTimeoutException _) {
            // The failure is the answer.
        }
        return read(lab, city);
    }

    private static ListedLoss read(Lab lab, City city) throws IOException {
        var out = new StringWriter();
        int code = Plugin.run(
                new PrintWriter(out, true),
                new PrintWriter(System.out, true, System.out.charset()),
                "lost",
                "--output=json",
                "--namespace=" + Estate.NAMESPACE,
                "--kubeconfig=" + lab.city(city.name()).kubeconfig());
        return new ListedLoss(
                code != 0
                        ? -1
                        : new ObjectMapper()
                                .readTree(out.toString())
                                .path("transactions")
                                .valueStream()
                                .filter(one -> one.at("/tables/0/name").asText().equals("orders.public.orders"))
                                .count());
    }

    /** A commit whose answer the fault has cut off is lost too, though its client wasn't told of it. */
    boolean agrees(int lostRows, long unanswered) {
        return orders >= lostRows && orders <= lostRows + unanswered;
    }
}

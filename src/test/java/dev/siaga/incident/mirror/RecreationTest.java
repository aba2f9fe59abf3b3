package dev.siaga.incident.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.incident.resource.Origin;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecreationTest {
    @Test
    void names_do_not_run_out() {
        assertEquals(List.of("api-1", "bandung-api-1", "bandung-2-api-1", "bandung-3-api-1"), names("api-1"));
    }

    @Test
    void each_is_one_that_kubernetes_takes() {
        String start = "a".repeat(244);

        assertEquals("bandung-" + start, names(start + ".longest").get(1));
    }

    private static List<String> names(String own) {
        return Recreation.names(new Origin("bandung", own, "uid")).limit(4).toList();
    }
}

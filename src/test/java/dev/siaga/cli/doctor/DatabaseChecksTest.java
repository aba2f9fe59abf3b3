package dev.siaga.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DatabaseChecksTest extends ExaminedCity {
    @Test
    void an_fs_group_that_opens_the_data_folder_gets_advice_unless_a_known_operator_made_the_pods() {
        members = Known.seen(List.of(
                new Facts.Member("db-0", Optional.of("4.1.5"), Optional.of("a"), true, true, true),
                member("db-1", "4.1.5", "b")));
        assertEquals(List.of(), advised());

        owner = new Facts.Owner("None", Optional.empty(), "", line -> line, Known.seen(Optional.empty()), "", "", true);
        assertEquals(List.of("data folder"), advised());
    }

    @Test
    void a_synchronous_estate_without_a_login_gets_advice() {
        logsIn = false;
        assertEquals(List.of(), advised());

        commitsWait = true;
        assertEquals(List.of("synchronous_commit"), advised());
    }
}

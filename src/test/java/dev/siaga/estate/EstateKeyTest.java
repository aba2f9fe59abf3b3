package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class EstateKeyTest {
    private static final String SUBDOMAIN = "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";

    @Test
    void two_estates_whose_names_are_alike_when_joined_have_bindings_of_their_own() {
        var one = new EstateKey("shop", "eu-db");
        var other = new EstateKey("shop-eu", "db");

        assertEquals("siaga-primacy.shop.eu-db", one.bindingName());
        assertEquals("siaga-primacy.shop-eu.db", other.bindingName());
    }

    @Test
    void the_longest_names_make_one_that_kubernetes_takes() {
        String longest = "a-".repeat(122) + "a";
        var one = new EstateKey("n".repeat(63), longest);
        var other = new EstateKey("n".repeat(63), longest.substring(0, 244) + "b");

        assertTrue(one.bindingName().length() <= 253);
        assertTrue(one.bindingName().matches(SUBDOMAIN), one.bindingName());
        assertNotEquals(one.bindingName(), other.bindingName());
    }
}

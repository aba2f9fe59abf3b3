package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.GivenEstate;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QuickCopiesTest {
    @Test
    void a_copy_says_the_same_and_a_finalizer_on_it_leaves_the_original_alone() {
        var json = new QuickCopies().serialization(new ObjectMapper(), new Class<?>[0]);
        var policy = GivenEstate.policy();
        policy.setStatus(json.convertValue(Map.of("phase", "Primary"), FailoverPolicyStatus.class));
        for (HasMetadata original : List.of(policy, GivenEstate.city(GivenEstate.JAKARTA))) {
            String before = json.asJson(original);

            HasMetadata copy = json.clone(original);
            assertEquals(before, json.asJson(copy));

            copy.addFinalizer("siaga.dev/primacy");
            assertEquals(before, json.asJson(original));
        }
    }
}

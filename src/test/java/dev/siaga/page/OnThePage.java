package dev.siaga.page;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.rules.page.EstateLine;
import java.util.Optional;

/** What the page says of a policy, for tests of other rooms. */
public final class OnThePage {
    private OnThePage() {}

    public static Optional<String> doing(FailoverPolicy policy) {
        return EstateSights.doing(policy).map(EstateLine.Decision::message);
    }
}

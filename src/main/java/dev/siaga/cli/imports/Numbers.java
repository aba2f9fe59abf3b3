package dev.siaga.cli.imports;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Burn rates, and objectives, which some write in percent and some as a share. */
final class Numbers {
    private static final int ALL = 100;
    private static final Pattern NUMBER =
            Pattern.compile("[+]?(?:[0-9]{1,9}(?:[.][0-9]{0,30})?|[.][0-9]{1,30})(?:[eE][-+]?[0-9]{1,2})?");

    private Numbers() {}

    static Optional<BigDecimal> positive(String text) {
        return Optional.of(text)
                .filter(NUMBER.asMatchPredicate())
                .map(BigDecimal::new)
                .filter(number -> number.signum() > 0);
    }

    static Optional<BigDecimal> percent(String text) {
        return positive(text).filter(Numbers::isObjective);
    }

    static Optional<BigDecimal> share(String text) {
        return positive(text).map(share -> share.movePointRight(2)).filter(Numbers::isObjective);
    }

    /** More than 1, for whoever writes less means a share, and less than 100, which would leave no budget. */
    private static boolean isObjective(BigDecimal percent) {
        return percent.doubleValue() > 1 && percent.doubleValue() < ALL;
    }

    /** As people write it: 99, not 99.0. */
    static Number written(double number) {
        return number == (int) number ? (Number) (int) number : (Number) number;
    }
}

package dev.siaga.page;

import dev.siaga.rules.page.CityLine;
import dev.siaga.rules.page.DayCost;
import dev.siaga.rules.page.EstateLine;
import dev.siaga.rules.page.Light;
import dev.siaga.rules.page.Sparkline;
import dev.siaga.rules.words.Units;
import io.quarkus.qute.TemplateExtension;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** How numbers and times are written. Units are those of the SI and are the same in every language. */
@TemplateExtension(namespace = "fmt")
final class Formats {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Formats() {}

    static String clock(Instant time) {
        return CLOCK.format(time);
    }

    static String day(Instant time) {
        return DAY.format(time);
    }

    static String iso(Instant time) {
        return time.toString();
    }

    static String age(Instant then, Instant now) {
        return span(Duration.between(then, now));
    }

    /** In the two largest units; what lies ahead of a clock counts as now. */
    static String span(Duration time) {
        return Units.duration(time, 2);
    }

    /** A template finds a method by its argument's own type. */
    static String bytes(long number) {
        return bytes((double) number);
    }

    static String bytes(double number) {
        return Units.bytes(number);
    }

    static String millis(double seconds) {
        return String.format(Locale.ROOT, "%.0f ms", seconds * 1000);
    }

    static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }

    static String whole(double number, Locale language) {
        NumberFormat format = NumberFormat.getIntegerInstance(language);
        return format.format(Math.round(number));
    }

    /** A small service costs cents a day, which must not look like nothing. */
    static String money(DayCost cost, Locale language) {
        return String.format(language, cost.amount() < 100 ? "%,.2f %s" : "%,.0f %s", cost.amount(), cost.currency());
    }

    static String number(double number, Locale language) {
        NumberFormat format = NumberFormat.getNumberInstance(language);
        format.setMaximumFractionDigits(3);
        return format.format(number);
    }

    static String percent(double ratio, Locale language) {
        NumberFormat format = NumberFormat.getNumberInstance(language);
        format.setMaximumFractionDigits(1);
        return format.format(ratio * 100) + " %";
    }

    /** The city that accepts writes, or one of the two words. */
    static String writer(EstateLine estate, String none, String unknown) {
        return estate.availability()
                .writer()
                .orElse(estate.availability().writes().stopped() ? none : unknown);
    }

    static String names(List<String> names) {
        return String.join(", ", names);
    }

    /** A class of the style sheet. */
    static String css(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** The shape that tells a light from the others without its colour, as in the style sheet. */
    static String sign(Light light) {
        return switch (light) {
            case GREEN -> "●";
            case ORANGE -> "▲";
            case RED -> "■";
        };
    }

    static String points(CityLine city) {
        return Sparkline.points(city.trend(), city.sight().load().line());
    }

    static String lineAt(CityLine city) {
        OptionalDouble line = city.sight().load().line();
        return line.isPresent() ? Sparkline.y(city.trend(), line.getAsDouble()) : "-1";
    }
}

package dev.siaga.operator;

/**
 * How many processors this operator has. Ask when you need it, and keep it in no constant: a native executable gets
 * its constants on the machine that builds it.
 */
public final class Processors {
    private static volatile int counted;

    private Processors() {}

    public static int count() {
        if (counted == 0) {
            counted = Runtime.getRuntime().availableProcessors();
        }
        return counted;
    }
}

package dev.siaga.lab.estate;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** PostgreSQL as its administrator sees it, at one member, from outside every city. */
public final class Superuser {
    private static final String ORDERS = "orders";

    private Superuser() {}

    /** A transaction that sees what there was when it first looked, for as long as it is open. */
    static Connection reading(DatabaseMember member) throws SQLException {
        var reader = connect(member, ORDERS, "socketTimeout=0");
        reader.setAutoCommit(false);
        return reader;
    }

    /** Runs a statement and answers the first column of its first row. */
    public static String ask(DatabaseMember member, String sql) throws SQLException {
        return first(at(member, ORDERS), sql);
    }

    /** The same of a member that may be dead. */
    static String askBriefly(DatabaseMember member, String sql) throws SQLException {
        return first(connect(member, "postgres", "connectTimeout=1&socketTimeout=2&assumeMinServerVersion=15"), sql);
    }

    private static String first(Connection connection, String sql) throws SQLException {
        try (connection;
                var row = connection.createStatement().executeQuery(sql)) {
            return row.next() ? row.getString(1) : "";
        }
    }

    /** Runs a statement that answers nothing. */
    static void run(DatabaseMember member, String database, String sql) throws SQLException {
        execute(at(member, database), sql);
    }

    /** The same for a statement that writes much, which can take minutes on a busy machine. */
    static void runLong(DatabaseMember member, String sql) throws SQLException {
        execute(connect(member, ORDERS, "socketTimeout=300"), sql);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (connection;
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection at(DatabaseMember member, String database) throws SQLException {
        return connect(member, database, "socketTimeout=30");
    }

    private static Connection connect(DatabaseMember member, String database, String parameters) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + member.address() + "/" + database + "?sslmode=disable&connectTimeout=5&"
                        + parameters,
                "postgres",
                "lab-superuser");
    }
}

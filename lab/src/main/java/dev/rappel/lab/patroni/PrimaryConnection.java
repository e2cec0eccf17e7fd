package dev.rappel.lab.patroni;

import dev.rappel.lab.host.LabHost;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/** A connection to whichever host is the primary, which is reopened after an error. Not thread-safe. */
final class PrimaryConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_SECONDS = 1;
    private static final int SOCKET_TIMEOUT_SECONDS = 10;

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private @Nullable Connection connection;

    PrimaryConnection(List<LabHost> hosts) {
        source.setServerNames(hosts.stream().map(LabHost::address).toArray(String[]::new));
        source.setPortNumbers(hosts.stream().mapToInt(_ -> 5432).toArray());
        source.setDatabaseName("postgres");
        source.setUser("postgres");
        source.setSslMode("disable");
        source.setTargetServerType("primary");
        source.setHostRecheckSeconds(0);
        source.setConnectTimeout(CONNECT_TIMEOUT_SECONDS);
        source.setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
    }

    /** Commits a statement and returns the first column of its result; empty if it failed. */
    Optional<List<String>> execute(String sql) {
        try {
            if (connection == null) {
                connection = source.getConnection();
            }
            try (Statement statement = connection.createStatement()) {
                return Optional.of(statement.execute(sql) ? firstColumn(statement.getResultSet()) : List.of());
            }
        } catch (SQLException unavailable) {
            close();
            return Optional.empty();
        }
    }

    private static List<String> firstColumn(ResultSet rows) throws SQLException {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(rows.getString(1));
        }
        return values;
    }

    @Override
    public void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException ignored) {
            // The connection is discarded either way.
        }
        connection = null;
    }
}

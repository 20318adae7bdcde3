package org.eeoutbox.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The database servers of the lab, and their JDBC drivers. */
@NullMarked
public enum DatabaseProduct {
    POSTGRESQL("org.postgresql.ds.PGSimpleDataSource", "org.postgresql.xa.PGXADataSource", "postgres"),
    MARIADB("org.mariadb.jdbc.MariaDbDataSource", "org.mariadb.jdbc.MariaDbDataSource", "test"),
    MYSQL("com.mysql.cj.jdbc.MysqlDataSource", "com.mysql.cj.jdbc.MysqlXADataSource", "test");

    private final String dataSourceClass;
    private final String xaDataSourceClass;
    private final String database;

    DatabaseProduct(String dataSourceClass, String xaDataSourceClass, String database) {
        this.dataSourceClass = dataSourceClass;
        this.xaDataSourceClass = xaDataSourceClass;
        this.database = database;
    }

    /**
     * The product with the given {@link #id()}.
     *
     * @param setting the option or property that the id comes from, for the error message
     * @throws IllegalArgumentException if there is none
     */
    public static DatabaseProduct parse(String setting, String id) {
        for (DatabaseProduct product : values()) {
            if (product.id().equals(id)) {
                return product;
            }
        }
        throw new IllegalArgumentException(setting + " takes postgresql, mariadb or mysql, not '" + id + "'");
    }

    /** The name in JDBC URLs, in options and in the path of the DDL. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The URL of the lab's database at a port, which may be a proxy's. */
    public String jdbcUrl(int port) {
        return "jdbc:" + id() + "://127.0.0.1:" + port + "/" + database;
    }

    /** The name of the driver's {@link javax.sql.DataSource}. */
    public String dataSourceClass() {
        return dataSourceClass;
    }

    /** The name of the driver's {@link javax.sql.XADataSource}. */
    public String xaDataSourceClass() {
        return xaDataSourceClass;
    }

    /** The driver's jar for a server: that of the class path, unless the folder {@code outbox.tests.drivers} has another. */
    public Path driverJar() {
        String folder = System.getProperty("outbox.tests.drivers");
        Path other = folder == null ? null : Path.of(folder, id() + ".jar");
        return other != null && Files.exists(other) ? other : Classpath.jar(dataSourceClass);
    }
}

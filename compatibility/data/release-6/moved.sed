# The internal classes that this release has moved, for the sources that earlier releases share.
s/org\.eeoutbox\.jpa\.store\.JdbcOutboxStore/org.eeoutbox.jpa.store.relay.JdbcOutboxStore/
s/\([ (]\)TransactionSql/\1org.eeoutbox.jpa.provider.TransactionSql/

# The internal classes and methods that releases 6 to 13 have changed, for the sources that earlier releases share.
s/org\.eeoutbox\.jpa\.store\.JdbcOutboxStore/org.eeoutbox.jpa.store.relay.JdbcOutboxStore/
s/\([ (]\)TransactionSql/\1org.eeoutbox.jpa.provider.TransactionSql/
s/\([ (]\)Transactions\./\1NarayanaServices./g
s/Node\.start(\(.*, beans\), this)/Node.start(new org.eeoutbox.relay.ejb.BeanParts(\1), this)/
/subscribed\.complete(subscriber);/{n;s/});/}, message -> null);/;}
s/^    Database() throws SQLException {/    static Database inMemory() throws SQLException { return new Database(); }\n&/
# The node writes its reports, from which the others know a stopped application's consumers.
s/^\(.*\)node::tick\(.*\)$/&\n\1node::report\2/

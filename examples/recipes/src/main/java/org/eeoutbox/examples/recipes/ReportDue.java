package org.eeoutbox.examples.recipes;

import java.time.LocalDate;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

@Outboxed(aggregate = "report", type = "report.due", channel = "reports", ordered = false)
public record ReportDue(@AggregateId String report, LocalDate day) {}

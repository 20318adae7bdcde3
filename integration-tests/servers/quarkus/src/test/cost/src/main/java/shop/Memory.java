package shop;

import com.sun.management.ThreadMXBean;
import io.quarkus.security.Authenticated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.lang.management.ManagementFactory;

@Path("memory")
@Authenticated
public class Memory {
    @GET
    public String nothing() {
        return "";
    }

    @GET
    @Path("allocated")
    public long allocated() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("(executor|vert.x)-.*"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }
}

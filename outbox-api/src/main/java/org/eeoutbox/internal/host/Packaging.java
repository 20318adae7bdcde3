package org.eeoutbox.internal.host;

import java.util.regex.Pattern;

/** Finds out whether the outbox is in an EAR, whose setup differs from that of a WAR. */
public final class Packaging {

    /** Payara and GlassFish unpack an EAR's {@code shop.war} to {@code shop_war}, and Open Liberty to {@code .cache/shop.war}. */
    private static final Pattern WAR_IN_EAR = Pattern.compile("(\\.ear[/!].*|_war|/\\.cache/[^/]+\\.war)/WEB-INF/lib/");

    /** Open Liberty's dev mode reads a WAR's libraries from the repository of Maven or Gradle. */
    private static final Pattern IN_REPOSITORY = Pattern.compile("/org[./]eeoutbox/outbox-");

    private Packaging() {}

    /**
     * Guesses the kind of archive. No standard API reports it during CDI's discovery, so a wrong guess must be harmless.
     *
     * @param ours a class of outbox-jpa or outbox-ejb-relay
     * @return true also in a WAR of an EAR
     */
    public static boolean isInEar(Class<?> ours) {
        if (HostLoaders.of(ours).isPresent()) {
            return true;
        }
        if (!ApplicationServer.isKnown()) {
            return false;
        }
        boolean sharesApi = !ours.getClassLoader().equals(Packaging.class.getClassLoader());
        return sharesApi || isInEar(String.valueOf(ours.getResource(ours.getSimpleName() + ".class")));
    }

    static boolean isInEar(String classUrl) {
        if (classUrl.contains("/WEB-INF/lib/")) {
            return WAR_IN_EAR.matcher(classUrl).find();
        }
        return !IN_REPOSITORY.matcher(classUrl).find();
    }
}

package org.eeoutbox.internal.host;

import java.util.regex.Pattern;

/** Finds out whether the outbox is in an EAR, so that a message can give the fix for that kind of archive. */
public final class Packaging {

    /** Payara and GlassFish unpack an EAR's {@code shop.war} to {@code shop_war}. */
    private static final Pattern WAR_IN_EAR = Pattern.compile("(\\.ear[/!].*|_war)/WEB-INF/lib/");

    private Packaging() {}

    /**
     * Guesses the kind of archive. No standard API reports it during CDI's discovery, so only advice may depend on this.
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
        return !classUrl.contains("/WEB-INF/lib/")
                || WAR_IN_EAR.matcher(classUrl).find();
    }
}

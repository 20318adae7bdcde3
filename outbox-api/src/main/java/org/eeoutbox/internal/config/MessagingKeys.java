package org.eeoutbox.internal.config;

/** What the configuration keys of Reactive Messaging begin with. */
public final class MessagingKeys {

    private MessagingKeys() {}

    /**
     * The attributes of an outgoing channel. A name with a dot stands in quotes; without them SmallRye takes what is
     * before the dot for the channel.
     *
     * @param name the channel's name
     * @return the beginning of a key, with its last dot
     */
    public static String channel(String name) {
        return "mp.messaging.outgoing." + quoted(name) + ".";
    }

    /**
     * The attributes of an incoming channel.
     *
     * @param name the channel's name
     * @return the beginning of a key, with its last dot
     */
    public static String incoming(String name) {
        return "mp.messaging.incoming." + quoted(name) + ".";
    }

    private static String quoted(String name) {
        return name.contains(".") ? '"' + name + '"' : name;
    }

    /**
     * The attributes that all channels of a connector share.
     *
     * @param name the connector's name
     * @return the beginning of a key, with its last dot
     */
    public static String connector(String name) {
        return "mp.messaging.connector." + name + ".";
    }
}

package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.riparium.connect.common.Options;
import io.riparium.connect.common.Parsers;
import io.riparium.connect.common.Settings;
import java.net.URLEncoder;
import org.apache.kafka.connect.errors.ConnectException;

/** Gets access tokens with the client credentials grant (RFC 6749, section 4.4). */
final class OAuth2 {
    private static final String URL = "oauth2.token.url", ID = "oauth2.client.id",
            SECRET = "oauth2.client.secret";
    static final HttpSender.Keys KEYS =
            new HttpSender.Keys(URL, ID + " and " + SECRET, "https.ssl.truststore.location");

    private final Settings settings;
    private final HttpSender sender;
    private String form = "grant_type=client_credentials";

    static void define(Options options) {
        options.advanced()
                .text(URL, "", "Token URL", "For OAUTH2, which uses the client credentials grant.",
                        Parsers::url)
                .text(ID, "", "Client ID", "For OAUTH2.")
                .password(SECRET, null, "Client secret", "For OAUTH2.")
                .text("oauth2.client.scope", "any", "Scope", "The scope to ask for.")
                .choice("oauth2.client.auth.mode", "Client authentication",
                        "url sends the secret in the form.", "header", "url")
                .text("oauth2.token.property", "access_token", "Token property",
                        "The member of the response with the token.")
                .password("oauth2.client.headers", null, "Token request headers",
                        "Such as Accept:application/json.")
                .text("oauth2.client.header.separator", "|", "Token header separator",
                        "Separates these headers.")
                .rejectIf(URL,
                        s -> s.is("auth.type", "OAUTH2") && !(s.has(URL) && s.has(ID) && s.has(SECRET)),
                        "Set " + URL + ", " + ID + " and " + SECRET + " for OAUTH2.");
    }

    OAuth2(Settings settings, HttpSender sender) {
        this.settings = settings;
        this.sender = sender;

        Parsers.pairs(settings.secret("oauth2.client.headers"),
                settings.getString("oauth2.client.header.separator"), ':')
                .forEach(header -> sender.header(header.getKey(), header.getValue()));
        sender.header("Content-Type", "application/x-www-form-urlencoded");

        addToForm("scope", settings.getString("oauth2.client.scope"));
        if (settings.is("oauth2.client.auth.mode", "header")) {
            sender.basicAuth(settings.getString(ID), settings.secret(SECRET));
        } else {
            addToForm("client_id", settings.getString(ID));
            addToForm("client_secret", settings.secret(SECRET));
        }
    }

    /** Throws RetriableException if waiting can help. */
    String fetchToken() {
        HttpSender.Response response = sender.send("POST", settings.getString(URL), form.getBytes(UTF_8));
        if (!response.isSuccess()) throw sender.explain(response);
        String token = response.json().path(settings.getString("oauth2.token.property")).asText();
        if (token.isEmpty())
            throw new ConnectException(response.host() + " returned no token. Check oauth2.token.property.");
        return token;
    }

    private void addToForm(String name, String value) {
        if (!value.isEmpty()) form += "&" + name + "=" + URLEncoder.encode(value, UTF_8);
    }
}

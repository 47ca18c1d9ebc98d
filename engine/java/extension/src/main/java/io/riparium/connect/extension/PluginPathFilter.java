package io.riparium.connect.extension;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the class in /connector-plugins/CLASS/config, which Connect compares with the translated
 * connector.class.
 */
@PreMatching
public final class PluginPathFilter implements ContainerRequestFilter {
    private static final Pattern PLUGIN_PATH = Pattern.compile("/?connector-plugins/([\\w.]+)(/config.*)");
    private final Translator translator;

    PluginPathFilter(Translator translator) {
        this.translator = translator;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        Matcher path = PLUGIN_PATH.matcher(request.getUriInfo().getPath(false));
        if (path.matches()) {
            translator.replacement(path.group(1)).ifPresent(name -> request.setRequestUri(
                    request.getUriInfo().getRequestUriBuilder()
                            .replacePath("/connector-plugins/" + name + path.group(2))
                            .build()));
        }
    }
}

package software.amazon.msk.auth.iam;

import io.riparium.connect.extension.IamLibrary;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;

/**
 * A bridge to the class of this name in {@link IamLibrary}, which registers the SASL mechanism AWS_MSK_IAM.
 */
public final class IAMLoginModule implements LoginModule {
    private final LoginModule module = IamLibrary.newInstance(getClass(), LoginModule.class);

    @Override
    public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> sharedState,
            Map<String, ?> options) {
        module.initialize(subject, handler, sharedState, options);
    }

    @Override
    public boolean login() throws LoginException {
        return module.login();
    }

    @Override
    public boolean commit() throws LoginException {
        return module.commit();
    }

    @Override
    public boolean abort() throws LoginException {
        return module.abort();
    }

    @Override
    public boolean logout() throws LoginException {
        return module.logout();
    }
}

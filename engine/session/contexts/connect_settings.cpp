#include "session/contexts/connect_settings.h"

#include "session/connectors/clients/msk_connect_client.h"
#include "session/connectors/clients/rest_client.h"
#include "session/contexts/files.h"
#include "session/contexts/http_settings.h"

namespace contexts {

std::string connect_url(const api::Context& context) {
    return url_without_credentials(aws_sdk::setting(context.properties, "connect.url"));
}

base::Result<std::shared_ptr<connectors::ConnectClient>> connect_client(const api::Context& context) {
    using ClientPtr = std::shared_ptr<connectors::ConnectClient>;
    const bool has_url = !connect_url(context).empty();
    if (!aws_sdk::setting(context.properties, "msk.connect.region").empty()) {
        if (has_url)
            return config_error("connect.url and msk.connect.region are both set. Remove one of them.");
        const auto aws = aws_service(context, "kafkaconnect", "msk.connect.");
        if (!aws) return aws.error();
        return ClientPtr(std::make_shared<connectors::MskConnectClient>(aws->endpoint, aws->credentials,
                                                                        context.bootstrap_servers));
    }
    if (!has_url) return ClientPtr();
    const auto prototype = http_prototype(context, "connect.");
    if (!prototype) return prototype.error();
    return ClientPtr(std::make_shared<connectors::RestClient>(connectors::RestOptions{*prototype}));
}

} // namespace contexts

// Client configuration for IAM authentication, using AWS's signer library for each language.
#include "api/client_config.h"
#include "api/commands/wire_commands.h"

#include "base/properties.h"

#include <fmt/format.h>

namespace api {
namespace {

constexpr std::string_view java_iam_template =
    "# With software.amazon.msk:aws-msk-iam-auth on the class path, credentials, "
    "and AWS_REGION in the environment.\n"
    "bootstrap.servers={servers}\n"
    "security.protocol=SASL_SSL\n"
    "{java_ca}"
    "sasl.mechanism=AWS_MSK_IAM\n"
    "sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;\n"
    "sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler\n";

constexpr std::string_view librdkafka_iam_template =
    R"(# librdkafka cannot sign by itself, so kcat cannot log in: a program hands it the token of AWS's signer
# (rd_kafka_oauthbearer_set_token).
bootstrap.servers={servers}
security.protocol=SASL_SSL
{librdkafka_ca}sasl.mechanism=OAUTHBEARER
)";

constexpr std::string_view python_iam_template =
    R"(# pip install aws-msk-iam-sasl-signer-python; from kafka import KafkaProducer; KafkaProducer(**config)
import os
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
try:
    from kafka.net.sasl.oauth import AbstractTokenProvider
except ImportError:
    try:  # before kafka-python 3.0
        from kafka.sasl.oauth import AbstractTokenProvider
    except ImportError:  # before kafka-python 2.1
        from kafka.oauth.abstract import AbstractTokenProvider

class Signer(AbstractTokenProvider):
    def token(self):
        return MSKAuthTokenProvider.generate_auth_token(os.environ.get("AWS_REGION", "us-east-1"))[0]

config = {{
    "bootstrap_servers": "{servers}".split(","),
    "security_protocol": "SASL_SSL",
{python_ca}    "sasl_mechanism": "OAUTHBEARER",
    "sasl_oauth_token_provider": Signer(),
}}
)";

constexpr std::string_view confluent_iam_template =
    R"(# pip install aws-msk-iam-sasl-signer-python; from confluent_kafka import Producer; Producer(config)
import os
from aws_msk_iam_sasl_signer import MSKAuthTokenProvider

def sign(_):
    token, until_ms = MSKAuthTokenProvider.generate_auth_token(os.environ.get("AWS_REGION", "us-east-1"))
    return token, until_ms / 1000

config = {{
    "bootstrap.servers": "{servers}",
    "security.protocol": "SASL_SSL",
{confluent_ca}    "sasl.mechanism": "OAUTHBEARER",
    "oauth_cb": sign,
}}
)";

constexpr std::string_view kafkajs_iam_template =
    "// npm install aws-msk-iam-sasl-signer-js; const {{ Kafka }} = require('kafkajs'); "
    "new Kafka(require('./kafka.js'))\n"
    "const {{ readFileSync }} = require('node:fs')\n"
    "const {{ generateAuthToken }} = require('aws-msk-iam-sasl-signer-js')\n\n"
    "module.exports = {{\n"
    "  brokers: \"{servers}\".split(','),\n"
    "  ssl: {{{node_ca}}},\n"
    "  sasl: {{\n"
    "    mechanism: 'oauthbearer',\n"
    "    oauthBearerProvider: async () => "
    "({{ value: (await generateAuthToken({{ region: process.env.AWS_REGION ?? 'us-east-1' }})).token }}),\n"
    "  }},\n"
    "}}\n";

constexpr std::string_view go_iam_template = R"(package main

import (
	"crypto/tls"
{go_import}	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/aws"
)

// Client reaches the cluster; further options say what it is to do. It needs AWS_REGION in the environment.
func Client(options ...kgo.Opt) (*kgo.Client, error) {{
	encryption := &tls.Config{{}}
{go_ca}	login := aws.Auth{{AccessKey: os.Getenv("AWS_ACCESS_KEY_ID"),
		SecretKey: os.Getenv("AWS_SECRET_ACCESS_KEY"),
		SessionToken: os.Getenv("AWS_SESSION_TOKEN")}}
	return kgo.NewClient(append(options, kgo.SeedBrokers(strings.Split("{servers}", ",")...),
		kgo.DialTLSConfig(encryption), kgo.SASL(login.AsManagedStreamingIAMMechanism()))...)
}}
)";

constexpr std::string_view go_iam_ca_template = R"(	authority, err := os.ReadFile({})
	if err != nil {{
		return nil, err
	}}
	encryption.RootCAs = x509.NewCertPool()
	encryption.RootCAs.AppendCertsFromPEM(authority)
)";

} // namespace

std::string iam_client_text(ClientLanguage language, const ClientAccess& access) {
    if (language == ClientLanguage::dotnet) {
        const std::string librdkafka = iam_client_text(ClientLanguage::librdkafka, access);
        return dotnet_client_text(split_client_properties(librdkafka), true);
    }
    if (language == ClientLanguage::spring) {
        const std::string java = iam_client_text(ClientLanguage::java, access);
        const std::string requirements = java.substr(0, java.find('\n') + 1);
        return requirements + spring_client_text(java);
    }

    // Without a CA file, as on Amazon MSK, the client trusts the system's authorities.
    const std::string quoted = code_literal(access.authority);
    const auto if_ca = [&](std::string_view pattern, const std::string& path) {
        return access.authority.empty() ? std::string() : fmt::format(fmt::runtime(pattern), path);
    };

    constexpr std::string_view texts[] = {
        java_iam_template,      librdkafka_iam_template, librdkafka_iam_template, python_iam_template,
        confluent_iam_template, kafkajs_iam_template,    go_iam_template};
    return fmt::format(fmt::runtime(texts[static_cast<std::size_t>(language)]),
                       fmt::arg("servers", access.bootstrap),
                       fmt::arg("java_ca", if_ca("ssl.truststore.type=PEM\nssl.truststore.location={}\n",
                                                 base::property_value(access.authority))),
                       fmt::arg("librdkafka_ca", if_ca("ssl.ca.location={}\n", access.authority)),
                       fmt::arg("python_ca", if_ca("    \"ssl_cafile\": {},\n", quoted)),
                       fmt::arg("confluent_ca", if_ca("    \"ssl.ca.location\": {},\n", quoted)),
                       fmt::arg("node_ca", if_ca(" ca: readFileSync({}) ", quoted)),
                       fmt::arg("go_import", if_ca("\t\"crypto/x509\"\n", {})),
                       fmt::arg("go_ca", if_ca(go_iam_ca_template, quoted)));
}

} // namespace api

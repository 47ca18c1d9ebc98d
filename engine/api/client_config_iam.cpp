// Client configuration for IAM authentication, using AWS's signer library for each language.
#include "api/client_config.h"
#include "api/commands/wire_commands.h"

#include "base/json/members.h"
#include "base/properties.h"

#include <fmt/format.h>

namespace api {
namespace {

constexpr std::string_view java_iam_template =
    "# With software.amazon.msk:aws-msk-iam-auth on the class path, credentials, "
    "and AWS_REGION in the environment.\n"
    "bootstrap.servers={servers}\n"
    "security.protocol=SASL_SSL\n"
    "ssl.truststore.type=PEM\n"
    "ssl.truststore.location={property}\n"
    "sasl.mechanism=AWS_MSK_IAM\n"
    "sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;\n"
    "sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler\n";

constexpr std::string_view librdkafka_iam_template =
    R"(# librdkafka cannot sign by itself, so kcat cannot log in: a program hands it the token of AWS's signer
# (rd_kafka_oauthbearer_set_token).
bootstrap.servers={servers}
security.protocol=SASL_SSL
ssl.ca.location={path}
sasl.mechanism=OAUTHBEARER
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
    "ssl_cafile": {quoted},
    "sasl_mechanism": "OAUTHBEARER",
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
    "ssl.ca.location": {quoted},
    "sasl.mechanism": "OAUTHBEARER",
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
    "  ssl: {{ ca: readFileSync({quoted}) }},\n"
    "  sasl: {{\n"
    "    mechanism: 'oauthbearer',\n"
    "    oauthBearerProvider: async () => "
    "({{ value: (await generateAuthToken({{ region: process.env.AWS_REGION ?? 'us-east-1' }})).token }}),\n"
    "  }},\n"
    "}}\n";

constexpr std::string_view go_iam_template = R"(package main

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/aws"
)

// Client reaches the cluster; further options say what it is to do. It needs AWS_REGION in the environment.
func Client(options ...kgo.Opt) (*kgo.Client, error) {{
	authority, err := os.ReadFile({quoted})
	if err != nil {{
		return nil, err
	}}
	encryption := &tls.Config{{RootCAs: x509.NewCertPool()}}
	encryption.RootCAs.AppendCertsFromPEM(authority)
	login := aws.Auth{{AccessKey: os.Getenv("AWS_ACCESS_KEY_ID"), SecretKey: os.Getenv("AWS_SECRET_ACCESS_KEY"),
		SessionToken: os.Getenv("AWS_SESSION_TOKEN")}}
	return kgo.NewClient(append(options, kgo.SeedBrokers(strings.Split("{servers}", ",")...),
		kgo.DialTLSConfig(encryption), kgo.SASL(login.AsManagedStreamingIAMMechanism()))...)
}}
)";

} // namespace

std::string iam_client_text(ClientLanguage language, const ClientAccess& access) {
    constexpr std::string_view texts[] = {
        java_iam_template,      librdkafka_iam_template, librdkafka_iam_template, python_iam_template,
        confluent_iam_template, kafkajs_iam_template,    go_iam_template};
    return fmt::format(fmt::runtime(texts[static_cast<std::size_t>(language)]),
                       fmt::arg("servers", access.bootstrap), fmt::arg("path", access.authority),
                       fmt::arg("property", base::property_value(access.authority)),
                       fmt::arg("quoted", base::json_text(base::Json(access.authority))));
}

} // namespace api

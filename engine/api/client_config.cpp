#include "api/client_config.h"

#include "base/json/members.h"
#include "base/properties.h"

#include <algorithm>
#include <fmt/format.h>

namespace api {

namespace {

// ---- quoting

/// Formats a bootstrap list as quoted, comma-separated strings: "a:1", "b:2".
std::string quoted_list(std::string_view bootstrap) {
    std::string text;
    while (!bootstrap.empty()) {
        const std::string_view server = bootstrap.substr(0, bootstrap.find(','));
        bootstrap.remove_prefix(std::min(server.size() + 1, bootstrap.size()));
        if (!server.empty()) text += (text.empty() ? "" : ", ") + code_literal(server);
    }
    return text;
}

// ---- configuration for each language

std::string protocol_of(const ClientAccess& access) {
    if (access.user.empty()) return access.encrypted ? "SSL" : "PLAINTEXT";
    return access.encrypted ? "SASL_SSL" : "SASL_PLAINTEXT";
}

std::string java_client_config(const ClientAccess& access) {
    ClientConfigLines settings{{"bootstrap.servers", access.bootstrap},
                               {"security.protocol", protocol_of(access)}};
    if (access.encrypted && !access.authority.empty()) {
        settings.emplace_back("ssl.truststore.type", "PEM");
        settings.emplace_back("ssl.truststore.location", access.authority);
    }
    if (access.encrypted && !access.certificate.empty()) {
        settings.emplace_back("ssl.keystore.type", "PEM");
        settings.emplace_back("ssl.keystore.location", access.certificate);
    }

    if (!access.user.empty()) {
        const bool plain = access.mechanism == "PLAIN";
        settings.emplace_back("sasl.mechanism", access.mechanism);
        settings.emplace_back(
            "sasl.jaas.config",
            fmt::format("org.apache.kafka.common.security.{} required username={} password={};",
                        plain ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
                        base::jaas_quoted(access.user), base::jaas_quoted(access.password)));
    }

    std::string text =
        "# kafka-topics.sh --bootstrap-server HOST:PORT --command-config client.properties --list\n";
    for (const auto& [key, value] : settings)
        text += fmt::format("{}={}\n", key, base::property_value(value));
    return text;
}

ClientConfigLines librdkafka_settings(const ClientAccess& access) {
    ClientConfigLines settings{{"bootstrap.servers", access.bootstrap},
                               {"security.protocol", protocol_of(access)}};
    if (access.encrypted && !access.authority.empty())
        settings.emplace_back("ssl.ca.location", access.authority);
    if (access.encrypted && !access.certificate.empty()) {
        settings.emplace_back("ssl.certificate.location", access.certificate);
        settings.emplace_back("ssl.key.location", access.certificate);
    }

    if (!access.user.empty()) {
        settings.emplace_back("sasl.mechanism", access.mechanism);
        settings.emplace_back("sasl.username", access.user);
        settings.emplace_back("sasl.password", access.password);
    }
    return settings;
}

std::string librdkafka_client_config(const ClientAccess& access, std::string_view head) {
    std::string text(head);
    for (const auto& [key, value] : librdkafka_settings(access)) {
        // The format has no escapes, so a line break would start another setting.
        if (value.find_first_of("\r\n") == value.npos)
            text += fmt::format("{}={}\n", key, value);
        else
            text += fmt::format("# Set {} in your code or with -X. Its value has a line break.\n", key);
    }
    return text;
}

std::string confluent_client_config(const ClientAccess& access) {
    std::string text = "# from confluent_kafka import Producer; Producer(config)\nconfig = {\n";
    for (const auto& [key, value] : librdkafka_settings(access))
        text += fmt::format("    \"{}\": {},\n", key, code_literal(value));
    return text + "}\n";
}

std::string python_client_config(const ClientAccess& access) {
    std::string text = fmt::format("# from kafka import KafkaProducer; KafkaProducer(**config)\nconfig = {{\n"
                                   "    \"bootstrap_servers\": [{}],\n    \"security_protocol\": \"{}\",\n",
                                   quoted_list(access.bootstrap), protocol_of(access));
    const auto add = [&text](std::string_view key, std::string_view value) {
        text += fmt::format("    \"{}\": {},\n", key, code_literal(value));
    };

    if (access.encrypted && !access.authority.empty()) add("ssl_cafile", access.authority);
    if (access.encrypted && !access.certificate.empty()) {
        add("ssl_certfile", access.certificate);
        add("ssl_keyfile", access.certificate);
    }

    if (!access.user.empty()) {
        add("sasl_mechanism", access.mechanism);
        add("sasl_plain_username", access.user);
        add("sasl_plain_password", access.password);
    }
    return text + "}\n";
}

std::string kafkajs_client_config(const ClientAccess& access) {
    std::string text =
        fmt::format("// const {{ Kafka }} = require('kafkajs'); new Kafka(require('./kafka.js'))\n"
                    "const {{ readFileSync }} = require('node:fs')\n\nmodule.exports = {{\n"
                    "  brokers: [{}],\n",
                    quoted_list(access.bootstrap));

    if (access.encrypted) {
        std::string files;
        if (!access.authority.empty())
            files += fmt::format("    ca: readFileSync({}),\n", code_literal(access.authority));
        if (!access.certificate.empty()) {
            files += fmt::format("    cert: readFileSync({0}),\n    key: readFileSync({0}),\n",
                                 code_literal(access.certificate));
        }
        text += files.empty() ? "  ssl: true,\n" : "  ssl: {\n" + files + "  },\n";
    }

    if (!access.user.empty()) {
        std::string mechanism = access.mechanism;
        std::ranges::transform(mechanism, mechanism.begin(),
                               [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
        text +=
            fmt::format("  sasl: {{ mechanism: {}, username: {}, password: {} }},\n", code_literal(mechanism),
                        code_literal(access.user), code_literal(access.password));
    }

    return text + "}\n";
}

std::string go_sasl_option(const ClientAccess& access) {
    if (access.mechanism == "PLAIN") {
        return fmt::format(
            "\toptions = append(options, kgo.SASL(plain.Auth{{User: {}, Pass: {}}}.AsMechanism()))\n",
            code_literal(access.user), code_literal(access.password));
    }
    return fmt::format("\tlogin := scram.Auth{{User: {}, Pass: {}}}\n"
                       "\toptions = append(options, kgo.SASL(login.AsSha{}Mechanism()))\n",
                       code_literal(access.user), code_literal(access.password),
                       access.mechanism == "SCRAM-SHA-256" ? "256" : "512");
}

std::string go_client_config(const ClientAccess& access) {
    const bool authority = access.encrypted && !access.authority.empty();
    const bool certificate = access.encrypted && !access.certificate.empty();

    std::string imports, body;
    if (access.encrypted) imports += "\t\"crypto/tls\"\n";
    if (authority) imports += "\t\"crypto/x509\"\n\t\"os\"\n";
    if (!imports.empty()) imports += '\n';
    imports += "\t\"github.com/twmb/franz-go/pkg/kgo\"\n";
    if (!access.user.empty()) {
        imports += fmt::format("\t\"github.com/twmb/franz-go/pkg/sasl/{}\"\n",
                               access.mechanism == "PLAIN" ? "plain" : "scram");
    }

    if (access.encrypted) body += "\tencryption := &tls.Config{}\n";
    if (authority) {
        body +=
            fmt::format("\tauthority, err := os.ReadFile({})\n\tif err != nil {{\n\t\treturn nil, err\n\t}}\n"
                        "\tencryption.RootCAs = x509.NewCertPool()\n"
                        "\tencryption.RootCAs.AppendCertsFromPEM(authority)\n",
                        code_literal(access.authority));
    }
    if (certificate) {
        body += fmt::format(
            "\tcertificate, err := tls.LoadX509KeyPair({0}, {0})\n\tif err != nil {{\n"
            "\t\treturn nil, err\n\t}}\n\tencryption.Certificates = []tls.Certificate{{certificate}}\n",
            code_literal(access.certificate));
    }
    if (access.encrypted) body += "\toptions = append(options, kgo.DialTLSConfig(encryption))\n";
    if (!access.user.empty()) body += go_sasl_option(access);

    return fmt::format(
        "package main\n\nimport (\n{})\n\n"
        "// Client reaches the cluster; further options say what it is to do.\n"
        "func Client(options ...kgo.Opt) (*kgo.Client, error) {{\n"
        "\toptions = append(options, kgo.SeedBrokers({}))\n{}\treturn kgo.NewClient(options...)\n}}\n",
        imports, quoted_list(access.bootstrap), body);
}

ClientConfig broker_client_config(ClientLanguage language, const ClientAccess& access) {
    if (access.iam) return {client_config(language, {}).file, iam_client_text(language, access)};

    switch (language) {
    case ClientLanguage::java:
        return {"client.properties", java_client_config(access)};
    case ClientLanguage::librdkafka:
        return {"librdkafka.conf",
                librdkafka_client_config(access, "# each line is a call of rd_kafka_conf_set()\n")};
    case ClientLanguage::kcat:
        return {"kcat.conf", librdkafka_client_config(access, "# kcat -F kcat.conf -L\n")};
    case ClientLanguage::python:
        return {"kafka_config.py", python_client_config(access)};
    case ClientLanguage::confluent:
        return {"confluent_config.py", confluent_client_config(access)};
    case ClientLanguage::node:
        return {"kafka.js", kafkajs_client_config(access)};
    case ClientLanguage::go:
        return {"kafka.go", go_client_config(access)};
    case ClientLanguage::spring:
        return {"application.properties", "# src/main/resources/application.properties\n" +
                                              spring_client_text(java_client_config(access))};
    case ClientLanguage::dotnet:
        return {"Kafka.cs", dotnet_client_text(librdkafka_settings(access), false)};
    }
    return {};
}

} // namespace

std::string code_literal(std::string_view text) {
    // JSON allows these in a string, but they end a line of C#.
    constexpr std::pair<std::string_view, std::string_view> line_breaks[] = {
        {"\xC2\x85", "\\u0085"}, {"\xE2\x80\xA8", "\\u2028"}, {"\xE2\x80\xA9", "\\u2029"}};

    std::string literal = base::json_text(base::Json(std::string(text)));
    for (const auto& [bytes, escape] : line_breaks) {
        for (auto at = literal.find(bytes); at != literal.npos; at = literal.find(bytes, at))
            literal.replace(at, bytes.size(), escape);
    }
    return literal;
}

const std::vector<std::string_view>& client_languages() {
    static const std::vector<std::string_view> words{"java", "librdkafka", "kcat",   "python", "confluent",
                                                     "node", "go",         "spring", "dotnet"};
    return words;
}

std::optional<ClientLanguage> client_language(std::string_view word) {
    const auto at = std::ranges::find(client_languages(), word);
    if (at == client_languages().end()) return std::nullopt;
    return static_cast<ClientLanguage>(at - client_languages().begin());
}

ClientConfig client_config(ClientLanguage language, const ClientAccess& access) {
    ClientConfig config = broker_client_config(language, access);
    config.text += registry_client_text(language, access.registry);
    return config;
}

} // namespace api

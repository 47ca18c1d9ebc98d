// ACM Private CA, which issues client certificates. Every CA signs with the account's single key.
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/text.h"
#include "io/crypto/signing_request.h"
#include "kafka/storage/disk/private_files.h"
#include "session/local/security/secrets.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Also finds a CA that is deleted but can still be restored.
PrivateCa& restorable_private_ca(const Call& call) {
    PrivateCa* found = find_in(call.store().acm_pca.authorities, call.text("CertificateAuthorityArn"));
    if (!found || found->restorable_until.value_or(call.now) < call.now)
        throw_api_error("ResourceNotFoundException", "Could not find the certificate authority.");
    return *found;
}

PrivateCa& requested_private_ca(const Call& call) {
    PrivateCa& authority = restorable_private_ca(call);
    if (authority.restorable_until)
        throw_api_error("InvalidStateException", "The certificate authority is deleted. Restore it first.");
    return authority;
}

std::string authority_file(const Call& call, const char* name) {
    auto text = storage::read_private_file(call.gateway.options().folder / "security" / name);
    if (!text) throw ApiError{500, "InternalFailure", text.error().detail, {}};
    return std::move(*text);
}

crypto::Identity account_authority(const Call& call) {
    return {authority_file(call, "ca.pem"), authority_file(call, "ca.key")};
}

JsonObject create_authority(Call& call) {
    auto& authorities = call.store().acm_pca.authorities;
    std::erase_if(authorities, [&](const auto& entry) {
        return entry.second.restorable_until.value_or(call.now) < call.now;
    });
    const std::string arn = call.arn("acm-pca", "certificate-authority/" + random_uuid());
    PrivateCa& authority = authorities[arn];
    authority.arn = arn;
    authority.created = call.now;
    authority.settings = only(call.in, {"CertificateAuthorityConfiguration", "RevocationConfiguration",
                                        "KeyStorageSecurityStandard", "UsageMode"});
    authority.settings["Type"] = call.text("CertificateAuthorityType");
    add_resource_tags(call, authority.tags);
    return {{"CertificateAuthorityArn", arn}};
}

JsonObject ca_json(const Call& call, const PrivateCa& authority) {
    JsonObject out{{"Arn", authority.arn},
                   {"OwnerAccount", iam::account_id},
                   {"Type", "ROOT"},
                   {"Status", authority.restorable_until ? "DELETED"
                              : authority.disabled       ? "DISABLED"
                                                         : "ACTIVE"},
                   {"CreatedAt", call.time(authority.created)},
                   {"KeyStorageSecurityStandard", "FIPS_140_2_LEVEL_3_OR_HIGHER"},
                   {"UsageMode", "GENERAL_PURPOSE"}};
    make_at(out, "RevocationConfiguration.CrlConfiguration.Enabled") = false;
    make_at(out, "RevocationConfiguration.OcspConfiguration.Enabled") = false;
    base::merge(out, authority.settings);
    if (authority.restorable_until) out["RestorableUntil"] = call.time(*authority.restorable_until);
    if (const auto info = crypto::describe(authority_file(call, "ca.pem")))
        base::merge(out, {{"Serial", base::lower_case(info->serial)},
                          {"NotBefore", call.time(info->period.from)},
                          {"NotAfter", call.time(info->period.until)}});
    return out;
}

JsonObject describe_authority(Call& call) {
    return {{"CertificateAuthority", ca_json(call, restorable_private_ca(call))}};
}

JsonObject list_authorities(Call& call) {
    JsonArray all;
    for (const auto& [arn, authority] : call.store().acm_pca.authorities)
        if (authority.restorable_until.value_or(call.now) >= call.now)
            all.push_back(ca_json(call, authority));
    return call.page("CertificateAuthorities", all);
}

JsonObject update_authority(Call& call) {
    PrivateCa& authority = requested_private_ca(call);
    if (call.in.contains("Status")) authority.disabled = call.text("Status") == "DISABLED";
    if (const Json* revocation = call.in.if_contains("RevocationConfiguration"))
        authority.settings["RevocationConfiguration"] = *revocation;
    return {};
}

JsonObject delete_authority(Call& call) {
    PrivateCa& authority = requested_private_ca(call);
    if (!authority.disabled)
        throw_api_error("InvalidStateException", "The certificate authority must be DISABLED to be deleted.");
    authority.restorable_until = call.now + call.number("PermanentDeletionTimeInDays", 30) * 86'400'000;
    return {};
}

JsonObject restore_authority(Call& call) {
    if (!std::exchange(restorable_private_ca(call).restorable_until, std::nullopt))
        throw_api_error("InvalidStateException", "The certificate authority is not deleted.");
    return {};
}

/// The request is stored, because each signature differs and Terraform would see a change.
JsonObject authority_signing_request(Call& call) {
    PrivateCa& authority = requested_private_ca(call);
    if (authority.signing_request.empty()) {
        const auto request = crypto::signing_request(account_authority(call));
        if (!request) throw ApiError{500, "InternalFailure", request.error().detail, {}};
        authority.signing_request = *request;
    }
    return {{"Csr", authority.signing_request}};
}

JsonObject import_authority_certificate(Call& call) {
    PrivateCa& authority = requested_private_ca(call);
    authority.imported_certificate = decode_blob(call, "Certificate");
    authority.imported_chain = decode_blob(call, "CertificateChain");
    if (const auto valid = crypto::check_identity(
            {authority.imported_certificate, authority_file(call, "ca.key")}, call.now);
        !valid)
        throw_api_error("CertificateMismatchException", valid.error().detail);
    return {};
}

JsonObject authority_certificate(Call& call) {
    const PrivateCa& authority = requested_private_ca(call);
    if (authority.imported_certificate.empty()) return {{"Certificate", authority_file(call, "ca.pem")}};
    JsonObject out{{"Certificate", authority.imported_certificate}};
    if (!authority.imported_chain.empty()) out["CertificateChain"] = authority.imported_chain;
    return out;
}

/// Every CA has the account's key, so the account's CA certificate answers the request of each.
base::Result<std::string> certify_authority(const Call& call, std::string_view request) {
    for (const auto& [arn, authority] : call.store().acm_pca.authorities)
        if (!authority.signing_request.empty() &&
            base::trimmed(authority.signing_request) == base::trimmed(request))
            return authority_file(call, "ca.pem");
    throw_api_error("InvalidArgsException",
                    "Riparium issues a CA certificate only for a request from GetCertificateAuthorityCsr.");
}

JsonObject issue_certificate(Call& call) {
    const std::string unit = call.text("Validity.Type");
    const auto days = static_cast<int>(
        std::min<std::int64_t>(36'500, call.number("Validity.Value") * (unit == "DAYS"     ? 1
                                                                        : unit == "MONTHS" ? 30
                                                                                           : 365)));
    PrivateCa& authority = requested_private_ca(call);
    if (authority.disabled)
        throw_api_error("InvalidStateException", "The certificate authority is disabled.");
    const std::string request = decode_blob(call, "Csr");
    const auto certificate = call.text("TemplateArn").find("CACertificate") != std::string::npos
                                 ? certify_authority(call, request)
                                 : crypto::issue_from_csr(account_authority(call), request,
                                                          crypto::validity_period(call.now, days));
    const auto info = certificate ? crypto::describe(*certificate) : certificate.error();
    if (!info) throw_api_error("MalformedCSRException", info.error().detail);
    if (local::is_node_principal(info->subject))
        throw_api_error(
            "InvalidArgsException",
            fmt::format("{} is reserved for a cluster node. Choose another name.", info->subject));
    const std::string arn = fmt::format("{}/certificate/{}", call.text("CertificateAuthorityArn"),
                                        base::lower_case(info->serial));
    authority.certificates[arn] = *certificate;
    return {{"CertificateArn", arn}};
}

JsonObject get_certificate(Call& call) {
    const std::string* certificate =
        find_in(requested_private_ca(call).certificates, call.text("CertificateArn"));
    if (!certificate) throw_api_error("ResourceNotFoundException", "Could not find the certificate.");
    return {{"Certificate", *certificate}, {"CertificateChain", authority_file(call, "ca.pem")}};
}

/// Tools write a serial number with or without colons and leading zeros.
std::string plain_serial(std::string_view serial) {
    std::string plain = base::lower_case(serial);
    std::erase(plain, ':');
    return plain.erase(0, plain.find_first_not_of('0'));
}

/// As on MSK, brokers do not check whether a Private CA has revoked a certificate.
JsonObject revoke_certificate(Call& call) {
    PrivateCa& authority = requested_private_ca(call);
    for (const auto& [arn, certificate] : authority.certificates) {
        if (plain_serial(arn.substr(arn.rfind('/') + 1)) != plain_serial(call.text("CertificateSerial")))
            continue;
        if (!authority.revoked.insert(arn).second)
            throw_api_error("RequestAlreadyProcessedException", "The certificate is already revoked.");
        return {};
    }
    throw_api_error("ResourceNotFoundException", "Could not find the certificate.");
}

JsonObject tag_authority(Call& call) {
    add_resource_tags(call, requested_private_ca(call).tags);
    return {};
}

JsonObject untag_authority(Call& call) {
    ResourceTags& tags = requested_private_ca(call).tags;
    for (const Json& tag : array_at(call.in, "Tags")) tags.erase(text_at(tag.as_object(), "Key"));
    return {};
}

JsonObject list_authority_tags(Call& call) {
    return {{"Tags", resource_tag_list(requested_private_ca(call).tags)}};
}

} // namespace

Service acm_pca_service() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource authority{Resource::Type::arn, "CertificateAuthorityArn"};
    return {
        "acm-pca",
        "ValidationException",
        {{"CreateCertificateAuthority", aws_json, writes,
          needs("acm-pca:CreateCertificateAuthority", any_resource), create_authority},
         {"DescribeCertificateAuthority", aws_json, reads,
          needs("acm-pca:DescribeCertificateAuthority", authority), describe_authority},
         {"ListCertificateAuthorities", aws_json, reads,
          needs("acm-pca:ListCertificateAuthorities", any_resource), list_authorities},
         {"UpdateCertificateAuthority", aws_json, writes,
          needs("acm-pca:UpdateCertificateAuthority", authority), update_authority},
         {"DeleteCertificateAuthority", aws_json, writes,
          needs("acm-pca:DeleteCertificateAuthority", authority), delete_authority},
         {"RestoreCertificateAuthority", aws_json, writes,
          needs("acm-pca:RestoreCertificateAuthority", authority), restore_authority},
         {"GetCertificateAuthorityCsr", aws_json, writes,
          needs("acm-pca:GetCertificateAuthorityCsr", authority), authority_signing_request},
         {"ImportCertificateAuthorityCertificate", aws_json, writes,
          needs("acm-pca:ImportCertificateAuthorityCertificate", authority), import_authority_certificate},
         {"GetCertificateAuthorityCertificate", aws_json, reads,
          needs("acm-pca:GetCertificateAuthorityCertificate", authority), authority_certificate},
         {"IssueCertificate", aws_json, writes, needs("acm-pca:IssueCertificate", authority),
          issue_certificate},
         {"GetCertificate", aws_json, reads, needs("acm-pca:GetCertificate", authority), get_certificate},
         {"RevokeCertificate", aws_json, writes, needs("acm-pca:RevokeCertificate", authority),
          revoke_certificate},
         {"TagCertificateAuthority", aws_json, writes, needs("acm-pca:TagCertificateAuthority", authority),
          tag_authority},
         {"UntagCertificateAuthority", aws_json, writes,
          needs("acm-pca:UntagCertificateAuthority", authority), untag_authority},
         {"ListTags", aws_json, reads, needs("acm-pca:ListTags", authority), list_authority_tags}}};
}

} // namespace gateway

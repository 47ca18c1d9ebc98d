// ACM Private CA, which issues client certificates. Every CA signs with the account's single key.
#include "aws/types/acm_pca.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/service.h"
#include "aws/gateway/services/resource_tags.h"
#include "base/text.h"
#include "io/crypto/signing_request.h"
#include "platform/private_files.h"
#include "session/local/security/secrets.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

/// Also finds a CA that is deleted but can still be restored.
PrivateCa& restorable_private_ca(const Call& call, const std::string& arn) {
    PrivateCa* found = find_in(call.store().acm_pca.authorities, arn);
    if (!found || found->restorable_until.value_or(call.now) < call.now)
        throw_api_error("ResourceNotFoundException", "Could not find the certificate authority.");
    return *found;
}

PrivateCa& requested_private_ca(const Call& call, const std::string& arn) {
    PrivateCa& authority = restorable_private_ca(call, arn);
    if (authority.restorable_until)
        throw_api_error("InvalidStateException", "The certificate authority is deleted. Restore it first.");
    return authority;
}

std::string authority_file(const Call& call, const char* name) {
    auto text = platform::read_private_file(call.gateway.options().folder / "security" / name);
    if (!text) throw ApiError{500, "InternalFailure", text.error().detail, {}};
    return std::move(*text);
}

crypto::Identity account_authority(const Call& call) {
    return {authority_file(call, "ca.pem"), authority_file(call, "ca.key")};
}

aws::acm_pca::CreateCertificateAuthority::Response
create_authority(Call& call, const aws::acm_pca::CreateCertificateAuthority& in) {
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
    authority.settings["Type"] = in.certificate_authority_type;
    add_resource_tags(call, authority.tags, resource_tag_map(*in.tags));

    return {.certificate_authority_arn = arn};
}

aws::acm_pca::CertificateAuthority describe_private_ca(const Call& call, const PrivateCa& authority) {
    aws::acm_pca::CertificateAuthority out{.arn = authority.arn,
                                           .owner_account = iam::account_id,
                                           .created_at = authority.created,
                                           .type = "ROOT",
                                           .status = authority.restorable_until ? "DELETED"
                                                     : authority.disabled       ? "DISABLED"
                                                                                : "ACTIVE",
                                           .restorable_until = authority.restorable_until,
                                           .key_storage_security_standard = "FIPS_140_2_LEVEL_3_OR_HIGHER",
                                           .usage_mode = "GENERAL_PURPOSE"};

    out.revocation_configuration.edit().crl_configuration.edit().enabled = false;
    out.revocation_configuration.edit().ocsp_configuration.edit().enabled = false;
    call.require_valid(base::read_json(authority.settings, out, "settings"));

    if (const auto info = crypto::describe(authority_file(call, "ca.pem"))) {
        out.serial = base::lower_case(info->serial);
        out.not_before = info->period.from;
        out.not_after = info->period.until;
    }
    return out;
}

aws::acm_pca::DescribeCertificateAuthority::Response
describe_authority(Call& call, const aws::acm_pca::DescribeCertificateAuthority& in) {
    return {describe_private_ca(call, restorable_private_ca(call, in.certificate_authority_arn))};
}

JsonObject list_authorities(Call& call, const aws::acm_pca::ListCertificateAuthorities&) {
    std::vector<aws::acm_pca::CertificateAuthority> all;
    for (const auto& [arn, authority] : call.store().acm_pca.authorities) {
        if (authority.restorable_until.value_or(call.now) >= call.now)
            all.push_back(describe_private_ca(call, authority));
    }
    return call.page(aws::acm_pca::ListCertificateAuthorities::Response{.certificate_authorities = all});
}

void update_authority(Call& call, const aws::acm_pca::UpdateCertificateAuthority& in) {
    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    if (in.status.is_set()) authority.disabled = *in.status == "DISABLED";
    if (in.revocation_configuration.is_set())
        authority.settings["RevocationConfiguration"] = to_json(*in.revocation_configuration);
}

void delete_authority(Call& call, const aws::acm_pca::DeleteCertificateAuthority& in) {
    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    if (!authority.disabled)
        throw_api_error("InvalidStateException", "The certificate authority must be DISABLED to be deleted.");
    authority.restorable_until = call.now + in.permanent_deletion_time_in_days.value_or(30) * 86'400'000;
}

void restore_authority(Call& call, const aws::acm_pca::RestoreCertificateAuthority& in) {
    if (!std::exchange(restorable_private_ca(call, in.certificate_authority_arn).restorable_until,
                       std::nullopt))
        throw_api_error("InvalidStateException", "The certificate authority is not deleted.");
}

/// The request is stored, because each signature differs and Terraform would see a change.
aws::acm_pca::GetCertificateAuthorityCsr::Response
authority_signing_request(Call& call, const aws::acm_pca::GetCertificateAuthorityCsr& in) {
    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    if (authority.signing_request.empty()) {
        const auto request = crypto::signing_request(account_authority(call));
        if (!request) throw ApiError{500, "InternalFailure", request.error().detail, {}};
        authority.signing_request = *request;
    }
    return {.csr = authority.signing_request};
}

void import_authority_certificate(Call& call, const aws::acm_pca::ImportCertificateAuthorityCertificate& in) {
    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    authority.imported_certificate = decode_blob(call, "Certificate", in.certificate);
    authority.imported_chain = decode_blob(call, "CertificateChain", *in.certificate_chain);
    if (const auto valid = crypto::check_identity(
            {authority.imported_certificate, authority_file(call, "ca.key")}, call.now);
        !valid)
        throw_api_error("CertificateMismatchException", valid.error().detail);
}

aws::acm_pca::GetCertificateAuthorityCertificate::Response
authority_certificate(Call& call, const aws::acm_pca::GetCertificateAuthorityCertificate& in) {
    const PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    if (authority.imported_certificate.empty()) return {.certificate = authority_file(call, "ca.pem")};
    if (authority.imported_chain.empty()) return {.certificate = authority.imported_certificate};
    return {.certificate = authority.imported_certificate, .certificate_chain = authority.imported_chain};
}

/// Every CA has the account's key, so the account's CA certificate answers the request of each.
base::Result<std::string> certify_authority(const Call& call, std::string_view request) {
    for (const auto& [arn, authority] : call.store().acm_pca.authorities) {
        if (!authority.signing_request.empty() &&
            base::trimmed(authority.signing_request) == base::trimmed(request))
            return authority_file(call, "ca.pem");
    }
    throw_api_error("InvalidArgsException",
                    "Riparium issues a CA certificate only for a request from GetCertificateAuthorityCsr.");
}

aws::acm_pca::IssueCertificate::Response issue_certificate(Call& call,
                                                           const aws::acm_pca::IssueCertificate& in) {
    const int unit_days = *in.validity.type == "DAYS" ? 1 : *in.validity.type == "MONTHS" ? 30 : 365;
    const auto days = static_cast<int>(std::min<std::int64_t>(36'500, *in.validity.value * unit_days));

    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    if (authority.disabled)
        throw_api_error("InvalidStateException", "The certificate authority is disabled.");

    const std::string request = decode_blob(call, "Csr", in.csr);
    const auto certificate = in.template_arn->find("CACertificate") != std::string::npos
                                 ? certify_authority(call, request)
                                 : crypto::issue_from_csr(account_authority(call), request,
                                                          crypto::validity_period(call.now, days));
    const auto info = certificate ? crypto::describe(*certificate) : certificate.error();
    if (!info) throw_api_error("MalformedCSRException", info.error().detail);
    if (local::is_node_principal(info->subject)) {
        throw_api_error(
            "InvalidArgsException",
            fmt::format("{} is reserved for a cluster node. Choose another name.", info->subject));
    }

    const std::string arn =
        fmt::format("{}/certificate/{}", in.certificate_authority_arn, base::lower_case(info->serial));
    authority.certificates[arn] = *certificate;
    return {.certificate_arn = arn};
}

aws::acm_pca::GetCertificate::Response get_certificate(Call& call, const aws::acm_pca::GetCertificate& in) {
    const std::string* certificate =
        find_in(requested_private_ca(call, in.certificate_authority_arn).certificates, in.certificate_arn);
    if (!certificate) throw_api_error("ResourceNotFoundException", "Could not find the certificate.");
    return {.certificate = *certificate, .certificate_chain = authority_file(call, "ca.pem")};
}

/// Tools write a serial number with or without colons and leading zeros.
std::string plain_serial(std::string_view serial) {
    std::string plain = base::lower_case(serial);
    std::erase(plain, ':');
    return plain.erase(0, plain.find_first_not_of('0'));
}

/// As on MSK, brokers do not check whether a Private CA has revoked a certificate.
void revoke_certificate(Call& call, const aws::acm_pca::RevokeCertificate& in) {
    PrivateCa& authority = requested_private_ca(call, in.certificate_authority_arn);
    for (const auto& [arn, certificate] : authority.certificates) {
        if (plain_serial(arn.substr(arn.rfind('/') + 1)) != plain_serial(in.certificate_serial)) continue;
        if (!authority.revoked.insert(arn).second)
            throw_api_error("RequestAlreadyProcessedException", "The certificate is already revoked.");

        call.add_note("As on MSK, brokers still accept a revoked certificate. Deny its principal with an "
                      "ACL, or remove its CA from the cluster with UpdateSecurity.");
        return;
    }
    throw_api_error("ResourceNotFoundException", "Could not find the certificate.");
}

void tag_authority(Call& call, const aws::acm_pca::TagCertificateAuthority& in) {
    add_resource_tags(call, requested_private_ca(call, in.certificate_authority_arn).tags,
                      resource_tag_map(in.tags));
}

void untag_authority(Call& call, const aws::acm_pca::UntagCertificateAuthority& in) {
    ResourceTags& tags = requested_private_ca(call, in.certificate_authority_arn).tags;
    for (const auto& tag : in.tags) tags.erase(*tag.key);
}

aws::acm_pca::ListTags::Response list_authority_tags(Call& call, const aws::acm_pca::ListTags& in) {
    return {.tags = resource_tag_list<aws::acm_pca::Tag>(
                requested_private_ca(call, in.certificate_authority_arn).tags)};
}

} // namespace

Service acm_pca_service() {
    using enum Effect;
    constexpr Resource authority{Resource::Type::arn, "CertificateAuthorityArn"};

    return {"acm-pca",
            "ValidationException",
            {{writes, needs("acm-pca:CreateCertificateAuthority", any_resource), create_authority},
             {reads, needs("acm-pca:DescribeCertificateAuthority", authority), describe_authority},
             {reads, needs("acm-pca:ListCertificateAuthorities", any_resource), list_authorities},
             {writes, needs("acm-pca:UpdateCertificateAuthority", authority), update_authority},
             {writes, needs("acm-pca:DeleteCertificateAuthority", authority), delete_authority},
             {writes, needs("acm-pca:RestoreCertificateAuthority", authority), restore_authority},
             {writes, needs("acm-pca:GetCertificateAuthorityCsr", authority), authority_signing_request},
             {writes, needs("acm-pca:ImportCertificateAuthorityCertificate", authority),
              import_authority_certificate},
             {reads, needs("acm-pca:GetCertificateAuthorityCertificate", authority), authority_certificate},
             {writes, needs("acm-pca:IssueCertificate", authority), issue_certificate},
             {reads, needs("acm-pca:GetCertificate", authority), get_certificate},
             {writes, needs("acm-pca:RevokeCertificate", authority), revoke_certificate},
             {writes, needs("acm-pca:TagCertificateAuthority", authority), tag_authority},
             {writes, needs("acm-pca:UntagCertificateAuthority", authority), untag_authority},
             {reads, needs("acm-pca:ListTags", authority), list_authority_tags}}};
}

} // namespace gateway

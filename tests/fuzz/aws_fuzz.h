#pragma once
// Entries of the fuzzers for the AWS side: the gateway's protocols, IAM policies and the importers. Each ends
// the program when an invariant is broken. Test code only.

#include <cstddef>
#include <cstdint>

namespace fuzz {

/// The input is read as a REST request line, a Query form, a JSON body and the parts of a SigV4 signature.
void read_aws_request(const std::uint8_t* data, std::size_t size);
/// The input is parsed as each kind of policy, which is then linted and evaluated.
void read_policy(const std::uint8_t* data, std::size_t size);
/// The input is imported as CloudFormation, Terraform or a DescribeCluster response.
void import_template(const std::uint8_t* data, std::size_t size);

} // namespace fuzz

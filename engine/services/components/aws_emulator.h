// How to run the component `aws-emulator`, which is MiniStack on a Unix socket. Any thread that may block.
#pragma once

#include "services/components/supervisor.h"

namespace components {

struct AwsEmulatorOptions {
    std::filesystem::path cache;             ///< Where the component is installed.
    std::filesystem::path state_folder;      ///< Holds its objects and other state.
    std::string gateway_url;                 ///< AWS_ENDPOINT_URL for its Lambda functions. May be empty.
    std::string account_id = "000000000000"; ///< The default is iam::account_id.
};

struct AwsEmulatorLaunch {
    SupervisedProgram program;
    std::filesystem::path socket; ///< In a private folder. The path may be valid only in this process.
};

/// Creates the folders. Fails if the component is not installed, with a message that names the command.
base::Result<AwsEmulatorLaunch> prepare_aws_emulator(const AwsEmulatorOptions& options);

} // namespace components

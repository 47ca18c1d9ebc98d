#include "services/components/jars/maven.h"

#include "base/text.h"
#include "platform/spawn.h"
#include "services/components/child_process.h"
#include "services/components/jars/files.h"
#include "services/components/progress.h"

#include <fmt/format.h>
#include <future>

namespace components {
namespace {

namespace fs = std::filesystem;

std::string coordinates_xml(std::string_view coordinates) {
    constexpr std::string_view tags[] = {"groupId", "artifactId", "version", "type", "classifier"};
    const auto parts = base::split(coordinates, ':');
    std::string xml;
    for (std::size_t i = 0; i < parts.size() && i < std::size(tags); ++i)
        xml += fmt::format("<{0}>{1}</{0}>", tags[i], parts[i]);
    return xml;
}

std::string pom_of(const MavenRequest& request) {
    std::string exclusions, dependencies;
    for (const std::string& name : request.excluded)
        exclusions += fmt::format("<exclusion>{}</exclusion>", coordinates_xml(name));
    for (const std::string& name : request.artifacts) {
        dependencies += fmt::format("<dependency>{}<exclusions>{}</exclusions></dependency>\n",
                                    coordinates_xml(name), exclusions);
    }

    return fmt::format(
        "<project><modelVersion>4.0.0</modelVersion>{}<dependencies>\n{}</dependencies></project>\n",
        coordinates_xml("io.riparium:download:1"), dependencies);
}

/// Reads lines such as "[INFO] Downloaded from central: URL (12 kB at 34 kB/s)".
std::vector<std::string> downloaded_urls(const std::string& log) {
    std::vector<std::string> urls;
    for (const std::string& line : base::split(log, '\n')) {
        const std::size_t colon = line.find(": ", line.find("Downloaded from "));
        if (colon != line.npos) urls.push_back(line.substr(colon + 2, line.find(' ', colon + 2) - colon - 2));
    }
    return urls;
}

/// Maven's own messages are not repeated, because they can hold the password of a mirror.
std::string explain_maven_failure(const ProcessResult& result, const std::string& log) {
    const std::string text = log + result.error_output;
    const auto mentions = [&](std::string_view words) { return text.find(words) != text.npos; };
    const auto word_after = [&](std::string_view words) {
        const std::size_t begin = text.rfind(words) + words.size();
        return text.substr(begin, text.find_first_of(" \n", begin) - begin);
    };

    if (mentions("No space left on device")) return "the disk is full. Free some space and try again.";
    if (mentions("Non-parseable settings")) return "~/.m2/settings.xml is not valid. Fix it and try again.";
    if (mentions("JAVA_HOME")) return "Maven cannot use JAVA_HOME. Correct or unset it, and try again.";

    constexpr std::string_view not_found = "Could not find artifact ",
                               not_sent = "Could not transfer artifact ";
    if (mentions(not_found)) {
        return fmt::format(
            "the repository has no {}. Check the coordinates, and the mirror in ~/.m2/settings.xml.",
            word_after(not_found));
    }

    std::string cause = fmt::format("Maven exited with code {}", result.exit_code);
    if (result.timed_out)
        cause = "Maven did not finish in time";
    else if (mentions("PKIX path"))
        cause = "Java does not trust the repository's certificate";
    else if (mentions("Checksum validation failed"))
        cause = "a file does not have the repository's checksum";
    else if (mentions(not_sent))
        cause = "the repository cannot be reached, or refused " + word_after(not_sent);
    else if (mentions("Could not transfer"))
        cause = "the repository cannot be reached";

    return cause + ". Check the network, and the mirror and the proxy in ~/.m2/settings.xml, then try again. "
                   "Finished downloads are kept.";
}

} // namespace

base::Result<std::vector<fs::path>> resolve_with_maven(const MavenRequest& request, const fs::path& work,
                                                       const std::stop_token& stop) {
    fs::remove_all(work);
    append_to_file(work / "pom.xml", pom_of(request));
    // Maven takes JVM options from the nearest .mvn folder, which could be another user's /tmp/.mvn.
    fs::create_directory(work / ".mvn");
    // --update-snapshots also retries the files whose download failed earlier.
    platform::CommandLine command{{"mvn", "--batch-mode", "--strict-checksums", "--update-snapshots",
                                   "--log-file", "log", "dependency:build-classpath",
                                   "-DincludeScope=runtime", "-Dmdep.outputFile=classpath"},
                                  platform::current_environment(),
                                  work};
    command.environment["LC_ALL"] = "C.UTF-8";
    auto running = std::async(std::launch::async,
                              [&] { return run_process(command, {}, std::chrono::hours(2), 0, stop); });
    do request.on_progress(downloaded_urls(file_content(work / "log")));
    while (running.wait_for(std::chrono::milliseconds(250)) != std::future_status::ready);

    const auto result = running.get();
    const auto files = base::split(base::trimmed(file_content(work / "classpath")), ':');
    if (result && result->exit_code == 0 && !files.empty())
        return std::vector<fs::path>(files.begin(), files.end());
    return install_error(fmt::format("Cannot download {}: {}", request.subject,
                                     result ? explain_maven_failure(*result, file_content(work / "log"))
                                            : "mvn cannot be run. Install the package maven and try again."));
}

} // namespace components

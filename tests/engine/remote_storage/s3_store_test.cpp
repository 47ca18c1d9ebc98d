// The S3 store against a scripted server that fails or sends invalid responses.
#ifndef Q_MOC_RUN
#include "engine/aws_sdk/aws_environment.h"
#include "engine/http/test_server.h"
#include "engine/remote_storage/store_calls.h"
#include "services/s3/bucket_client.h"
#include "services/s3/s3_store.h"
#include "support/test_program.h"
#endif

namespace stores_test {

http::Response reply(int status, std::string body = {}, http::Headers headers = {}) {
    return {status, {}, std::move(body), std::move(headers), {}, {}};
}

http::Response s3_error(int status, const std::string& code, http::Headers headers = {}) {
    return reply(status, "<Error><Code>" + code + "</Code></Error>", std::move(headers));
}

http::Response list_page(const std::string& key, const std::string& token) {
    const std::string more =
        "<IsTruncated>true</IsTruncated><NextContinuationToken>" + token + "</NextContinuationToken>";
    return reply(200, "<ListBucketResult><Contents><Key>" + key + "</Key><Size>3</Size></Contents>" +
                          (token.empty() ? "" : more) + "</ListBucketResult>");
}

/// Sends the responses in order, and repeats the last one. Without any, it triggers `stop` and stays silent.
struct ScriptedS3 {
    ScriptedS3(std::initializer_list<http::Response> responses) : script(responses) {
        http::Router router;
        router.otherwise([this](http::Request request, const http::Responder& respond) {
            received.push_back(std::move(request));
            if (!script.empty()) return respond(script[std::min(received.size(), script.size()) - 1]);
            stop.request_stop();
        });

        http::ServerOptions options;
        options.max_body_bytes = 8 << 20;
        server.emplace(std::move(router), options);
        store = s3::open_store({"s3://logs/p/", server->url("/"), {}, {}}, "id").value();
    }
    /// Ends the server.
    const std::vector<http::Request>& requests() {
        server.reset();
        return received;
    }

    sdk_test::AwsEnvironment aws{{}, "[default]\naws_access_key_id=OLD\naws_secret_access_key=s\n"};
    std::vector<http::Response> script;
    std::vector<http::Request> received;
    std::stop_source stop;
    std::optional<http_test::TestServer> server;
    std::shared_ptr<ObjectStore> store;
};

class S3StoreTest : public QObject {
    Q_OBJECT

    const http::Response stored_ = reply(200, {}, {{"etag", "1"}});

private slots:
    void the_addressing_style_follows_the_endpoint_and_the_profile() {
        const sdk_test::AwsEnvironment aws("[profile hosted]\ns3 =\n  addressing_style = virtual\n");
        const auto url = [](const char* bucket, const char* endpoint, const char* profile) {
            const auto address = s3::bucket_address(bucket, {{}, endpoint, "eu-west-1", profile});
            return address ? address->endpoint.url + address->path : "invalid";
        };

        QCOMPARE(url("logs", "", ""), "https://logs.s3.eu-west-1.amazonaws.com");
        QCOMPARE(url("my.logs", "", ""), "https://s3.eu-west-1.amazonaws.com/my.logs");
        QCOMPARE(url("logs", "http://minio:9000/", ""), "http://minio:9000/logs");
        QCOMPARE(url("logs", "http://minio:9000", "hosted"), "http://logs.minio:9000");
        QCOMPARE(url("evil.example#", "", ""), "invalid");
        QCOMPARE(url("logs", "http://user:secret@minio", ""), "invalid");

        qputenv("AWS_ENDPOINT_URL_S3", "http://other");
        QCOMPARE(url("logs", "", ""), "http://other/logs");
        QVERIFY(!s3::open_store({"s3://logs/../other", {}, {}, {}}, "id"));
    }
    void a_retry_renews_refused_credentials_and_keeps_the_connection() {
        ScriptedS3 s3{stored_, s3_error(400, "ExpiredToken"), s3_error(503, "SlowDown"), stored_};
        QVERIFY(put(*s3.store, "a", "x"));
        s3.aws.write("credentials", "[default]\naws_access_key_id=NEW\naws_secret_access_key=s\n");
        QVERIFY(put(*s3.store, "a", "y"));
        const http::Request& last = s3.requests().at(3);
        VERIFY_CONTAINS(http::header_value(last.headers, "authorization"), "=NEW/");
        QCOMPARE(http::header_value(last.headers, "x-amz-content-sha256"), iam::sha256_hex("y"));
        QCOMPARE(last.remote.port, s3.requests().front().remote.port);
    }
    void only_no_such_key_means_a_missing_object() {
        const auto read = [](const http::Response& response) {
            return get(*ScriptedS3{response}.store, "a");
        };
        QVERIFY(fails(read(s3_error(404, "NoSuchKey")), "s3://logs/p/id/a", ErrorCode::resource_not_found));
        QVERIFY(fails(read(s3_error(404, "NoSuchBucket")), "Create the bucket"));
        QVERIFY(fails(read(reply(404)), "Check the S3 endpoint"));
        QVERIFY(fails(read(s3_error(403, "AccessDenied")), "allows s3:GetObject"));
        QVERIFY(fails(read(reply(301, {}, {{"x-amz-bucket-region", "eu-north-1"}})), "region to eu-north-1"));
    }
    void a_response_with_another_range_is_refused() {
        const auto read = [](const char* body, const char* range) {
            return get(*ScriptedS3{reply(206, body, {{"content-range", range}})}.store, "a", 2, 3);
        };

        QCOMPARE(read("cde", "bytes 2-4/9").value(), "cde");
        QCOMPARE(read("cd", "bytes 2-3/4").value(), "cd");
        QVERIFY(!read("cd", "bytes 2-3/9"));
        QVERIFY(!read("cd", "bytes 2-4/9"));
        QVERIFY(!read("abc", "bytes 0-2/9"));
        QVERIFY(!read("cdef", "bytes 2-5/9"));
        QVERIFY(!read("cde", ""));

        QCOMPARE(get(*ScriptedS3{reply(200, "abcdef", stored_.headers)}.store, "a", 2, 3).value(), "cde");
    }
    void a_web_page_is_not_taken_for_success() {
        ScriptedS3 s3{reply(200, "<html>Please sign in</html>")};
        QVERIFY(fails(put(*s3.store, "a", "x"), "invalid"));
        QVERIFY(fails(get(*s3.store, "a"), "invalid"));
        QVERIFY(fails(s3.store->list({}, {}), "invalid"));
    }
    void a_listing_follows_tokens_but_not_in_a_circle_or_outside_the_store() {
        ScriptedS3 s3{list_page("p/id/b", "t+1"), list_page("p/id/../c", "t2"), list_page("p/id/a", "")};
        QCOMPARE(listing(*s3.store), "a:3 b:3 ");
        QCOMPARE(http::query_parameters(s3.requests().at(1).target)["continuation-token"], "t+1");
        QVERIFY(fails(ScriptedS3{list_page("p/id/a", "same")}.store->list({}, {}), "invalid"));
        QVERIFY(fails(ScriptedS3{list_page("q", "")}.store->list({}, {}), "invalid"));
    }
    void an_error_after_status_200_fails_and_aborts_a_multipart_upload() {
        ScriptedS3 s3{reply(200, "<UploadId>u</UploadId>"), stored_, stored_, s3_error(200, "InternalError")};
        QVERIFY(fails(put(*s3.store, "a", std::string((8 << 20) + 1, 'x')), "InternalError"));
        QCOMPARE(s3.requests().back().method + s3.requests().back().target, "DELETE/logs/p/id/a?uploadId=u");
    }
    void a_removal_aborts_the_uploads_of_that_key_only() {
        ScriptedS3 s3{reply(200, "<Upload><Key>p/id/ab</Key><UploadId>1</UploadId></Upload>"
                                 "<Upload><Key>p/id/a</Key><UploadId>2</UploadId></Upload>"),
                      reply(204)};
        QVERIFY(s3.store->remove("a", {}));
        QCOMPARE(s3.requests().at(1).target, "/logs/p/id/a?uploadId=2");
        QCOMPARE(s3.requests().at(2).target, "/logs/p/id/a");
    }
    void a_request_to_a_silent_server_can_be_cancelled() {
        ScriptedS3 s3{};
        QVERIFY(fails(get(*s3.store, "a", 0, 1, s3.stop.get_token()), "cancelled"));
    }
};

RIPARIUM_TEST(S3StoreTest)

} // namespace stores_test

#include "s3_store_test.moc"

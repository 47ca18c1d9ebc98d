// The client identity that an Envelope request carries.
#ifndef Q_MOC_RUN
#include "kafka/node/forwarding.h"
#include "support/test_program.h"
#endif

using namespace node;

class ForwardingTest : public QObject {
    Q_OBJECT

private slots:
    void an_envelope_carries_the_principal_and_host() {
        for (const char* host : {"127.10.1.7", "::1"}) {
            base::Caller alice;
            alice.principal.name = "alice";
            alice.host = host;

            wire::EnvelopeRequest envelope;
            encode_caller(alice, envelope);

            const auto known = decode_caller(envelope);
            QVERIFY2(known, host);
            QCOMPARE(known->principal.text(), "User:alice");
            QCOMPARE(known->host, host);
        }
    }

    void an_envelope_preserves_whether_the_caller_is_a_node() {
        for (const bool own : {true, false}) {
            base::Caller caller;
            caller.host = "127.0.0.1";
            caller.node = own;

            wire::EnvelopeRequest envelope;
            encode_caller(caller, envelope);

            const auto known = decode_caller(envelope);
            QVERIFY(known);
            QCOMPARE(known->node, own);
            QCOMPARE(known->principal.text(), "User:ANONYMOUS");
        }
    }

    void an_envelope_without_a_valid_principal_or_address_is_rejected() {
        wire::EnvelopeRequest envelope;
        QVERIFY(!decode_caller(envelope));

        encode_caller({}, envelope); // No address yet.
        QVERIFY(!decode_caller(envelope));

        envelope.client_host_address = {127, 0, 0, 1};
        QVERIFY(decode_caller(envelope));

        envelope.request_principal->resize(3);
        QVERIFY(!decode_caller(envelope));

        envelope.request_principal->clear();
        QVERIFY(!decode_caller(envelope));
    }
};

RIPARIUM_TEST(ForwardingTest)
#include "forwarding_test.moc"

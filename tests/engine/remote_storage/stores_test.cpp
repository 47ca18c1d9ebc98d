// The folder, encrypting and fault-injecting stores, beyond store_contract_test.cpp.
#ifndef Q_MOC_RUN
#include "engine/remote_storage/store_calls.h"
#include "kafka/remote_storage/stores/fault_store.h"
#include "kafka/remote_storage/stores/folder_store.h"
#include "support/memory_store.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <future>
#include <sys/stat.h>
#endif

namespace stores_test {

namespace fs = std::filesystem;

struct StoreFolder {
    StoreFolder() { fs::create_directory(root); }
    QTemporaryDir folder;
    fs::path outside = folder.path().toStdString(), root = outside / "store";
    FolderStore store{root};
};

struct EncryptedMemory : TestKeys {
    std::shared_ptr<test::MemoryStore> raw = std::make_shared<test::MemoryStore>();
    EncryptingStore store{raw, data_keys()};
};

class StoresTest : public QObject {
    Q_OBJECT
private slots:
    void a_missing_root_is_unavailable_and_is_not_recreated() {
        StoreFolder f;
        QVERIFY(put(f.store, "t/a", "x"));

        fs::rename(f.root, f.outside / "unmounted");
        QVERIFY(fails(get(f.store, "t/a"), "unavailable"));
        QVERIFY(fails(put(f.store, "t/b", "x"), "unavailable"));
        QVERIFY(fails(f.store.list({}, {}), "unavailable"));
        QVERIFY(fails(f.store.remove("t/a", {}), "unavailable"));

        fs::rename(f.outside / "unmounted", f.root);
        QCOMPARE(get(f.store, "t/a").value(), "x");
    }
    void files_are_private_and_nothing_is_left_behind() {
        StoreFolder f;
        QVERIFY(put(f.store, "t/a", "x"));
        QCOMPARE(fs::status(f.root / "t").permissions(), fs::perms(0700));
        QCOMPARE(fs::status(f.root / "t/a").permissions(), fs::perms(0600));

        fs::copy(f.root / "t/a", f.root / "~upload-1-1");
        QCOMPARE(listing(f.store), "t/a:1 ");

        f.store.discard_interrupted_uploads();
        QVERIFY(f.store.remove("t/a", {}));
        QVERIFY(fs::is_empty(f.root));
    }
    void symbolic_links_and_pipes_are_not_followed() {
        StoreFolder f;
        FolderStore outside(f.outside);
        QVERIFY(put(outside, "secret", "kept"));

        fs::create_directory_symlink(f.outside, f.root / "t");
        fs::create_symlink(f.outside / "secret", f.root / "link");
        QCOMPARE(::mkfifo((f.root / "pipe").c_str(), 0600), 0);

        for (const char* key : {"t/secret", "link", "pipe"}) QVERIFY(fails(get(f.store, key), key));
        QVERIFY(!put(f.store, "t/secret", "x"));
        QVERIFY(!f.store.remove("t/secret", {}));
        QCOMPARE(listing(f.store, "t/") + listing(f.store, "../"), "");

        QVERIFY(put(f.store, "link", "x"));
        QCOMPARE(get(outside, "secret").value(), "kept");
    }

    void changed_moved_and_unencrypted_objects_are_corrupt() {
        EncryptedMemory e;
        const std::string text = counting_text(20'000);
        QVERIFY(put(e.store, "a", text));
        QVERIFY(put(e.store, "b", text));

        const std::string a = *get(*e.raw, "a", 0, 30'000), b = *get(*e.raw, "b", 0, 30'000);
        QCOMPARE(a.find("position"), std::string::npos);

        const auto with_page = [&](const std::string& page) {
            return std::string(a).replace(4096, 4096, page);
        };
        for (const std::string& forged : {text, b, a.substr(0, 6000), with_page(std::string(4096, '\0')),
                                          with_page(a.substr(8192, 4096)), with_page(b.substr(4096, 4096))}) {
            QVERIFY(put(*e.raw, "a", forged));
            for (const std::uint64_t at : {0U, 5000U})
                QVERIFY(fails(get(e.store, "a", at, 9000), "memory:a", ErrorCode::corrupt_message));
        }
    }
    void key_changes_apply_at_once_although_headers_are_cached() {
        EncryptedMemory e;
        QVERIFY(put(e.store, "old", counting_text(9000)));
        e.ring.rotate(0);
        QVERIFY(put(e.store, "new", "x"));

        QVERIFY(get(e.store, "old", 5000));
        QVERIFY(get(e.store, "old", 8500));
        QCOMPARE(e.raw->reads.load(), 3);

        QVERIFY(e.ring.disable(1));
        QVERIFY(fails(get(e.store, "old", 5000), "disabled"));
        QVERIFY(get(e.store, "new"));
    }

    void an_unavailable_store_fails_every_call() {
        FaultStore store(std::make_shared<test::MemoryStore>());
        store.set_fault({.unavailable = true});
        QVERIFY(fails(put(store, "a", "x"), "unavailable"));
        QVERIFY(fails(get(store, "a"), "unavailable"));
        QVERIFY(!store.list({}, {}));
        QVERIFY(!store.remove("a", {}));
        store.set_fault({.delay = std::chrono::milliseconds(1)});
        QVERIFY(put(store, "a", "x"));
    }
    void a_slow_call_ends_when_the_fault_is_lifted_or_the_call_is_cancelled() {
        FaultStore store(std::make_shared<test::MemoryStore>());
        store.set_fault({.delay = std::chrono::hours(24)});

        std::stop_source stop;
        auto lifted = std::async(std::launch::async, [&] { return put(store, "a", "x"); });
        auto cancelled =
            std::async(std::launch::async, [&] { return put(store, "b", "x", stop.get_token()); });
        const bool waited = lifted.wait_for(std::chrono::milliseconds(20)) == std::future_status::timeout;

        stop.request_stop();
        cancelled.wait();
        store.set_fault({});

        QVERIFY(waited);
        QVERIFY(lifted.get());
        QVERIFY(fails(cancelled.get(), "cancelled"));
    }
};

RIPARIUM_TEST(StoresTest)

} // namespace stores_test

#include "stores_test.moc"

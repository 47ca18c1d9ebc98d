package io.riparium.sql.runtime.config;

import java.util.Map;
import org.apache.kafka.streams.state.RocksDBConfigSetter;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;

/**
 * Charges the blocks, indexes and memtables of all state stores to one cache. Kafka Streams instantiates it.
 */
public final class SharedRocksDbMemory implements RocksDBConfigSetter {
    /**
     * A memtable grows in steps of this size. With the default of 1 MiB, idle stores would fill the cache.
     */
    private static final long ARENA_BLOCK_BYTES = 64 << 10;
    private static final long MEMTABLE_BYTES = 8 << 20;
    private static final long MANIFEST_PREALLOCATION_BYTES = 64 << 10;

    private static Cache cache;
    private static WriteBufferManager memtables;

    @Override
    public void setConfig(String storeName, Options options, Map<String, Object> configs) {
        allocateOnce((Integer) configs.get(ServerConfig.ROCKSDB_BYTES));
        BlockBasedTableConfig table = (BlockBasedTableConfig) options.tableFormatConfig();
        options.setTableFormatConfig(table.setBlockCache(cache).setCacheIndexAndFilterBlocks(true));
        options.setWriteBufferManager(memtables);
        options.setWriteBufferSize(MEMTABLE_BYTES);
        options.setArenaBlockSize(ARENA_BLOCK_BYTES);
        options.setManifestPreallocationSize(MANIFEST_PREALLOCATION_BYTES);
    }

    @Override
    public void close(String storeName, Options options) {
        // The cache lives as long as the process.
    }

    private static synchronized void allocateOnce(long bytes) {
        if (cache == null) {
            cache = new LRUCache(bytes, 2);
            memtables = new WriteBufferManager(bytes / 2, cache);
        }
    }
}

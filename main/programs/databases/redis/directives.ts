import type { DirectiveTable } from '../directive-table.ts'

/** The directives of Redis 8.8, with their defaults, and those that only older versions or Valkey have. */
export const redisDirectives: DirectiveTable = {
  kind: 'the Redis directive',
  simulated: `
    bind port dir dbfilename appendonly protected-mode save requirepass masterauth primaryauth replicaof slaveof
    databases include rename-command maxmemory maxmemory-policy stop-writes-on-bgsave-error`,
  noted: `
    logfile=|/dev/stdout loadmodule unixsocket= pidfile= syslog-enabled=no timeout=0 notify-keyspace-events=
    appenddirname=appendonlydir appendfilename=appendonly.aof maxclients=10000`,
  notSimulated: `
    user sentinel primaryuser masteruser=|default aclfile= cluster-enabled=no daemonize=no tls-port=0
    tls-replication=no tls-cluster=no min-replicas-to-write=0 min-slaves-to-write=0 replica-read-only=yes
    slave-read-only=yes replica-serve-stale-data=yes slave-serve-stale-data=yes`,
  noEffect: `
    acl-pubsub-default=resetchannels acllog-max-len=128 active-defrag-cycle-max=25 active-defrag-cycle-min=1
    active-defrag-ignore-bytes=104857600 active-defrag-max-scan-fields=1000 active-defrag-threshold-lower=10
    active-defrag-threshold-upper=100 active-expire-effort=1 activedefrag=no activerehashing=yes always-show-logo=no
    aof-load-corrupt-tail-max-size=0 aof-load-truncated=yes aof-rewrite-cpulist= aof-rewrite-incremental-fsync=yes
    aof-timestamp-enabled=no aof-use-rdb-preamble=yes aof_rewrite_cpulist= appendfsync=everysec array-slice-size=4096
    array-sparse-kmax=10 array-sparse-kmin=5 auto-aof-rewrite-min-size=67108864 auto-aof-rewrite-percentage=100
    bgsave-cpulist= bgsave_cpulist= bind-source-addr= bio-cpulist= bio_cpulist= busy-reply-threshold=5000
    client-output-buffer-limit=normal~0~0~0~slave~268435456~67108864~60~pubsub~33554432~8388608~60
    client-query-buffer-limit=1073741824 cluster-allow-pubsubshard-when-down=yes cluster-allow-reads-when-down=no
    cluster-allow-replica-migration=yes cluster-announce-bus-port=0 cluster-announce-hostname=
    cluster-announce-human-nodename= cluster-announce-ip= cluster-announce-port=0 cluster-announce-tls-port=0
    cluster-compatibility-sample-ratio=0 cluster-config-file=nodes.conf cluster-link-sendbuf-limit=0
    cluster-migration-barrier=1 cluster-node-timeout=15000 cluster-port=0 cluster-preferred-endpoint-type=ip
    cluster-replica-no-failover=no cluster-replica-validity-factor=10 cluster-require-full-coverage=yes
    cluster-slave-no-failover=no cluster-slave-validity-factor=10 cluster-slot-migration-handoff-max-lag-bytes=1048576
    cluster-slot-migration-write-pause-timeout=10000 cluster-slot-stats-enabled=no crash-log-enabled=yes
    crash-memcheck-enabled=yes disable-thp=yes dynamic-hz=yes enable-debug-command=no
    enable-module-command=no enable-protected-configs=no hash-max-listpack-entries=512 hash-max-listpack-value=64
    hash-max-ziplist-entries=512 hash-max-ziplist-value=64 hide-user-data-from-log=no hll-sparse-max-bytes=3000 hz=10
    ignore-warnings= io-threads=1 jemalloc-bg-thread=yes key-memory-histograms=no latency-monitor-threshold=0
    latency-tracking=yes latency-tracking-info-percentiles=50~99~99.9 lazyfree-lazy-eviction=no
    lazyfree-lazy-expire=no lazyfree-lazy-server-del=no lazyfree-lazy-user-del=no lazyfree-lazy-user-flush=no
    lfu-decay-time=1 lfu-log-factor=10 list-compress-depth=0 list-max-listpack-size=-2 list-max-ziplist-size=-2
    locale-collate= loglevel=notice lookahead=16 lua-time-limit=5000 max-new-connections-per-cycle=10
    max-new-tls-connections-per-cycle=1 maxmemory-clients=0 maxmemory-eviction-tenacity=10
    maxmemory-samples=5 min-replicas-max-lag=10 min-slaves-max-lag=10 no-appendfsync-on-rewrite=no oom-score-adj=no
    oom-score-adj-values=0~200~800 proc-title-template={title}~{listen-addr}~{server-mode}
    propagation-error-behavior=ignore proto-max-bulk-len=536870912 rdb-del-sync-files=no
    rdb-save-incremental-fsync=yes rdbchecksum=yes rdbcompression=yes repl-backlog-size=1048576 repl-backlog-ttl=3600
    repl-disable-tcp-nodelay=no repl-diskless-load=disabled repl-diskless-sync=yes repl-diskless-sync-delay=5
    repl-diskless-sync-max-replicas=0 repl-ping-replica-period=10 repl-ping-slave-period=10 repl-timeout=60
    replica-announce-ip= replica-announce-port=0 replica-announced=yes replica-full-sync-buffer-limit=0
    replica-ignore-disk-write-errors=no replica-ignore-maxmemory=yes replica-lazy-flush=no replica-priority=100
    sanitize-dump-payload=no server-cpulist= server_cpulist= set-max-intset-entries=512 set-max-listpack-entries=128
    set-max-listpack-value=64 set-proc-title=yes shutdown-on-sigint=default shutdown-on-sigterm=default
    shutdown-timeout=10 slave-announce-ip= slave-announce-port=0 slave-ignore-maxmemory=yes slave-lazy-flush=no
    slave-priority=100 slowlog-entry-max-argc=32 slowlog-entry-max-string-len=128 slowlog-log-slower-than=10000
    slowlog-max-len=128 socket-mark-id=0 stream-idmp-duration=100
    stream-idmp-maxsize=100 stream-node-max-bytes=4096 stream-node-max-entries=100 supervised=no
    syslog-facility=local0 syslog-ident=redis tcp-backlog=511 tcp-keepalive=300 tls-auth-clients=yes
    tls-auth-clients-user=off tls-ca-cert-dir= tls-ca-cert-file= tls-cert-file= tls-ciphers= tls-ciphersuites=
    tls-client-cert-file= tls-client-key-file= tls-client-key-file-pass= tls-dh-params-file= tls-key-file=
    tls-key-file-pass= tls-prefer-server-ciphers=no tls-protocols= tls-session-cache-size=20480
    tls-session-cache-timeout=300 tls-session-caching=yes tracking-table-max-keys=1000000 unixsocketperm=0
    vset-force-single-threaded-execution=no zset-max-listpack-entries=128 zset-max-listpack-value=64
    zset-max-ziplist-entries=128 zset-max-ziplist-value=64 io-threads-do-reads gopher-enabled list-max-ziplist-entries
    list-max-ziplist-value search-* ts-* bf-* cf-* availability-zone dual-channel-replication-enabled
    extended-redis-compatibility log-format log-timestamp-format commandlog-* events-per-io-thread
    prefetch-batch-max-size rdb-version-check cluster-databases cluster-announce-client-ipv4
    cluster-announce-client-ipv6 cluster-blacklist-ttl unixsocketgroup active-defrag-cycle-us import-mode`,
}

/** Bitnami's image. The official one documents only what its entry script simulates. */
export const bitnamiVariables: DirectiveTable = {
  kind: 'the variable',
  notSimulated: `
    REDIS_TLS_ENABLED=no REDIS_ACLFILE REDIS_DISABLE_COMMANDS REDIS_SENTINEL_HOST REDIS_ALLOW_REMOTE_CONNECTIONS=yes`,
  noted: `
    REDIS_EXTRA_FLAGS REDIS_RDB_POLICY REDIS_OVERRIDES_FILE`,
}

/** The commands of Redis 8.8. */
export const redisCommands = `
    ACL APPEND ARCOUNT ARDEL ARDELRANGE ARGET ARGETRANGE ARGREP ARINFO ARINSERT ARLASTITEMS ARLEN ARMGET ARMSET ARNEXT
    AROP ARRING ARSCAN ARSEEK ARSET ASKING AUTH BGREWRITEAOF BGSAVE BITCOUNT BITFIELD BITFIELD_RO BITOP BITPOS BLMOVE
    BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN CLIENT CLUSTER COMMAND CONFIG COPY DBSIZE DEBUG DECR DECRBY
    DEL DELEX DIGEST DISCARD DUMP ECHO EVAL EVALSHA EVALSHA_RO EVAL_RO EXEC EXISTS EXPIRE EXPIREAT EXPIRETIME FAILOVER
    FCALL FCALL_RO FLUSHALL FLUSHDB FUNCTION GEOADD GEODIST GEOHASH GEOPOS GEORADIUS GEORADIUSBYMEMBER
    GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GEOSEARCHSTORE GET GETBIT GETDEL GETEX GETRANGE GETSET HDEL HELLO
    HEXISTS HEXPIRE HEXPIREAT HEXPIRETIME HGET HGETALL HGETDEL HGETEX HINCRBY HINCRBYFLOAT HKEYS HLEN HMGET HMSET
    HOTKEYS HPERSIST HPEXPIRE HPEXPIREAT HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSET HSETEX HSETNX HSTRLEN HTTL HVALS
    INCR INCRBY INCRBYFLOAT INCREX INFO KEYS LASTSAVE LATENCY LCS LINDEX LINSERT LLEN LMOVE LMPOP LOLWUT LPOP LPOS
    LPUSH LPUSHX LRANGE LREM LSET LTRIM MEMORY MGET MIGRATE MODULE MONITOR MOVE MSET MSETEX MSETNX MULTI OBJECT
    PERSIST PEXPIRE PEXPIREAT PEXPIRETIME PFADD PFCOUNT PFDEBUG PFMERGE PFSELFTEST PING PSETEX PSUBSCRIBE PSYNC PTTL
    PUBLISH PUBSUB PUNSUBSCRIBE QUIT RANDOMKEY READONLY READWRITE RENAME RENAMENX REPLCONF REPLICAOF RESET RESTORE
    RESTORE-ASKING ROLE RPOP RPOPLPUSH RPUSH RPUSHX SADD SAVE SCAN SCARD SCRIPT SDIFF SDIFFSTORE SELECT SET SETBIT
    SETEX SETNX SETRANGE SHUTDOWN SINTER SINTERCARD SINTERSTORE SISMEMBER SLAVEOF SLOWLOG SMEMBERS SMISMEMBER SMOVE
    SORT SORT_RO SPOP SPUBLISH SRANDMEMBER SREM SSCAN SSUBSCRIBE STRLEN SUBSCRIBE SUBSTR SUNION SUNIONSTORE
    SUNSUBSCRIBE SWAPDB SYNC TIME TOUCH TRIMSLOTS TTL TYPE UNLINK UNSUBSCRIBE UNWATCH VADD VCARD VDIM VEMB VGETATTR
    VINFO VISMEMBER VLINKS VRANDMEMBER VRANGE VREM VSETATTR VSIM WAIT WAITAOF WATCH XACK XACKDEL XADD XAUTOCLAIM
    XCFGSET XCLAIM XDEL XDELEX XGROUP XIDMPRECORD XINFO XLEN XNACK XPENDING XRANGE XREAD XREADGROUP XREVRANGE XSETID
    XTRIM ZADD ZCARD ZCOUNT ZDIFF ZDIFFSTORE ZINCRBY ZINTER ZINTERCARD ZINTERSTORE ZLEXCOUNT ZMPOP ZMSCORE ZPOPMAX
    ZPOPMIN ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANGESTORE ZRANK ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK
    ZREMRANGEBYSCORE ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION ZUNIONSTORE`

/** The prefixes of the commands of the modules that Redis 8 ships with. */
export const moduleCommand = /^(?:JSON|FT|TS|BF|CF|CMS|TOPK|TDIGEST)\./

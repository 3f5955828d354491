import type { DirectiveTable } from '../directive-table.ts'

/** The options of MySQL 9.6 and MariaDB 10.11 to 12.3, and common ones of MySQL 5.7 and 8. */
export const mysqldOptions: DirectiveTable = {
  kind: 'the mysqld option',
  simulated: `
    port datadir user bind-address skip-networking ignore-db-dir defaults-file defaults-extra-file read-only
    super-read-only log-error-verbosity log-warnings version`,
  notSimulated: `
    ssl=0 ssl-ca= ssl-capath= ssl-cert= ssl-key= ssl-crl= ssl-crlpath= require-secure-transport=0 transaction-read-only=0
    innodb-read-only=0 offline-mode=0 skip-grant-tables=0 skip-show-database=0 safe-user-create=0 sql-safe-updates=0
    chroot daemonize=0 init-file= init-connect= initialize=0 initialize-insecure=0 bootstrap help verbose
    validate-config print-defaults defaults-group-suffix wsrep-on=0 wsrep-new-cluster group-replication-*
    rpl-semi-sync-master-enabled=0 rpl-semi-sync-slave-enabled=0 rpl-semi-sync-source-enabled=0
    rpl-semi-sync-replica-enabled=0 replicate-* plugin-load= plugin-load-add= early-plugin-load= keyring-*
    file-key-management* validate-password* default-table-encryption=0 innodb-encrypt-tables=0 innodb-encrypt-log=0
    innodb-encrypt-temporary-tables=0 innodb-redo-log-encrypt=0 innodb-undo-log-encrypt=0 encrypt-binlog=0
    encrypt-tmp-files=0 encrypt-tmp-disk-tables=0 binlog-encryption=0 mandatory-roles= default-password-lifetime=0
    password-history=0 password-reuse-interval=0 password-require-current=0 max-password-errors
    proxy-protocol-networks= admin-address=`,
  noted: `
    log-bin=0 log-error=stderr|/dev/stderr|/opt/bitnami/mysql/logs/mysqld.log|/opt/bitnami/mariadb/logs/mysqld.log
    general-log=0 slow-query-log=0 log-slow-query=0 sql-mode ansi autocommit=1 default-time-zone=SYSTEM|UTC|+00:00
    lower-case-table-names=0 transaction-isolation=REPEATABLE-READ auto-increment-increment=1 auto-increment-offset=1
    max-execution-time=0 max-statement-time=0 max-user-connections=0 sql-require-primary-key=0
    sql-generate-invisible-primary-key=0 innodb-force-primary-key=0 default-storage-engine=InnoDB extra-port=0
    gtid-mode=0 max-connections=151 redirect-url= new-mode= path`,
  noEffect: `
    activate-all-roles-on-login activate-mandatory-roles admin-port admin-ssl-ca admin-ssl-capath admin-ssl-cert
    admin-ssl-cipher admin-ssl-crl admin-ssl-crlpath admin-ssl-key admin-tls-ciphersuites admin-tls-version
    allow-suspicious-udfs alter-algorithm analyze-max-length analyze-sample-percentage archive aria-block-size
    aria-checkpoint-interval aria-checkpoint-log-activity aria-encrypt-tables aria-force-start-after-recovery-failures
    aria-group-commit aria-group-commit-interval aria-log-dir-path aria-log-file-size aria-log-purge-type
    aria-max-sort-file-size aria-page-checksum aria-pagecache-age-threshold aria-pagecache-buffer-size
    aria-pagecache-division-limit aria-pagecache-file-hash-size aria-pagecache-segments aria-recover-options
    aria-repair-threads aria-sort-buffer-size aria-stats-method aria-sync-log-dir authentication-policy
    auto-generate-certs automatic-sp-privileges avoid-temporal-upgrade back-log basedir big-tables
    binlog-alter-two-phase binlog-annotate-row-events binlog-cache-size binlog-checksum binlog-commit-wait-count
    binlog-commit-wait-usec binlog-direct-non-transactional-updates binlog-directory binlog-do-db binlog-error-action
    binlog-expire-logs-auto-purge binlog-expire-logs-seconds binlog-file-cache-size binlog-format
    binlog-group-commit-sync-delay binlog-group-commit-sync-no-delay-count binlog-gtid-index
    binlog-gtid-index-page-size binlog-gtid-index-span-min binlog-gtid-simple-recovery binlog-ignore-db
    binlog-large-commit-threshold binlog-legacy-event-pos binlog-max-flush-queue-time
    binlog-optimize-thread-scheduling binlog-order-commits binlog-rotate-encryption-master-key-at-startup
    binlog-row-event-fragment-threshold binlog-row-event-max-size binlog-row-image binlog-row-metadata
    binlog-row-value-options binlog-rows-query-log-events binlog-space-limit binlog-stmt-cache-size
    binlog-storage-engine binlog-transaction-compression binlog-transaction-compression-level-zstd
    binlog-transaction-dependency-history-size binlog-transaction-dependency-tracking blackhole block-encryption-mode
    bulk-insert-buffer-size caching-sha2-password-auto-generate-rsa-keys caching-sha2-password-digest-rounds
    caching-sha2-password-private-key-path caching-sha2-password-proxy-users caching-sha2-password-public-key-path
    character-set-client-handshake character-set-collations character-set-filesystem character-set-server
    character-sets-dir check-proxy-users check-table-functions collation-server column-compression-threshold
    column-compression-zlib-level column-compression-zlib-strategy column-compression-zlib-wrap completion-type
    concurrent-insert connect-timeout connection-memory-chunk-size connection-memory-limit
    connection-memory-status-limit console container-aware core-file create-admin-listener-thread
    create-tmp-table-binlog-formats cte-max-recursion-depth date-format datetime-format deadlock-search-depth-long
    deadlock-search-depth-short deadlock-timeout-long deadlock-timeout-short debug debug-abort-slave-event-count
    debug-disconnect-slave-event-count debug-exit-info debug-gdb debug-max-binlog-dump-events debug-no-sync
    debug-no-thread-alarm debug-sporadic-binlog-dump-fail default-authentication-plugin default-regex-flags
    default-tmp-storage-engine default-week-format delay-key-write delayed-insert-limit delayed-insert-timeout
    delayed-queue-size des-key-file disabled-storage-engines disconnect-on-expired-password div-precision-increment
    enable-secondary-engine-statistics end-markers-in-json enforce-gtid-consistency enforce-storage-engine
    eq-range-index-dive-limit event-scheduler exit-info expensive-subquery-limit expire-logs-days explain-format
    explain-json-format-version explicit-defaults-for-timestamp external-locking
    external-table-secondary-storage-engine external-table-storage-engine extra-max-connections federated feedback
    feedback-http-proxy feedback-send-retry-wait feedback-send-timeout feedback-url feedback-user-info flashback flush
    flush-time ft-boolean-syntax ft-max-word-len ft-min-word-len ft-query-expansion-limit ft-stopword-file gdb
    general-log-file generated-random-password-length getopt-prefix-matching global-connection-memory-limit
    global-connection-memory-status-limit global-connection-memory-tracking group-concat-max-len
    gtid-cleanup-batch-size gtid-domain-id gtid-executed-compression-period gtid-ignore-duplicates
    gtid-pos-auto-engines gtid-strict-mode histogram-generation-max-mem-size histogram-size histogram-type
    host-cache-size idle-readonly-transaction-timeout idle-transaction-timeout idle-write-transaction-timeout
    ignore-builtin-innodb ignore-db-dirs in-predicate-conversion-threshold information-schema-stats-expiry
    init-replica init-rpl-role init-slave innodb innodb-adaptive-flushing innodb-adaptive-flushing-lwm
    innodb-adaptive-hash-index innodb-adaptive-hash-index-cells innodb-adaptive-hash-index-parts
    innodb-adaptive-max-sleep-delay innodb-additional-mem-pool-size innodb-alter-copy-bulk
    innodb-api-bk-commit-interval innodb-api-disable-rowlock innodb-api-enable-binlog innodb-api-enable-mdl
    innodb-api-trx-level innodb-autoextend-increment innodb-autoinc-lock-mode innodb-binlog-state-interval
    innodb-buf-dump-status-frequency innodb-buffer-page innodb-buffer-page-lru innodb-buffer-pool-chunk-size
    innodb-buffer-pool-dump-at-shutdown innodb-buffer-pool-dump-now innodb-buffer-pool-dump-pct
    innodb-buffer-pool-filename innodb-buffer-pool-in-core-dump innodb-buffer-pool-in-core-file
    innodb-buffer-pool-instances innodb-buffer-pool-load-abort innodb-buffer-pool-load-at-startup
    innodb-buffer-pool-load-now innodb-buffer-pool-size innodb-buffer-pool-size-auto-min innodb-buffer-pool-size-max
    innodb-buffer-pool-stats innodb-change-buffer-max-size innodb-change-buffering innodb-checksum-algorithm
    innodb-checksums innodb-cmp innodb-cmp-per-index innodb-cmp-per-index-enabled innodb-cmp-per-index-reset
    innodb-cmp-reset innodb-cmpmem innodb-cmpmem-reset innodb-commit-concurrency innodb-compression-algorithm
    innodb-compression-default innodb-compression-failure-threshold-pct innodb-compression-level
    innodb-compression-pad-pct-max innodb-concurrency-tickets innodb-data-file-buffering innodb-data-file-path
    innodb-data-file-write-through innodb-data-home-dir innodb-ddl-buffer-size innodb-ddl-threads
    innodb-deadlock-detect innodb-deadlock-report innodb-dedicated-server innodb-default-encryption-key-id
    innodb-default-row-format innodb-defragment innodb-defragment-fill-factor innodb-defragment-fill-factor-n-recs
    innodb-defragment-frequency innodb-defragment-n-pages innodb-defragment-stats-accuracy innodb-directories
    innodb-disable-sort-file-cache innodb-doublewrite innodb-doublewrite-batch-size innodb-doublewrite-dir
    innodb-doublewrite-files innodb-doublewrite-pages innodb-encryption-rotate-key-age innodb-encryption-rotation-iops
    innodb-encryption-threads innodb-extend-and-initialize innodb-fast-shutdown innodb-fatal-semaphore-wait-threshold
    innodb-file-format innodb-file-format-max innodb-file-per-table innodb-fill-factor innodb-flush-log-at-timeout
    innodb-flush-log-at-trx-commit innodb-flush-method innodb-flush-neighbors innodb-flush-sync
    innodb-flushing-avg-loops innodb-force-load-corrupted innodb-force-recovery innodb-fsync-threshold
    innodb-ft-aux-table innodb-ft-being-deleted innodb-ft-cache-size innodb-ft-config innodb-ft-default-stopword
    innodb-ft-deleted innodb-ft-enable-diag-print innodb-ft-enable-stopword innodb-ft-index-cache
    innodb-ft-index-table innodb-ft-max-token-size innodb-ft-min-token-size innodb-ft-num-word-optimize
    innodb-ft-result-cache-limit innodb-ft-server-stopword-table innodb-ft-sort-pll-degree innodb-ft-total-cache-size
    innodb-ft-user-stopword-table innodb-idle-flush-pct innodb-immediate-scrub-data-uncompressed innodb-index-shrink
    innodb-instant-alter-column-allowed innodb-io-capacity innodb-io-capacity-max innodb-large-prefix innodb-linux-aio
    innodb-lock-wait-timeout innodb-lock-waits innodb-locks innodb-locks-unsafe-for-binlog innodb-log-buffer-size
    innodb-log-checkpoint-now innodb-log-checksums innodb-log-compressed-pages innodb-log-file-buffering
    innodb-log-file-mmap innodb-log-file-size innodb-log-file-write-through innodb-log-files-in-group
    innodb-log-group-home-dir innodb-log-spin-cpu-abs-lwm innodb-log-spin-cpu-pct-hwm innodb-log-spin-wait-delay
    innodb-log-wait-for-flush-spin-hwm innodb-log-write-ahead-size innodb-log-writer-threads innodb-lru-scan-depth
    innodb-max-dirty-pages-pct innodb-max-dirty-pages-pct-lwm innodb-max-purge-lag innodb-max-purge-lag-delay
    innodb-max-purge-lag-wait innodb-max-undo-log-size innodb-metrics innodb-monitor-disable innodb-monitor-enable
    innodb-monitor-reset innodb-monitor-reset-all innodb-native-foreign-keys innodb-numa-interleave
    innodb-old-blocks-pct innodb-old-blocks-time innodb-online-alter-log-max-size innodb-open-files
    innodb-optimize-fulltext-only innodb-page-cleaners innodb-page-size innodb-parallel-read-threads
    innodb-prefix-index-cluster-optimization innodb-print-all-deadlocks innodb-print-ddl-logs innodb-purge-batch-size
    innodb-purge-rseg-truncate-frequency innodb-purge-threads innodb-random-read-ahead innodb-read-ahead-threshold
    innodb-read-io-threads innodb-read-only-compressed innodb-redo-log-archive-dirs innodb-redo-log-capacity
    innodb-replication-delay innodb-rollback-on-timeout innodb-rollback-segments innodb-segment-reserve-factor
    innodb-snapshot-isolation innodb-sort-buffer-size innodb-spin-wait-delay innodb-spin-wait-pause-multiplier
    innodb-stats-auto-recalc innodb-stats-include-delete-marked innodb-stats-method innodb-stats-modified-counter
    innodb-stats-on-metadata innodb-stats-persistent innodb-stats-persistent-sample-pages innodb-stats-traditional
    innodb-stats-transient-sample-pages innodb-status-file innodb-status-output innodb-status-output-locks
    innodb-strict-mode innodb-support-xa innodb-sync-array-size innodb-sync-spin-loops innodb-sys-columns
    innodb-sys-fields innodb-sys-foreign innodb-sys-foreign-cols innodb-sys-indexes innodb-sys-tables
    innodb-sys-tablespaces innodb-sys-tablestats innodb-sys-virtual innodb-table-locks innodb-tablespaces-encryption
    innodb-temp-data-file-path innodb-temp-tablespaces-dir innodb-thread-concurrency innodb-thread-sleep-delay
    innodb-tmpdir innodb-truncate-temporary-tablespace-now innodb-trx innodb-undo-directory innodb-undo-log-truncate
    innodb-undo-logs innodb-undo-tablespaces innodb-use-atomic-writes innodb-use-fdatasync innodb-use-native-aio
    innodb-validate-tablespace-paths innodb-write-io-threads interactive-timeout internal-tmp-disk-storage-engine
    internal-tmp-mem-storage-engine join-buffer-size join-buffer-space-limit join-cache-level keep-files-on-create
    key-buffer-size key-cache-age-threshold key-cache-block-size key-cache-division-limit key-cache-file-hash-size
    key-cache-segments language large-pages lc-messages lc-messages-dir lc-time-names local-infile lock-wait-timeout
    log-basename log-bin-compress log-bin-compress-min-len log-bin-index log-bin-trust-function-creators
    log-bin-use-v1-row-events log-ddl-recovery log-disabled-statements log-error-services log-error-suppression-list
    log-isam log-output log-queries-not-using-indexes log-raw log-replica-updates log-short-format log-slave-updates
    log-slow-admin-statements log-slow-always-query-time log-slow-disabled-statements log-slow-extra log-slow-filter
    log-slow-max-warnings log-slow-min-examined-row-limit log-slow-query-file log-slow-query-time log-slow-rate-limit
    log-slow-replica-statements log-slow-slave-statements log-slow-verbosity log-statements-unsafe-for-binlog
    log-syslog log-tc log-tc-size log-throttle-queries-not-using-indexes log-timestamps long-query-time
    low-priority-updates master-info-file master-info-repository master-retry-count master-verify-checksum
    max-allowed-packet max-binlog-cache-size max-binlog-dump-events max-binlog-size max-binlog-stmt-cache-size
    max-binlog-total-size max-connect-errors max-delayed-threads max-digest-length max-error-count max-heap-table-size
    max-join-size max-length-for-sort-data max-open-cursors max-points-in-geometry max-prepared-stmt-count
    max-recursive-iterations max-relay-log-size max-rowid-filter-size max-seeks-for-key max-session-mem-used
    max-sort-length max-sp-recursion-depth max-tmp-session-space-usage max-tmp-tables max-tmp-total-space-usage
    max-write-lock-count memlock metadata-locks-cache-size metadata-locks-hash-instances metadata-locks-instances
    mhnsw-* min-examined-row-limit mrr-buffer-size myisam-block-size myisam-data-pointer-size
    myisam-max-sort-file-size myisam-mmap-size myisam-recover-options myisam-repair-threads myisam-sort-buffer-size
    myisam-stats-method myisam-use-mmap mysql-native-password mysql56-temporal-format mysqlx mysqlx-bind-address
    mysqlx-cache-cleaner mysqlx-compression-algorithms mysqlx-connect-timeout mysqlx-deflate-default-compression-level
    mysqlx-deflate-max-client-compression-level mysqlx-document-id-unique-prefix mysqlx-enable-hello-notice
    mysqlx-idle-worker-thread-timeout mysqlx-interactive-timeout mysqlx-lz4-default-compression-level
    mysqlx-lz4-max-client-compression-level mysqlx-max-allowed-packet mysqlx-max-connections mysqlx-min-worker-threads
    mysqlx-port mysqlx-port-open-timeout mysqlx-read-timeout mysqlx-socket mysqlx-ssl-ca mysqlx-ssl-capath
    mysqlx-ssl-cert mysqlx-ssl-cipher mysqlx-ssl-crl mysqlx-ssl-crlpath mysqlx-ssl-key mysqlx-wait-timeout
    mysqlx-write-timeout mysqlx-zstd-default-compression-level mysqlx-zstd-max-client-compression-level
    ndb-allow-copying-alter-table ndb-applier-allow-skip-epoch ndb-applier-conflict-role ndb-autoincrement-prefetch-sz
    ndb-batch-size ndb-blob-read-batch-bytes ndb-blob-write-batch-bytes ndb-clear-apply-status
    ndb-cluster-connection-pool ndb-cluster-connection-pool-nodeids ndb-connectstring ndb-data-node-neighbour
    ndb-default-column-format ndb-deferred-constraints ndb-distribution ndb-eventbuffer-free-percent
    ndb-eventbuffer-max-alloc ndb-extra-logging ndb-force-send ndb-fully-replicated ndb-index-stat-enable
    ndb-index-stat-option ndb-join-pushdown ndb-log-apply-status ndb-log-bin ndb-log-binlog-index ndb-log-cache-size
    ndb-log-empty-epochs ndb-log-empty-update ndb-log-exclusive-reads ndb-log-fail-terminate ndb-log-orig
    ndb-log-purge-rate ndb-log-row-slice-count ndb-log-row-slice-id ndb-log-transaction-compression
    ndb-log-transaction-compression-level-zstd ndb-log-transaction-dependency ndb-log-transaction-id
    ndb-log-update-as-write ndb-log-update-minimal ndb-log-updated-only ndb-metadata-check ndb-metadata-check-interval
    ndb-metadata-sync ndb-mgm-tls ndb-mgmd-host ndb-nodeid ndb-optimization-delay ndb-optimized-node-selection
    ndb-read-backup ndb-recv-thread-activation-threshold ndb-recv-thread-cpu-mask ndb-replica-batch-size
    ndb-replica-blob-write-batch-bytes ndb-report-thresh-binlog-epoch-slip ndb-report-thresh-binlog-mem-usage
    ndb-row-checksum ndb-schema-dist-lock-wait-timeout ndb-schema-dist-timeout ndb-schema-dist-upgrade-allowed
    ndb-show-foreign-key-mock-tables ndb-slave-conflict-role ndb-table-no-logging ndb-table-temporary
    ndb-tls-search-path ndb-transid-mysql-connection-map ndb-use-copying-alter-table ndb-use-exact-count
    ndb-use-transactions ndb-wait-connected ndb-wait-setup ndbcluster ndbinfo ndbinfo-max-bytes ndbinfo-max-rows
    ndbinfo-show-hidden net-buffer-length net-read-timeout net-retry-count net-write-timeout ngram ngram-token-size
    no-defaults note-verbosity old old-alter-table old-mode old-passwords old-style-user-limits open-files-limit
    optimizer-adjust-secondary-key-costs optimizer-disk-read-cost optimizer-disk-read-ratio
    optimizer-extra-pruning-depth optimizer-index-block-copy-cost optimizer-join-limit-pref-ratio
    optimizer-key-compare-cost optimizer-key-copy-cost optimizer-key-lookup-cost optimizer-key-next-find-cost
    optimizer-max-sel-arg-weight optimizer-max-sel-args optimizer-max-subgraph-pairs optimizer-prune-level
    optimizer-record-context optimizer-row-copy-cost optimizer-row-lookup-cost optimizer-row-next-find-cost
    optimizer-rowid-compare-cost optimizer-rowid-copy-cost optimizer-scan-setup-cost optimizer-search-depth
    optimizer-selectivity-sampling-limit optimizer-switch optimizer-trace optimizer-trace-features
    optimizer-trace-limit optimizer-trace-max-mem-size optimizer-trace-offset optimizer-use-condition-selectivity
    optimizer-where-cost parser-max-mem-size partial-revokes partition performance-schema
    performance-schema-accounts-size performance-schema-consumer-events-stages-current
    performance-schema-consumer-events-stages-history performance-schema-consumer-events-stages-history-long
    performance-schema-consumer-events-statements-cpu performance-schema-consumer-events-statements-current
    performance-schema-consumer-events-statements-history performance-schema-consumer-events-statements-history-long
    performance-schema-consumer-events-transactions-current performance-schema-consumer-events-transactions-history
    performance-schema-consumer-events-transactions-history-long performance-schema-consumer-events-waits-current
    performance-schema-consumer-events-waits-history performance-schema-consumer-events-waits-history-long
    performance-schema-consumer-global-instrumentation performance-schema-consumer-statements-digest
    performance-schema-consumer-thread-instrumentation performance-schema-digests-size performance-schema-error-size
    performance-schema-events-stages-history-long-size performance-schema-events-stages-history-size
    performance-schema-events-statements-history-long-size performance-schema-events-statements-history-size
    performance-schema-events-transactions-history-long-size performance-schema-events-transactions-history-size
    performance-schema-events-waits-history-long-size performance-schema-events-waits-history-size
    performance-schema-hosts-size performance-schema-instrument performance-schema-logger
    performance-schema-max-cond-classes performance-schema-max-cond-instances performance-schema-max-digest-length
    performance-schema-max-digest-sample-age performance-schema-max-file-classes performance-schema-max-file-handles
    performance-schema-max-file-instances performance-schema-max-index-stat performance-schema-max-logger-classes
    performance-schema-max-memory-classes performance-schema-max-metadata-locks performance-schema-max-meter-classes
    performance-schema-max-metric-classes performance-schema-max-mutex-classes performance-schema-max-mutex-instances
    performance-schema-max-prepared-statements-instances performance-schema-max-program-instances
    performance-schema-max-rwlock-classes performance-schema-max-rwlock-instances
    performance-schema-max-socket-classes performance-schema-max-socket-instances
    performance-schema-max-sql-text-length performance-schema-max-stage-classes
    performance-schema-max-statement-classes performance-schema-max-statement-stack
    performance-schema-max-table-handles performance-schema-max-table-instances performance-schema-max-table-lock-stat
    performance-schema-max-thread-classes performance-schema-max-thread-instances performance-schema-meter
    performance-schema-session-connect-attrs-size performance-schema-setup-actors-size
    performance-schema-setup-objects-size performance-schema-show-processlist performance-schema-users-size
    persist-only-admin-x509-subject persist-sensitive-variables-in-plaintext persisted-globals-load pid-file
    plugin-dir plugin-maturity port-open-timeout preload-buffer-size print-identified-with-as-hex
    profiling-history-size progress-report-time protocol-compression-algorithms query-alloc-block-size
    query-cache-limit query-cache-min-res-unit query-cache-size query-cache-strip-comments query-cache-type
    query-cache-wlock-invalidate query-prealloc-size range-alloc-block-size range-optimizer-max-mem-size
    read-binlog-speed-limit read-buffer-size read-rnd-buffer-size regexp-stack-limit regexp-time-limit relay-log
    relay-log-index relay-log-info-file relay-log-info-repository relay-log-purge relay-log-recovery
    relay-log-space-limit replica-allow-batching replica-checkpoint-group replica-checkpoint-period
    replica-compressed-protocol replica-exec-mode replica-load-tmpdir replica-max-allowed-packet replica-net-timeout
    replica-parallel-workers replica-pending-jobs-size-max replica-preserve-commit-order replica-skip-errors
    replica-sql-verify-checksum replica-transaction-retries replica-type-conversions
    replication-optimize-for-static-plugin-config replication-sender-observe-commit-only report-host report-password
    report-port report-user restrict-fk-on-non-standard-key rowid-merge-buff-size rpl-read-size
    rpl-semi-sync-master-timeout rpl-semi-sync-master-trace-level rpl-semi-sync-master-wait-no-slave
    rpl-semi-sync-master-wait-point rpl-semi-sync-slave-delay-master rpl-semi-sync-slave-kill-conn-timeout
    rpl-semi-sync-slave-trace-level rpl-stop-replica-timeout rpl-stop-slave-timeout safe-mode schema-definition-cache
    secondary-engine-cost-threshold secure-auth secure-file-priv secure-timestamp select-into-buffer-size
    select-into-disk-sync select-into-disk-sync-delay sequence server-id server-id-bits server-memory
    session-track-gtids session-track-schema session-track-state-change session-track-system-variables
    session-track-transaction-info set-operations-buffer-size sha256-password-auto-generate-rsa-keys
    sha256-password-private-key-path sha256-password-proxy-users sha256-password-public-key-path show-compatibility-56
    show-create-table-verbosity show-gipk-in-create-table-and-information-schema show-replica-auth-info
    show-slave-auth-info silent-startup skip-host-cache skip-name-resolve skip-new skip-replica-start skip-slave-start
    skip-stack-trace slave-abort-blocking-timeout slave-allow-batching slave-checkpoint-group slave-checkpoint-period
    slave-compressed-protocol slave-connections-needed-for-purge slave-ddl-exec-mode slave-domain-parallel-threads
    slave-exec-mode slave-load-tmpdir slave-max-allowed-packet slave-max-statement-time slave-net-timeout
    slave-parallel-max-queued slave-parallel-mode slave-parallel-threads slave-parallel-workers
    slave-pending-jobs-size-max slave-preserve-commit-order slave-rows-search-algorithms slave-run-triggers-for-rbr
    slave-skip-errors slave-sql-verify-checksum slave-transaction-retries slave-transaction-retry-errors
    slave-transaction-retry-interval slave-type-conversions slow-launch-time slow-query-log-file socket
    sort-buffer-size source-verify-checksum sporadic-binlog-dump-fail ssl-cipher ssl-fips-mode ssl-passphrase
    ssl-session-cache-mode ssl-session-cache-timeout stack-trace standard-compliant-cte stored-program-cache
    stored-program-definition-cache strict-password-validation super-large-pages symbolic-links sync-binlog sync-frm
    sync-master-info sync-relay-log sync-relay-log-info sync-source-info sysdate-is-now
    system-versioning-alter-history system-versioning-insert-history table-cache table-definition-cache
    table-encryption-privilege-check table-open-cache table-open-cache-instances table-open-cache-triggers
    tablespace-definition-cache tc-heuristic-recover tcp-keepalive-interval tcp-keepalive-probes tcp-keepalive-time
    tcp-nodelay temp-pool temptable-max-mmap temptable-max-ram temptable-use-mmap terminology-use-previous
    thread-cache-size thread-concurrency thread-handling thread-pool-dedicated-listener thread-pool-exact-stats
    thread-pool-groups thread-pool-idle-timeout thread-pool-max-threads thread-pool-oversubscribe
    thread-pool-prio-kickup-timer thread-pool-priority thread-pool-queues thread-pool-size thread-pool-stall-limit
    thread-pool-stats thread-pool-waits thread-stack time-format tls-certificates-enforced-validation tls-ciphersuites
    tls-version tmp-disk-table-size tmp-memory-table-size tmp-table-size tmpdir transaction-alloc-block-size
    transaction-prealloc-size transaction-write-set-extraction unix-socket updatable-views-with-limit upgrade
    use-stat-tables user-variables userstat validate-user-plugins wait-timeout windowing-use-high-precision
    wsrep-allowlist wsrep-applier-retry-count wsrep-auto-increment-control wsrep-causal-reads
    wsrep-certification-rules wsrep-certify-nonPK wsrep-certify-nonpk wsrep-cluster-address wsrep-cluster-name
    wsrep-convert-LOCK-to-trx wsrep-convert-lock-to-trx wsrep-data-home-dir wsrep-dbug-option wsrep-debug wsrep-desync
    wsrep-dirty-reads wsrep-drupal-282555-workaround wsrep-forced-binlog-format wsrep-gtid-domain-id wsrep-gtid-mode
    wsrep-ignore-apply-errors wsrep-load-data-splitting wsrep-log-conflicts wsrep-max-ws-rows wsrep-max-ws-size
    wsrep-mode wsrep-mysql-replication-bundle wsrep-node-address wsrep-node-incoming-address wsrep-node-name
    wsrep-notify-cmd wsrep-OSU-method wsrep-osu-method wsrep-provider wsrep-provider-options wsrep-recover
    wsrep-reject-queries wsrep-restart-slave wsrep-retry-autocommit wsrep-slave-FK-checks wsrep-slave-fk-checks
    wsrep-slave-threads wsrep-slave-UK-checks wsrep-slave-uk-checks wsrep-SR-store wsrep-sr-store wsrep-sst-auth
    wsrep-sst-donor wsrep-sst-donor-rejects-queries wsrep-sst-method wsrep-sst-receive-address wsrep-start-position
    wsrep-status-file wsrep-sync-wait wsrep-trx-fragment-size wsrep-trx-fragment-unit xa-detach-on-prepare`,
}

/** The official images' variables, and Bitnami's. */
export const mysqlVariables: DirectiveTable = {
  kind: 'the variable',
  notSimulated: `
    MYSQL_ONETIME_PASSWORD MARIADB_ROOT_PASSWORD_HASH MARIADB_PASSWORD_HASH MARIADB_MASTER_HOST MYSQL_REPLICATION_MODE=master MARIADB_REPLICATION_MODE=master MYSQL_ENABLE_SSL=no MARIADB_ENABLE_SSL=no
    MARIADB_GALERA_CLUSTER_ADDRESS`,
  noted: `
    MARIADB_REPLICATION_USER MYSQL_REPLICATION_USER MARIADB_MYSQL_LOCALHOST_USER MYSQL_EXTRA_FLAGS MARIADB_EXTRA_FLAGS
    MYSQL_ROOT_USER=root MARIADB_ROOT_USER=root MYSQL_SQL_MODE MARIADB_SQL_MODE`,
}

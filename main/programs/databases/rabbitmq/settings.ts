import type { DirectiveTable } from '../directive-table.ts'

/** The keys of rabbitmq.conf. A plugin's keys have no effect, because the plugin itself gives the note. */
export const rabbitmqSettings: DirectiveTable = {
  kind: 'the RabbitMQ setting',
  simulated: `
    listeners.tcp listeners.tcp.* default_user default_pass default_vhost loopback_users loopback_users.* cluster_name
    heartbeat load_definitions management.load_definitions management.tcp.port management.tcp.ip prometheus.tcp.port
    prometheus.tcp.ip vm_memory_high_watermark.relative cluster_formation.peer_discovery_backend`,
  notSimulated: `
    listeners.ssl=none listeners.ssl.* management.ssl.* management.listener.ssl=false prometheus.ssl.*
    auth_backends.*=internal|rabbit_auth_backend_internal auth_mechanisms.*=PLAIN|AMQPLAIN|ANONYMOUS
    credential_validator.* default_permissions.configure=.* default_permissions.read=.* default_permissions.write=.*
    default_user_tags.administrator=true default_user_tags.* default_users.* default_limits.* default_policies.*
    management.disable_basic_auth=false management.enable_uaa=false management.oauth_enabled=false
    management.restrictions.* prometheus.authentication.enabled=false proxy_protocol=false definitions.local.path
    definitions.https.url distributed_cookie management.listener.port=15672 management.listener.ip
    management.path_prefix`,
  noted: `
    log.console=true log.console.level=info log.console.formatter=plaintext log.default.level=info log.file=false
    log.exchange=false log.syslog=false log.journald=false vm_memory_high_watermark.absolute
    total_memory_available_override_value max_message_size connection_max consumer_timeout default_queue_type=classic
    prometheus.path=/metrics prometheus.return_per_object_metrics=false nodename management.cors.*
    password_hashing_module=rabbit_password_hashing_sha256 ranch_connection_max`,
  noEffect: `
    ssl_options ssl_options.* ssl_* auth_ldap.* auth_http.* auth_cache.* auth_oauth2.* mqtt.* stomp.* web_mqtt.*
    web_stomp.* stream.* amqp1_0.* aws.* trust_store.* cluster_formation.* log.* erlang.* definitions.* raft.*
    sysmon_handler.* tcp_listen_options.* management.listener.* management.oauth_* quorum_queue.* classic_queue.*
    deprecated_features.* anonymous_login_user anonymous_login_pass session_max_per_connection link_max_per_session
    channel_max_per_node consumer_max_per_channel vhost_max cluster_queue_limit
    cluster_exchange_limit cluster_tags.* node_tags.* message_interceptors.* vhost_defaults.*
    management.hide_allow_header management.delegate_count background_gc_enabled background_gc_target_interval
    channel_max cluster_keepalive_interval cluster_partition_handling
    cluster_partition_handling.pause_if_all_down.nodes.* cluster_partition_handling.pause_if_all_down.recover
    collect_statistics collect_statistics_interval default_worker_pool_size delegate_count disk_free_limit.absolute
    disk_free_limit.relative distribution.listener.interface distribution.listener.port_range.max
    distribution.listener.port_range.min event_exchange.vhost frame_max handshake_timeout hipe_compile
    initial_frame_max management.csp.policy management.db_cache_multiplier management.disable_stats
    management.enable_queue_totals management.headers.content_type_options management.headers.frame_options
    management.headers.xss_protection management.hsts.policy management.http.max_body_size management.http_log_dir
    management.login_session_timeout management.rates_mode management.sample_retention_policies.*
    management.tcp.compress management.tcp.idle_timeout management.tcp.inactivity_timeout management.tcp.max_keepalive
    management.tcp.request_timeout management.tcp.shutdown_timeout management.uaa_client_id management.uaa_location
    management_agent.disable_metrics_collector management_agent.filter_aggregated_queue_metrics_pattern
    memory_monitor_interval message_store_shutdown_timeout mirroring_sync_batch_size mirroring_sync_max_throughput
    mnesia_table_loading_retry_limit mnesia_table_loading_retry_timeout motd_file net_ticktime num_acceptors.ssl
    num_acceptors.tcp product.name product.version prometheus.filter_aggregated_queue_metrics_pattern
    prometheus.tcp.compress prometheus.tcp.idle_timeout prometheus.tcp.inactivity_timeout prometheus.tcp.max_keepalive
    prometheus.tcp.request_timeout prometheus.tcp.shutdown_timeout queue_index_embed_msgs_below queue_leader_locator
    queue_master_locator reverse_dns_lookups socket_writer.gc_threshold tcp_listen_options vhost_restart_strategy
    vm_memory_calculation_strategy vm_memory_high_watermark_paging_ratio`,
}

/** The server's variables, and those of Bitnami's image. */
export const rabbitmqVariables: DirectiveTable = {
  kind: 'the variable',
  notSimulated: `
    RABBITMQ_LDAP_ENABLE=no RABBITMQ_ENABLE_LDAP=no RABBITMQ_SSL_* RABBITMQ_MANAGEMENT_SSL_*
    RABBITMQ_CLUSTER_NODE_NAME`,
  noted: `
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS RABBITMQ_SERVER_START_ARGS RABBITMQ_ENABLED_PLUGINS RABBITMQ_LOGS=-
    RABBITMQ_COMMUNITY_PLUGINS`,
}

/** The plugins that RabbitMQ ships with, and that are missing here. */
export const missingPlugins = `
    rabbitmq_amqp1_0 rabbitmq_auth_backend_cache rabbitmq_auth_backend_http rabbitmq_auth_backend_internal_loopback
    rabbitmq_auth_backend_oauth2 rabbitmq_auth_mechanism_ssl rabbitmq_aws rabbitmq_consistent_hash_exchange
    rabbitmq_event_exchange rabbitmq_exchange_federation rabbitmq_federation rabbitmq_federation_common
    rabbitmq_federation_management rabbitmq_federation_prometheus rabbitmq_jms_topic_exchange rabbitmq_mqtt
    rabbitmq_peer_discovery_aws rabbitmq_peer_discovery_consul rabbitmq_peer_discovery_etcd rabbitmq_queue_federation
    rabbitmq_random_exchange rabbitmq_recent_history_exchange rabbitmq_sharding rabbitmq_shovel
    rabbitmq_shovel_management rabbitmq_shovel_prometheus rabbitmq_stomp rabbitmq_stream rabbitmq_stream_common
    rabbitmq_stream_management rabbitmq_top rabbitmq_tracing rabbitmq_trust_store rabbitmq_web_mqtt
    rabbitmq_web_mqtt_examples rabbitmq_web_stomp rabbitmq_web_stomp_examples`

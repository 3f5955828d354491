import type { OptionTable } from '../../lib/option-table.ts'

/** The options of rabbitmqctl and its sibling tools, with those of their commands. */
export const nodeToolOptions: OptionTable = {
  simulated: `-n,--node= -p,--vhost= -t,--timeout= -q,--quiet -s,--silent --formatter= --erlang-cookie= --no-table-headers
    --offline -?,--help`,
  noEffect: '-l,--longnames --table-headers --online --local --pid,-P= --wait',
  notSimulated: `--dry-run --printer= --all -e,--implicitly-enabled -E,--enabled -m,--minimal -v,--verbose --unit= --format=
    --if-empty --if-unused --description= --tags= --default-queue-type= --apply-to= --priority= --global --limit=
    --per-connection-delay= --skip-if-unchanged --pre-hashed-password --address= --no-wait --ram --disc -N,--number=
    --within= --duration= --interval= --details --openssl-format --force --cipher= --hash= --iterations= --queue-pattern=
    --vhost-pattern= --errors-only --membership= --opt-in --experimental --by-source --address-family= --pattern=`,
  exact: true,
  exitCode: 64,
  error: (_, name) => `Error (argument validation): Invalid options for this command:\n${name}\n`,
}

/** The commands of those tools that are missing here. */
export const missingCommands = `
    activate_free_disk_space_monitoring add_member add_replica autocomplete await_online_quorum_plus_one
    await_online_synchronized_mirror cancel_sync_queue certificates change_cluster_node_type
    check_certificate_expiration check_if_any_deprecated_features_are_used check_if_metadata_store_is_initialized
    check_if_node_is_mirror_sync_critical check_if_node_is_quorum_critical cipher_suites clear_global_parameter
    clear_operator_policy clear_parameter clear_policy clear_topic_permissions clear_user_limits clear_vhost_limits
    close_all_user_connections close_connection command_line_arguments consume_event_stream
    deactivate_free_disk_space_monitoring decode decrypt_conf_value delete_member delete_replica directories
    disable_auth_attempt_source_tracking disable_vhost_protection_from_deletion discover_peers drain
    enable_auth_attempt_source_tracking enable_feature_flag enable_vhost_protection_from_deletion encode
    encrypt_conf_value environment erlang_cookie_hash erlang_cookie_sources erlang_version eval eval_file exec
    force_boot force_gc forget_cluster_node grow hash_password hipe_compile is_booting join_cluster list_ciphers
    list_deprecated_features list_feature_flags list_global_parameters list_hashes list_network_interfaces
    list_node_auth_attempt_stats list_operator_policies list_parameters list_policies
    list_policies_with_classic_queue_mirroring list_topic_permissions list_unresponsive_queues list_user_limits
    list_user_topic_permissions list_vhost_limits log_location log_tail log_tail_stream maybe_stuck memory_breakdown
    metadata_store_status node_health_check observer os_env peek post_upgrade quorum_status rebalance
    reclaim_quorum_memory remote_shell rename_cluster_node report reset_node_auth_attempt_metrics resolve_hostname
    resolver_info restart_vhost resume_listeners revive rotate_logs runtime_thread_stats schema_info
    set_disk_free_limit set_global_parameter set_log_level set_operator_policy set_parameter set_permissions_globally
    set_policy set_stream_retention_policy set_topic_permissions set_user_limits set_vhost_limits set_vhost_tags
    set_vm_memory_high_watermark shrink stream_status suspend_listeners sync_queue tls_versions trace_off trace_on
    update_cluster_nodes update_vhost_metadata`

/** The table of one of the amqp-tools, given its own options. */
export const amqpToolOptions = (own: string): OptionTable => ({
  simulated: `--url,-u= --server,-s= --port= --vhost= --username= --password= --heartbeat= --authfile= --ssl ${own}`,
  notSimulated: '--cacert= --key= --cert= --usage',
  help: '-?,--help',
  exact: true,
  error: (problem, name) => `${name}: ${problem === 'missing-value' ? 'missing argument' : 'unknown option'}\n`,
})

import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { Directive } from './config.ts'

const names = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

export const manual = 'servers.md#nginx'

const simulated = names(`
  absolute_redirect access_log add_header alias allow auth_basic auth_basic_user_file autoindex autoindex_exact_size
  break charset charset_types client_body_temp_path client_max_body_size daemon default_type deny error_log error_page
  etag events expires gzip gzip_static http http2 if index internal keepalive least_conn listen location log_format
  log_not_found map pid port_in_redirect proxy_connect_timeout proxy_hide_header proxy_intercept_errors
  proxy_next_upstream proxy_next_upstream_tries proxy_pass proxy_pass_header proxy_read_timeout proxy_redirect
  proxy_set_header proxy_ssl_verify real_ip_header real_ip_recursive resolver return rewrite root satisfy server
  server_name server_name_in_redirect server_tokens set set_real_ip_from ssl_certificate ssl_certificate_key
  ssl_client_certificate ssl_protocols ssl_verify_client stub_status sub_filter sub_filter_once sub_filter_types
  try_files types underscores_in_headers upstream user worker_processes`)

/** Tuning for things that the simulation does not have, such as buffers and socket options. */
const withoutEffect = names(`
  accept_mutex accept_mutex_delay aio aio_write autoindex_localtime chunked_transfer_encoding client_body_timeout
  client_body_in_single_buffer client_header_timeout connection_pool_size debug_points directio directio_alignment env
  epoll_events ignore_invalid_headers keepalive_disable keepalive_min_timeout keepalive_requests keepalive_time
  keepalive_timeout lingering_close lingering_time lingering_timeout lock_file log_subrequest master_process max_ranges
  msie_padding msie_refresh multi_accept pcre_jit postpone_gzipping postpone_output proxy_buffering proxy_force_ranges
  proxy_http_version proxy_ignore_client_abort proxy_ignore_headers proxy_max_temp_file_size proxy_no_cache
  proxy_request_buffering proxy_send_lowat proxy_send_timeout proxy_ssl_ciphers proxy_ssl_protocols
  proxy_ssl_server_name proxy_ssl_session_reuse proxy_ssl_verify_depth proxy_store_access proxy_temp_file_write_size
  proxy_temp_path read_ahead request_pool_size reset_timedout_connection resolver_timeout send_lowat send_timeout
  sendfile sendfile_max_chunk ssl_certificate_cache ssl_certificate_compression ssl_ciphers ssl_dhparam ssl_early_data
  ssl_ecdh_curve ssl_object_cache_inheritable ssl_prefer_server_ciphers ssl_session_cache ssl_session_ticket_key
  ssl_session_tickets ssl_session_timeout ssl_stapling ssl_stapling_verify ssl_verify_depth tcp_nodelay tcp_nopush
  thread_pool timer_resolution uninitialized_variable_warn use worker_aio_requests worker_connections
  worker_cpu_affinity worker_priority worker_rlimit_core worker_rlimit_nofile worker_shutdown_timeout zone`)
const tuning = /_hash_(?:bucket|max)_size$|buffers?_size$|_buffers$|^open_(?:log_)?file_cache|^proxy_socket_/

/** Settings of a feature that another directive turns on. They do nothing, because that directive is refused. */
const dormant =
  /^(?:(?:fastcgi|grpc|memcached|scgi|tunnel|uwsgi)_(?!pass$)|(?:gzip|http[23]|image_filter|limit_conn|limit_req|mp4|proxy_cache|quic|referer|ssi|userid)_)/

/** Directives that are not simulated, but may be given with their default value. */
const defaults: Readonly<Record<string, string>> = {
  add_header_inherit: 'on',
  auth_delay: '0',
  auth_request: 'off',
  autoindex_format: 'html',
  client_body_in_file_only: 'off',
  disable_symlinks: 'off',
  gunzip: 'off',
  http3: 'off',
  if_modified_since: 'exact',
  image_filter: 'off',
  limit_rate: '0',
  merge_slashes: 'on',
  mirror: 'off',
  override_charset: 'off',
  proxy_cache: 'off',
  proxy_cookie_domain: 'off',
  proxy_cookie_flags: 'off',
  proxy_cookie_path: 'off',
  proxy_next_upstream_timeout: '0',
  proxy_pass_request_body: 'on',
  proxy_pass_request_headers: 'on',
  proxy_store: 'off',
  recursive_error_pages: 'off',
  rewrite_log: 'off',
  ssi: 'off',
  ssl_reject_handshake: 'off',
  sub_filter_last_modified: 'off',
  userid: 'off',
}

export type Support = 'simulated' | 'without effect' | 'not simulated'

/** A directive that no rule names is not simulated. */
export function supportOf(name: string): Support {
  if (simulated.has(name)) return 'simulated'
  return withoutEffect.has(name) || tuning.test(name) || dormant.test(name) ? 'without effect' : 'not simulated'
}

export function refusal(feature: string, { file, line }: Pick<Directive, 'file' | 'line'>): NotSimulatedError {
  return new NotSimulatedError(`nginx's ${feature}`, `the configuration is refused at ${file}:${line}`, { manual })
}

/** Parameters that are not simulated, of directives that are. */
const refusedParameters: Readonly<Record<string, RegExp>> = {
  access_log: /^(?:syslog:|gzip\b)/,
  error_log: /^(?:syslog|memory):/,
  expires: /^(?:modified$|@)/,
  listen: /^(?:unix:|proxy_protocol$|quic$)/,
  proxy_pass: /^https?:\/\/unix:/,
  proxy_redirect: /^~/,
  real_ip_header: /^proxy_protocol$/,
  server: /^(?:unix:|max_conns=[1-9]|resolve$|service=|route=|drain$)/,
}

/** Throws NotSimulatedError for a directive, or a parameter, that is not simulated. */
export function requireSupport(directive: Directive): void {
  const { name, words } = directive
  if (supportOf(name) === 'not simulated' && defaults[name] !== words.join(' '))
    throw refusal(`"${name}" directive`, directive)
  const pattern = refusedParameters[name]
  const parameter = pattern && words.map((word) => pattern.exec(word)?.[0]).find(Boolean)
  if (parameter) throw refusal(`"${name}" directive with "${parameter}"`, directive)
}

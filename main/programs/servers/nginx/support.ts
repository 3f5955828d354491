import { NotSimulatedError, type Note } from '../../../kernel/not-simulated.ts'
import type { ProgramNoteOptions } from '../../../node/runtime/processes/program.ts'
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
  try_files types underscores_in_headers upstream user worker_processes limit_conn limit_conn_dry_run
  limit_conn_log_level limit_conn_status limit_conn_zone limit_req limit_req_dry_run limit_req_log_level
  limit_req_status limit_req_zone`)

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

/** Settings of a feature that another directive turns on. They do nothing, because that directive is not simulated. */
const dormant =
  /^(?:(?:fastcgi|grpc|memcached|scgi|tunnel|uwsgi)_(?!pass$)|(?:gzip|http[23]|image_filter|mp4|proxy_cache|quic|referer|ssi|userid)_)/

/** Directives that are not simulated, but may be given with their default value. */
const defaults: Readonly<Record<string, string>> = {
  add_header_inherit: 'on',
  auth_delay: '0',
  auth_request: 'off',
  autoindex_format: 'html',
  client_body_in_file_only: 'off',
  dav_methods: 'off',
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
  random_index: 'off',
  recursive_error_pages: 'off',
  rewrite_log: 'off',
  ssi: 'off',
  ssl: 'off',
  ssl_ocsp: 'off',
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

type Place = Pick<Directive, 'file' | 'line'>

export function noteOf(feature: string, instead: string, { file, line }: Place): Note {
  return { feature: `nginx's ${feature}`, instead: `${instead} (${file}:${line})`, manual }
}

/** Fails the current request, unless `instead` says otherwise. */
export function refusal(feature: string, place?: Place, instead = 'the request gets status 501'): NotSimulatedError {
  return new NotSimulatedError(`nginx's ${feature}`, place ? noteOf(feature, instead, place).instead : instead, {
    manual,
  })
}

/** Parameters that are not simulated, of directives that are. */
const unsimulatedParameters: Readonly<Record<string, RegExp>> = {
  access_log: /^(?:syslog:|gzip\b)/,
  error_log: /^(?:syslog|memory):/,
  expires: /^(?:modified$|@)/,
  listen: /^(?:unix:|proxy_protocol$|quic$)/,
  proxy_pass: /^https?:\/\/unix:/,
  proxy_redirect: /^~/,
  real_ip_header: /^proxy_protocol$/,
  server: /^(?:unix:|max_conns=(?=[1-9])|resolve$|service=|route=|drain$)/,
  set: /^\$limit_rate$/,
}

/** Names a directive, or its parameter, that is not simulated. */
export function unsimulatedFeature({ name, words, block }: Directive): string | undefined {
  if (supportOf(name) === 'not simulated') return defaults[name] === words.join(' ') ? undefined : `"${name}" directive`
  if (name === 'map' && block?.some((entry) => entry.name === 'hostnames')) return '"map" directive with "hostnames"'
  const pattern = unsimulatedParameters[name]
  const parameter = pattern && words.map((word) => pattern.exec(word)?.[0]).find(Boolean)
  return parameter && `"${name}" directive with "${parameter}"`
}

const requestsFail = 'the requests that it covers get status 501'
export const notOpened = 'nginx does not listen there'

const definingVariables =
  names(`ancient_browser ancient_browser_value auth_request_set geo geoip_city geoip_country geoip_org geoip_proxy
  geoip_proxy_recursive js_set js_var map modern_browser modern_browser_value perl_set secure_link secure_link_md5
  secure_link_secret split_clients valid_referers`)

const fallbacks: readonly (readonly [instead: string, ReadonlySet<string>])[] = [
  ['requests are balanced by round robin', names('hash ip_hash least_time random sticky')],
  ['nothing is cached', names('proxy_cache proxy_store slice')],
  [notOpened, names('listen mail stream')],
  ['a request that reads its variable gets status 501', definingVariables],
  [
    'it is ignored',
    names(`access_log add_header_inherit add_trailer add_trailer_inherit addition_types auth_delay charset_map
      client_body_early_read client_body_in_file_only create_full_put_path dav_access debug_connection early_hints
      error_log expires gunzip http3 if_modified_since js_import js_path limit_rate limit_rate_after load_module
      merge_slashes min_delete_depth mirror mirror_request_body otel_service_name otel_trace otel_trace_context
      override_charset perl_modules perl_require post_action proxy_bind proxy_limit_rate proxy_next_upstream_timeout
      proxy_pass_trailers proxy_ssl_certificate_cache proxy_ssl_conf_command proxy_ssl_password_file real_ip_header
      recursive_error_pages rewrite_log server set source_charset ssl_conf_command ssl_ech_file ssl_engine
      ssl_ocsp_cache ssl_ocsp_responder ssl_password_file ssl_stapling_file ssl_stapling_responder
      ssl_trusted_certificate sub_filter_last_modified userid working_directory xml_entities xml_external_entities
      xslt_last_modified xslt_param xslt_string_param xslt_types`),
  ],
]

/** An upstream's server whose address cannot be found. */
export const isUnreachable = ({ words }: Directive): boolean => words.some((word) => /^(?:unix:|service=)/.test(word))

/** Such a directive fails requests where its listener or upstream is used. */
const failsWhereUsed = (directive: Directive): boolean =>
  directive.name === 'listen'
    ? directive.words.includes('proxy_protocol')
    : directive.name === 'server' && isUnreachable(directive)

/** What nginx does in place of a directive that is not simulated. Without one, `coverage.ts` fails its requests. */
export function fallbackOf(directive: Directive): string | undefined {
  return failsWhereUsed(directive) ? requestsFail : fallbacks.find(([, listed]) => listed.has(directive.name))?.[0]
}

/** The note for a directive that is not simulated, as the configuration loads. */
export function directiveNote(feature: string, directive: Directive): Note & ProgramNoteOptions {
  const fallback = fallbackOf(directive)
  const failsRequests = !fallback || failsWhereUsed(directive) || definingVariables.has(directive.name)
  return { ...noteOf(feature, fallback ?? requestsFail, directive), assumed: { failsRequests } }
}

/** The argument with the variable that a directive defines for the whole configuration. */
export function definedVariable({ name, words }: Directive): string | undefined {
  if (name === 'map' || name === 'geo' || name === 'split_clients') return words.at(-1)
  return /^(?:auth_request_set|js_set|js_var|perl_set)$/.test(name) ? words[0] : undefined
}

import type { OptionTable } from '../lib/option-table.ts'

export const memcachedOptions: OptionTable = {
  simulated: `-p,--port= -l,--listen= -u,--user= -m,--memory-limit= -I,--max-item-size= -U,--udp-port= -o,--extended=
    -B,--protocol= -c,--conn-limit= -v,--verbose -V,--version`,
  noEffect: `-a,--unix-mask= -r,--enable-coredumps -k,--lock-memory -P,--pidfile= -n,--slab-min-size=
    -f,--slab-growth-factor= -L,--enable-largepages -D= -t,--threads= -R,--max-reqs-per-event= -b,--listen-backlog=
    -X,--disable-dumping -W,--disable-watch -N,--napi-ids,--napi_ids= -A,--enable-shutdown`,
  notSimulated: `-s,--unix-socket= -d,--daemon -M,--disable-evictions -i,--license -C,--disable-cas -S,--enable-sasl
    -F,--disable-flush-all -Y,--auth-file= -e,--memory-file= -Z,--enable-ssl`,
  help: '-h,--help',
}

/** The names after `memcached -o` that only tune it. */
export const memcachedTuning = `maxconns_fast no_maxconns_fast hashpower tail_repair_time hash_algorithm lru_crawler
  no_lru_crawler lru_crawler_sleep lru_crawler_tocrawl read_buf_mem_limit lru_maintainer no_lru_maintainer hot_lru_pct
  warm_lru_pct hot_max_factor warm_max_factor temporary_ttl slab_chunk_max slab_reassign no_slab_reassign slab_automove
  no_slab_automove slab_automove_ratio slab_automove_window slab_automove_freeratio slab_sizes watcher_logbuf_size
  worker_logbuf_size track_sizes no_hashexpand modern no_modern sock_cookie_id no_inline_ascii_resp`

export const memcachedMissingCommands =
  'gat gats mg ms md ma mn me slabs lru lru_crawler watch cache_memlimit shutdown verbosity misbehave extstore'

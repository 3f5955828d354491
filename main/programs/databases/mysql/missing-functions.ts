import { isListed } from '../missing-command.ts'

/** Built-in functions of MySQL and MariaDB that neither SQLite nor `functions.ts` has. */
const names = `addtime aes_decrypt aes_encrypt any_value ascii benchmark bin bin_to_uuid bit_and bit_count bit_length bit_or
  bit_xor charset coercibility collation compress conv convert_tz cot crc32 current_role current_time dayofyear
  export_set extractvalue format_bytes from_base64 from_days get_format grouping inet_aton inet_ntoa inet6_aton
  inet6_ntoa insert is_free_lock is_ipv4 is_ipv6 is_used_lock is_uuid isnull json_array_append json_array_insert
  json_contains_path json_depth json_keys json_length json_merge json_merge_patch json_merge_preserve json_overlaps
  json_schema_valid json_search json_storage_size json_table json_value load_file localtimestamp make_set makedate
  maketime microsecond name_const oct ord password period_add period_diff random_bytes regexp_instr regexp_like
  regexp_replace regexp_substr release_all_locks sec_to_time soundex stddev stddev_pop stddev_samp strcmp subtime
  time_format time_to_sec timestamp to_base64 to_days to_seconds uncompress updatexml utc_date utc_time uuid_short
  uuid_to_bin var_pop var_samp variance week weekofyear weight_string yearweek point linestring polygon`

export const isMysqlFunction = (name: string): boolean =>
  isListed(names, name.toLowerCase()) || /^(?:st_|mbr)/i.test(name)

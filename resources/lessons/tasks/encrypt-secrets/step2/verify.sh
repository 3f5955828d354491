. /opt/orrery/encryption.sh
removed() {
  encrypts_with key2 || return
  ! grep -Fqf /opt/orrery/old-keys $config || found '`encryption.yaml` still has the `secret` of `key1`. Delete both lines of that key, and save'
}
in_use() { removed && loaded; }
check 'The file no longer has the old key' removed
check 'The API server has read the file' in_use
guard 'Every Secret in etcd is encrypted with key2' all_encrypted key2
guard 'The manifest names encryption.yaml' uses_config
guard 'The Secrets stay readable' readable "$lost_key"

. /opt/orrery/encryption.sh
# additions: first, because a new label writes a Secret again, which is the next step's work.
has_both() {
  encrypts_with key2 || return
  ! yq -o json $config | jq -r '.. | select(.name? == "key2").secret' | grep -Fqf /opt/orrery/old-keys ||
    found '`key2` has the same `secret` as `key1`. Give it a new random key' || return
  grep -Fqf /opt/orrery/old-keys $config || all_encrypted key2 ||
    found "\`encryption.yaml\` has lost the old key, which the stored Secrets need. $lost_key"
}
in_use() { has_both && loaded; }
check 'key2 is first, and key1 is kept' has_both
check 'The API server has read the file' in_use
guard 'The Secrets stay readable' readable "$lost_key"

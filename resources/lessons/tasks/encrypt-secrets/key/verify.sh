. /opt/orrery/encryption.sh
check 'The file has a random key named key1' encrypts_with key1
reads_plain() { ! yq . $config || config_conforms 'must(any(providers[]; .identity); "has no provider `identity`, which the stored Secrets need. Add `- identity: {}` at the end")'; }
guard 'Secrets that are not encrypted stay readable' reads_plain

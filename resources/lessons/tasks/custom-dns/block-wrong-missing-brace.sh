cat >> Corefile <<EOF

corp.example:53 {
    hosts {
        192.0.2.25 ledger.corp.example
    }
EOF

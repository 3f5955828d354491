cat >> Corefile <<EOF

corp.example:53 {
    hosts {
        ledger.corp.example 192.0.2.25
    }
}
EOF
